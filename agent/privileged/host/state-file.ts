// Opens a JSON file in the state directory. After a power failure, it has either its old or its new value.
import { hash } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { Static, TSchema } from 'typebox';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { createInTurn } from '../../../shared/lib/in-turn.ts';
import { Compile } from '../../../shared/model/compile.ts';
import { describeMismatch } from '../../../shared/protocol/valid-json.ts';
import { readFileBytes, unlessMissing, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { HostEdges } from './host-edges.ts';

export type StateEdges = Pick<HostEdges, 'filesystem' | 'stateDirectory'>;

interface StateFileOptions<Schema extends TSchema> {
  /** Below the state directory. Its folders are created, but not synced. */
  readonly name: string;
  /** A constant, because each schema is compiled once. */
  readonly schema: Schema;
  /** For a file that is too large, cannot be decoded, or does not fit the schema. `ignore` reads it as missing. */
  readonly ifDamaged: 'ignore' | 'throw';
  /** Converts an older form before the check. */
  upgrade?(stored: unknown): unknown;
  readonly maxBytes?: number;
}

export interface StateFile<Value> {
  readonly path: string;
  /** Null if the file is missing. Errors of the disk are always thrown. */
  read(): Promise<Value | null>;
  /** Resolves when the value is durable. Changes happen in the order of their calls, and repeating the last one costs no write. */
  write(value: Value): Promise<void>;
  remove(): Promise<void>;
}

/** Does no I/O yet. */
export function openStateFile<const Schema extends TSchema>(
  { filesystem, stateDirectory }: StateEdges,
  { name, schema, ifDamaged, upgrade, maxBytes = 64 * 1024 ** 2 }: StateFileOptions<Schema>,
): StateFile<Static<Schema>> {
  const path = join(stateDirectory, name);
  const checker = Compile(schema);
  const inTurn = createInTurn();
  let writtenDigest: string | null = null;

  function decode(bytes: Buffer): unknown {
    try {
      return JSON.parse(bytes.toString());
    } catch (cause) {
      throw new MortarError('bad-input', `${name} is damaged`, { cause });
    }
  }

  async function read(): Promise<Static<Schema> | null> {
    const bytes = await unlessMissing(readFileBytes(filesystem, path, { maxBytes }));
    if (bytes === null) return null;
    const value = upgrade ? upgrade(decode(bytes)) : decode(bytes);
    if (!checker.Check(value)) throw new MortarError('bad-input', describeMismatch(name, checker, value));
    return value as Static<Schema>;
  }

  function unlessIgnored(error: unknown): null {
    if (ifDamaged === 'ignore' && ['bad-input', 'too-large'].includes(errorCodeOf(error))) return null;
    throw error;
  }

  return {
    path,
    read: () => read().catch(unlessIgnored),

    write(value) {
      const text = JSON.stringify(value);
      const digest = hash('sha256', text);
      return inTurn(async () => {
        if (digest === writtenDigest) return;
        // After a failure, the file may have either value.
        writtenDigest = null;
        if (name.includes('/')) await filesystem.mkdir(dirname(path), { recursive: true, mode: 0o700 });
        await writeFileDurably(filesystem, path, text, { mode: 0o600 });
        writtenDigest = digest;
      });
    },

    remove: () =>
      inTurn(() => {
        writtenDigest = null;
        return filesystem.rm(path, { force: true });
      }),
  };
}

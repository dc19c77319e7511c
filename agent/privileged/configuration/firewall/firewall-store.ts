// Stores the firewall rules that were confirmed, are on trial, or have failed. The record is written before the kernel is changed, so the
// next process knows what to revert.
import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import { Generation } from '../../../../shared/model/configuration/bundle.ts';
import { Reverted } from '../../../../shared/model/configuration/configuration-state.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import { parseIfValid } from '../../../../shared/protocol/valid-json.ts';
import { readTextOrNull, writeFileDurably } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';

const InForce = Type.Object({
  generation: Generation,
  /** The input for nft. */
  text: Type.String(),
  /** nft's listing right after the change; a later difference is a manual edit. Null before the change. */
  listing: Nullable(Type.String()),
});

export const FirewallRecord = Type.Object({
  confirmed: Nullable(InForce),
  /** Applies until this time (ms since 1970) unless confirmed. Without a listing, nft may not have received it yet. */
  trial: Nullable(Type.Object({ ...InForce.properties, until: Type.Integer({ minimum: 0 }) })),
  reverted: Nullable(
    Type.Object({
      ...Reverted.properties,
      /** Hash of the text, to recognise it. */
      hash: Type.String({ maxLength: 64 }),
    }),
  ),
});
export type FirewallRecord = Static<typeof FirewallRecord>;

const validRecord = Compile(FirewallRecord);
/** Enough for two texts with thousands of addresses and their listings. */
const maxBytes = 4 * 1024 * 1024;

export interface FirewallStore {
  /** Returns the stored record. Throws MortarError('bad-input') if the file is invalid. */
  read(): Promise<FirewallRecord>;
  /** Resolves when the record is stored durably. */
  keep(record: FirewallRecord): Promise<void>;
}

export const nothingKept: FirewallRecord = { confirmed: null, trial: null, reverted: null };

/** Creates the store in `directory`; the file is read once. */
export function createFirewallStore(filesystem: Filesystem, directory: string): FirewallStore {
  const path = join(directory, 'firewall');
  let newest: FirewallRecord | null = null;
  return {
    async read() {
      newest ??= await readRecord(filesystem, path);
      return newest;
    },
    async keep(record) {
      await writeFileDurably(filesystem, path, `${JSON.stringify(record)}\n`, { mode: 0o600 });
      newest = record;
    },
  };
}

async function readRecord(filesystem: Filesystem, path: string): Promise<FirewallRecord> {
  const text = await readTextOrNull(filesystem, path, maxBytes);
  if (text === null) return nothingKept;
  const record = parseIfValid(validRecord, text);
  if (record !== null) return record;
  throw new MortarError(
    'bad-input',
    `${path} does not contain a valid record of rules; check the active rules with "nft list table inet mortar", and remove the file`,
  );
}

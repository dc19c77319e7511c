// The stamp of a brick: an empty file in its bookkeeping, whose attributes say where the brick belongs and how recent it is. It has a handle
// but no name, so peers can reach it through a mount of the brick alone, while no heal copies it. An arbiter would serve no content.
import { join } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { onOneLine, type RunCommand } from '../../../../shared/runtime/run-command.ts';
import { asDigits, handleOf } from '../../brick/handles.ts';
import { dumpAttributes } from '../../brick/read-brick-attributes.ts';

/** Of version 5, as those of lists. */
export const stampGfid = 'ffffffff-0000-5000-8000-6d6f72746172';

export interface Stamp {
  readonly volumeId: string;
  /** The name of the brick in the graph of a client. It outlasts a replacement. */
  readonly place: string;
  /** The inode and the birth time of the file when it was written. A copy of the brick has others. */
  readonly birth: string;
  /** It rises while the brick serves, and is about the time in ms since 1970. */
  readonly generation: number;
  /** Set while changes from this time on may be missing. */
  readonly unprovedSince?: number;
  /** By place: the generation with which each other brick of the subvolume has last started. */
  readonly peers: Readonly<Record<string, number>>;
}

/** A stamp on this server, with what `birth` is now. */
export interface OwnStamp extends Stamp {
  readonly presentBirth: string;
}

type Field = 'identity' | 'generation' | 'unproved' | `peer.${string}`;

const prefix = 'trusted.mortar.';
const limits = { timeoutMs: 5_000, maxOutputBytes: 64 * 1024 };
const query = { pattern: /^trusted\.mortar\./, maxBytesPerPath: 16 * 1024, timeoutMs: limits.timeoutMs };
const birthFormat = '%i:%.9W';
/** The identity comes last, so an interrupted attempt leaves no stamp. */
const writeScript = `set -e; mkdir -p "$(dirname "$1")" "$(dirname "$2")"; touch "$1"; ln -f "$1" "$2" 2>&- || [ "$1" -ef "$2" ]
setfattr -n trusted.gfid -v "0x$3" "$1"; setfattr -n ${prefix}identity -v "$4 $(stat -c ${birthFormat} "$1")" "$1"; sync "$1"`;

export function stampFileOf(brick: string): string {
  return join(brick, '.glusterfs/mortar/stamp');
}

/** Null if there is none. Unless it `mustExist`, also if it cannot be read. */
export async function readStamp(
  file: string,
  runCommand: RunCommand,
  mustExist = false,
): Promise<Stamp | null> {
  const { found, isComplete } = await dumpAttributes([file], query, runCommand);
  if (mustExist && !isComplete) throw failure(file, '');
  const [attributes = {}] = found.values();
  const fields = new Map(
    Object.entries(attributes).map(([name, hex]) => [
      name.slice(prefix.length),
      Buffer.from(hex, 'hex').toString(),
    ]),
  );
  const [volumeId, place, birth] = fields.get('identity')?.split(' ') ?? [];
  if (volumeId === undefined || place === undefined || birth === undefined) return null;
  const numberIn = (name: string): number => Math.max(0, Math.floor(Number(fields.get(name))) || 0);
  const peers = [...fields.keys()].flatMap((name) =>
    name.startsWith('peer.') ? [[name.slice('peer.'.length), numberIn(name)]] : [],
  );
  return {
    ...{ volumeId, place, birth, generation: numberIn('generation'), peers: Object.fromEntries(peers) },
    ...(fields.get('unproved')?.match(/^\d/) && { unprovedSince: numberIn('unproved') }),
  };
}

/** Null if the brick has no stamp of this volume, as when it is new or the clone of a snapshot. Throws MortarError if that is unknown. */
export async function readOwnStamp(
  { volumeId, path }: { readonly volumeId: string; readonly path: string },
  runCommand: RunCommand,
): Promise<OwnStamp | null> {
  const args = ['-c', birthFormat, stampFileOf(path)];
  const { code, stdout, stderr } = await runCommand({ file: 'stat', args, ...limits });
  if (/No such file or directory/.test(stderr)) return null;
  if (code !== 0) throw failure(path, stderr);
  const stamp = await readStamp(stampFileOf(path), runCommand, true);
  return stamp?.volumeId === volumeId ? { ...stamp, presentBirth: stdout.trim() } : null;
}

/** Declares that the directory is the proved brick of this place. */
export async function writeStamp(
  path: string,
  { volumeId, place }: Pick<Stamp, 'volumeId' | 'place'>,
  runCommand: RunCommand,
): Promise<void> {
  const values = [stampFileOf(path), handleOf(path, stampGfid), asDigits(stampGfid), `${volumeId} ${place}`];
  const { code, stderr } = await runCommand({
    file: 'sh',
    args: ['-c', writeScript, 'sh', ...values],
    ...limits,
  });
  if (code !== 0) throw failure(path, stderr);
  await setField([stampFileOf(path)], 'unproved', 'no', runCommand);
}

/** Throws MortarError unless all files have got the value. */
export async function setField(
  files: readonly string[],
  field: Field,
  value: number | 'no',
  runCommand: RunCommand,
): Promise<void> {
  const args = ['-n', `${prefix}${field}`, '-v', `"${value}"`, ...files];
  const { code, stderr } = await runCommand({ file: 'setfattr', args, ...limits });
  if (code !== 0) throw failure(files.join(', '), stderr);
}

function failure(subject: string, stderr: string): MortarError {
  return new MortarError(
    'command-failed',
    onOneLine(stderr, 300) || `the stamp of ${subject} does not respond`,
  );
}

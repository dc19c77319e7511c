// Reads what clients can change of a file, on a brick or through a mount of one. A move changes none of it, except for the mode.
import { fstatSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { sha256Hex } from '../../../../../shared/lib/hash.ts';
import { attribute, clientAttributes, timesIn } from '../../../brick/attributes.ts';
import { attributeNames, attributeOf } from '../../../brick/system-calls.ts';

export interface FileState {
  /** Without the type. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** As GlusterFS stores them for clients, in texts that can be compared. Empty if no client has set them. */
  readonly ctime: string;
  readonly mtime: string;
  /** A hash of the attributes of users. Setting one changes no time. */
  readonly attributes: string;
}

/** The mode of a link file, and that of an old copy after the switch. */
export const linkMode = 0o1000;

export function readState(descriptor: number): FileState {
  const { mode, uid, gid } = fstatSync(descriptor);
  const { ctime = '', mtime = '' } =
    timesIn({ [attribute.times]: attributeOf(descriptor, attribute.times) ?? '' }) ?? {};
  const names = Object.keys(
    clientAttributes(Object.fromEntries(attributeNames(descriptor).map((name) => [name, '']))),
  );
  const values = names.sort().flatMap((name) => {
    const value = name === attribute.capability ? null : attributeOf(descriptor, name);
    return value === null ? [] : [name, name === attribute.accessAcl ? closedAcl(value) : value];
  });
  return {
    mode: mode & 0o7777,
    uid,
    gid,
    ctime,
    mtime,
    attributes: sha256Hex(JSON.stringify(values)).slice(0, 32),
  };
}

/** The ACL without the rights that the mode holds: those of the owner, the mask and others. A chmod completes it. */
export function closedAcl(hex: string): string {
  const entries = hex
    .slice(8)
    .replace(/(.{4})(.{4})(.{8})/g, (entry, tag: string, _, who: string) =>
      ['0100', '1000', '2000'].includes(tag) ? `${tag}0000${who}` : entry,
    );
  return hex.slice(0, 8) + entries;
}

/** Whether a client has changed a copy since it had the state `before`. */
export function isChanged(copy: FileState, before: FileState): boolean {
  return copy.ctime > before.ctime || (copy.mode !== linkMode && copy.attributes !== before.attributes);
}

/** The size and checksum of a file in a mount. Null if `isStopped` has ended the read. */
export async function readContent(path: string, isStopped = () => false): Promise<string | null> {
  await using file = await open(path);
  const buffers = Array.from({ length: 4 }, () => Buffer.allocUnsafe(1024 ** 2));
  let [bytes, sum] = [0, 0];
  // Several reads at once hide the time of the network.
  while (!isStopped()) {
    const reads = buffers.map((buffer, at) =>
      file.read(buffer, 0, buffer.length, bytes + at * buffer.length),
    );
    for (const { buffer, bytesRead } of await Promise.all(reads)) {
      [bytes, sum] = [bytes + bytesRead, crc32(buffer.subarray(0, bytesRead), sum)];
      if (bytesRead < buffer.length) return `${bytes} ${sum}`;
    }
  }
  return null;
}

const block = 4_096;

/** Whether a file is shorter than `model`, or has only zeros in a block in which that has data. */
export async function lacksData(path: string, model: string): Promise<boolean> {
  await using own = await open(path);
  await using other = await open(model);
  const [ours, theirs] = [Buffer.alloc(1024 ** 2), Buffer.alloc(1024 ** 2)];
  for (;;) {
    const [{ bytesRead: length }, { bytesRead: wanted }] = await Promise.all([
      own.read(ours),
      other.read(theirs),
    ]);
    if (wanted === 0 || length < wanted) return length < wanted;
    for (let at = 0; at < wanted; at += block) {
      const hasData = (bytes: Buffer): boolean =>
        bytes.subarray(at, Math.min(at + block, wanted)).some(Boolean);
      if (!hasData(ours) && hasData(theirs)) return true;
    }
  }
}

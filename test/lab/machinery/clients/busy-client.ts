// A program that runs on a lab server. It uses a directory as applications do: it creates files, extends old ones and makes
// directories. It ends only at the 20th error. Usage: busy-client.ts write DIR LIST FILL_PERCENT BYTES_PER_SECOND, until the
// volume is that full or the file LIST.stop exists | busy-client.ts verify DIR LIST.
import { createCipheriv, createHash } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  statfsSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The size of each file, by its path in the directory. The content follows from both. */
type Sizes = Record<string, number>;

export interface Written {
  files: number;
  bytes: number;
  /** Each with the free space that the mount showed at that moment. */
  errors: { what: string; code: string; freePercent: number }[];
}

const kibibyte = 1024;
const mostErrors = 20;
/** Only the oldest files grow, as logs and mailboxes do. They stay on the first subvolume unless a rebalance moves them. */
const growingFiles = 80;

const [mode, directory, list, ...rest] = process.argv.slice(2);
if (directory === undefined || list === undefined)
  throw new Error('usage: busy-client.ts write|verify DIR LIST …');
const result =
  mode === 'write' ? await write(directory, list, Number(rest[0]), Number(rest[1])) : verify(directory, list);
process.stdout.write(`${JSON.stringify(result)}\n`);

async function write(
  into: string,
  list: string,
  fillPercent: number,
  bytesPerSecond: number,
): Promise<Written> {
  const sizes: Sizes = existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : {};
  const files = Object.keys(sizes);
  const written: Written = { files: 0, bytes: 0, errors: [] };
  const attempt = (what: string, change: () => void): boolean => {
    try {
      change();
      return true;
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? String(error);
      written.errors.push({ what, code, freePercent: freePercentOf(into) });
      return false;
    }
  };
  const append = (file: string, bytes: number): void => {
    const from = sizes[file] ?? 0;
    const isWritten = attempt(`${from === 0 ? 'create' : 'append to'} ${file}`, () =>
      writeAt(join(into, file), from, contentOf(file, from, bytes)),
    );
    if (!isWritten) return;
    sizes[file] = from + bytes;
    written.bytes += bytes;
  };
  const beganAt = Date.now();
  const isOver = () =>
    100 - freePercentOf(into) >= fillPercent ||
    written.errors.length >= mostErrors ||
    existsSync(`${list}.stop`);
  for (let turn = files.length; !isOver(); turn += 1) {
    if (turn % 8 === 0) attempt(`make directory${turn}`, () => mkdirSync(join(into, `directory${turn}`)));
    const file = join(`directory${turn - (turn % 8)}`, `file${turn}`);
    // Without its directory a file would be an error of its own.
    if (existsSync(dirname(join(into, file)))) {
      append(file, (128 + ((turn * 97) % 512)) * kibibyte);
      files.push(file);
      written.files += 1;
    }
    const old = files[(turn * 7919) % Math.min(files.length, growingFiles)];
    if (old !== undefined && sizes[old] !== undefined) append(old, 256 * kibibyte);
    const dueMs = (written.bytes / bytesPerSecond) * 1000 - (Date.now() - beganAt);
    await sleep(Math.max(0, dueMs));
  }
  writeFileSync(list, JSON.stringify(sizes));
  return written;
}

/** Names the position, because GlusterFS can repeat a write in append mode while it moves the file (appends.test.ts). */
function writeAt(path: string, position: number, data: Buffer): void {
  const descriptor = openSync(path, constants.O_WRONLY | constants.O_CREAT);
  try {
    for (let at = 0; at < data.length; at += writeSync(descriptor, data, at, undefined, position + at));
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Part of an endless text that differs for each file. `from` is a multiple of 16 bytes, the block size of the cipher. */
function contentOf(file: string, from: number, bytes: number): Buffer {
  const start = Buffer.alloc(16);
  start.writeBigUInt64BE(BigInt(from / 16), 8);
  const key = createHash('md5').update(file).digest();
  return createCipheriv('aes-128-ctr', key, start).update(Buffer.alloc(bytes));
}

function freePercentOf(path: string): number {
  const { bavail, blocks } = statfsSync(path);
  return (100 * bavail) / blocks;
}

/** Reads every file back. Returns those that are wrong or unreadable (the first 20). */
function verify(from: string, list: string) {
  const sizes = Object.entries(JSON.parse(readFileSync(list, 'utf8')) as Sizes);
  const wrong = sizes.flatMap(([file, bytes]) => {
    try {
      const data = readFileSync(join(from, file));
      return data.equals(contentOf(file, 0, bytes))
        ? []
        : [`${file}: other content (${data.length} bytes of ${bytes})`];
    } catch (error) {
      return [`${file}: ${String(error)}`];
    }
  });
  return { files: sizes.length, wrong: wrong.length, examples: wrong.slice(0, mostErrors) };
}

// A program that runs on a lab server. Three workers create, append to, overwrite and rename files, make directories, and change owners and
// modes. LIST gets what was acknowledged. Usage: mixed-client.ts write DIR LIST FILL_PERCENT BYTES_PER_SECOND, until the volume is that
// full, the file LIST.stop exists, or a call fails | mixed-client.ts verify DIR LIST.
import { createCipheriv, randomInt } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { chmod, chown, mkdir, open, rename, statfs } from 'node:fs/promises';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

interface Entry {
  path: string;
  owner: number;
  mode: number;
  /** The seed of each block of a file; null for a directory. */
  blocks: number[] | null;
}

const blockBytes = 64 * 1024;
const fileModes = [0o600, 0o640, 0o644, 0o755];
const directoryModes = [0o700, 0o755, 0o1777, 0o2770, 0o2775];

const [action, top = '', list = '', fillPercent, bytesPerSecond] = process.argv.slice(2);
const entries: Entry[] = existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : [];
const inUse = new Set<Entry>();
const errors: string[] = [];
const repeated: string[] = [];
let writtenBytes = 0;

const pick = <T>(items: readonly T[]): T | undefined => items[randomInt(Math.max(1, items.length))];
const seeds = (count: number): number[] => Array.from({ length: count }, () => randomInt(2 ** 32));
const isFile = (entry: Entry): boolean => entry.blocks !== null;

process.stdout.write(`${JSON.stringify(action === 'write' ? await write() : verify())}\n`);

async function write() {
  const beganAt = Date.now();
  const work = async () => {
    while (
      errors.length === 0 &&
      !existsSync(`${list}.stop`) &&
      (await usedPercent()) < Number(fillPercent)
    ) {
      await takeTurn().catch((error) => errors.push(String(error)));
      await sleep(Math.max(0, (1000 * writtenBytes) / Number(bytesPerSecond) - (Date.now() - beganAt)));
    }
  };
  await Promise.all([work(), work(), work()]);
  writeFileSync(list, JSON.stringify(entries));
  return { errors, repeated };
}

async function takeTurn(): Promise<void> {
  if (randomInt(3) === 0) await create(null);
  await create(seeds(randomInt(8, 32)));
  await withOne(isFile, (file) => writeBlocks(file, 'a', file.blocks?.length ?? 0, seeds(1)));
  await withOne(isFile, async (file) => {
    await setPermissions(file);
    await writeBlocks(file, 'r+', randomInt(8), seeds(1));
  });
  await withOne(isFile, async (file) => {
    const path = newPath();
    await unlessStale(() => rename(file.path, path));
    file.path = path;
  });
  await withOne(() => true, setPermissions);
}

/** The hazard calls-fail-briefly: such a call is repeated once, and counted. */
function unlessStale<T>(call: () => Promise<T>): Promise<T> {
  return call().catch((error) => {
    if (error.errno !== -constants.errno.ESTALE) throw error;
    repeated.push(String(error));
    return sleep(50).then(call);
  });
}

async function withOne(isWanted: (entry: Entry) => boolean, change: (entry: Entry) => Promise<void>) {
  const entry = pick(entries.filter((each) => isWanted(each) && !inUse.has(each)));
  if (entry === undefined) return;
  inUse.add(entry);
  await change(entry);
  inUse.delete(entry);
}

function newPath(): string {
  return `${pick(entries.filter((entry) => !isFile(entry)))?.path ?? top}/${randomInt(2 ** 47).toString(36)}`;
}

async function create(blocks: number[] | null): Promise<void> {
  const entry = { path: newPath(), owner: 0, mode: 0, blocks: blocks && [] };
  await (blocks === null ? unlessStale(() => mkdir(entry.path)) : writeBlocks(entry, 'wx', 0, blocks));
  await setPermissions(entry);
  entries.push(entry);
}

async function setPermissions(entry: Entry): Promise<void> {
  const [owner, mode = 0] = [randomInt(1000, 1010), pick(isFile(entry) ? fileModes : directoryModes)];
  await unlessStale(() => chown(entry.path, owner, owner + 1000));
  entry.owner = owner;
  await unlessStale(() => chmod(entry.path, mode));
  entry.mode = mode;
}

async function writeBlocks(entry: Entry, flags: string, first: number, blocks: number[]): Promise<void> {
  await using file = await unlessStale(() => open(entry.path, flags));
  const data = contentOf(blocks);
  const { bytesWritten } = await file.write(data, 0, data.length, flags === 'r+' ? first * blockBytes : null);
  if (bytesWritten < data.length) throw new Error(`short write to ${entry.path}`);
  await file.sync();
  entry.blocks?.splice(first, blocks.length, ...blocks);
  writtenBytes += data.length;
}

function contentOf(blocks: readonly number[]): Buffer {
  const cipherOf = (seed: number) => createCipheriv('aes-128-ctr', String(seed).padEnd(16), Buffer.alloc(16));
  return Buffer.concat(blocks.map((seed) => cipherOf(seed).update(Buffer.alloc(blockBytes))));
}

async function usedPercent(): Promise<number> {
  const { bavail, blocks } = await statfs(top);
  return 100 - (100 * bavail) / blocks;
}

function verify() {
  const wrong = entries.flatMap(({ path, owner, mode, blocks }) => {
    try {
      const stats = statSync(path);
      const found = `${stats.uid}:${stats.gid} ${(stats.mode & 0o7777).toString(8)}`;
      const expected = `${owner}:${owner + 1000} ${mode.toString(8)}`;
      if (found !== expected) return `${path}: ${found} instead of ${expected}`;
      return blocks === null || readFileSync(path).equals(contentOf(blocks)) ? [] : `${path}: other content`;
    } catch (error) {
      return String(error);
    }
  });
  return { files: entries.length, wrong: wrong.length, examples: wrong.slice(0, 20) };
}

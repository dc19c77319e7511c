// Runs on a client. `change DIRECTORY` makes one change for each line of its input, and answers with `ok` or the error. `read DIRECTORY`
// prints a listing.
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { blockBytes, type Change, garbled } from './change.ts';

const [task, directory = ''] = process.argv.slice(2);
const at = (path: string): string => `${directory}/${path}`;
const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? `${error}`;

function blockOf(stamp: number): Buffer {
  return Buffer.alloc(blockBytes, new Uint8Array(Uint32Array.of(stamp).buffer));
}

function withFile(path: string, flags: string, isSynced: boolean, use: (file: number) => void): void {
  const file = fs.openSync(at(path), flags);
  try {
    use(file);
    if (isSynced) fs.fsyncSync(file);
  } finally {
    fs.closeSync(file);
  }
}

function make(change: Change): void {
  const { path, isSynced } = change;
  if (change.kind === 'delete') fs.unlinkSync(at(path));
  else if ('to' in change) {
    fs.mkdirSync(dirname(at(change.to)), { recursive: true });
    (change.kind === 'link' ? fs.linkSync : fs.renameSync)(at(path), at(change.to));
    if (isSynced) withFile(change.to, 'r+', true, () => undefined);
  } else {
    if (change.kind === 'create') fs.mkdirSync(dirname(at(path)), { recursive: true });
    const bytes = Buffer.concat(Array.from({ length: change.count }, (_, n) => blockOf(change.stamp + n)));
    const flags = { create: 'wx', append: 'a', overwrite: 'r+' }[change.kind];
    // An append must not create a file that is missing.
    if (change.kind === 'append') fs.statSync(at(path));
    withFile(path, flags, isSynced, (file) => {
      const position = change.kind === 'overwrite' ? change.at * blockBytes : null;
      if (fs.writeSync(file, bytes, 0, bytes.length, position) < bytes.length) throw new Error('short write');
    });
  }
}

function stampsOf(bytes: Buffer): number[] {
  return Array.from({ length: Math.ceil(bytes.length / blockBytes) }, (_, n) => {
    const block = bytes.subarray(n * blockBytes, (n + 1) * blockBytes);
    const isWhole = block.length === blockBytes && block.subarray(4).equals(block.subarray(0, -4));
    return isWhole ? block.readUInt32LE() : garbled;
  });
}

function read(path: string, isDirectory: boolean, listing: Record<string, number[] | string>): void {
  try {
    if (!isDirectory) listing[path] = path in listing ? 'listed twice' : stampsOf(fs.readFileSync(at(path)));
    else
      for (const name of fs.readdirSync(at(path)))
        read(path === '' ? name : `${path}/${name}`, path === '', listing);
  } catch (error) {
    listing[path] = codeOf(error);
  }
}

if (task === 'read') {
  const listing = {};
  read('', true, listing);
  process.stdout.write(JSON.stringify(listing));
} else {
  for await (const line of createInterface({ input: process.stdin })) {
    const answer = await Promise.try(() => make(JSON.parse(line))).then(() => 'ok', codeOf);
    process.stdout.write(`${answer}\n`);
  }
}

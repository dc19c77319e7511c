// Reads a part of a directory, with a time limit because a hanging disk would block the thread forever. The directory is closed before the
// function returns.
import type { Dirent } from 'node:fs';
import { opendir } from 'node:fs/promises';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import { readEntries } from '../../../../shared/runtime/file-calls.ts';
import type { OneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { runQuietly } from './run-quietly.ts';
import type { Listed, ReadWindow } from './walk-tree.ts';

const answerLimitMs = 30_000;

/** A directory of gfid links has one of 65,536 parts of the brick's files, so it can be read at once, which takes a quarter of the calls. */
const linkDirectory = /\/\.glusterfs\/[0-9a-f]{2}(\/[0-9a-f]{2})?$/;

/**
 * Node cannot seek in a directory, so it would read all earlier names again for each window. Perl can, and is part of every Debian system.
 * This seeks to a position, skips some names, and prints the next ones, each after `d` or `-`, and then the new position. After
 * a read error, that is missing.
 */
const script = `
my ($position, $skip, $count, $path) = @ARGV;
sub fail_unless_gone { $!{ENOENT} || $!{ENOTDIR} || $!{ENAMETOOLONG} or exit 1 }
opendir(my $directory, $path) or do { fail_unless_gone; print 0; exit };
seekdir($directory, $position);
while ($count > 0) {
  $! = 0;
  my $name = readdir $directory;
  unless (defined $name) { fail_unless_gone if $!; last }
  next if $name eq '.' || $name eq '..' || $skip-- > 0;
  lstat "$path/$name" or fail_unless_gone;
  print((-d _ ? 'd' : '-') . "$name\\0");
  $count--;
}
print telldir $directory;`;

/** Returns a reader for the directories below `root`. It throws MortarError('command-timed-out') if the disk does not respond. */
export function readWindowsBelow(root: string, oneAtATime: OneAtATime, runCommand: RunCommand): ReadWindow {
  /** The start of the next window in the current directory and its parents. */
  let starts: { path: string; from: number; position: string }[] = [];

  async function readLater(path: string, from: number, count: number): Promise<Listed[]> {
    const start = starts.find((each) => each.path === path && each.from === from);
    const seek = start === undefined ? ['0', `${from}`] : [start.position, '0'];
    const records = (await runQuietly(['perl', '-e', script], [...seek, `${count}`, path], runCommand)).split(
      '\0',
    );
    const position = records.pop() ?? '';
    if (!/^-?\d+$/.test(position)) throw new MortarError('command-failed', `cannot read ${path}`);
    const parents = starts.filter((each) => each.path !== path && isWithin(path, each.path));
    starts = [...parents, { path, from: from + count, position }];
    return records.map((record) => ({ name: record.slice(1), isDirectory: record.startsWith('d') }));
  }

  return (directory, from, count) => {
    const path = directory === '' ? root : `${root}/${directory}`;
    if (from > 0) return readLater(path, from, count);
    return askBrick(root, oneAtATime, () => readFirst(path, count));
  };
}

/** Makes a call that blocks a thread if the disk of the brick at `root` hangs. Each brick blocks at most one. */
export function askBrick<T>(root: string, oneAtATime: OneAtATime, call: () => Promise<T>): Promise<T> {
  return oneAtATime.run(`the walk of ${root}`, answerLimitMs, call);
}

async function readFirst(path: string, count: number): Promise<Listed[]> {
  try {
    const links = linkDirectory.test(path) ? await readEntries(path) : null;
    // Later windows follow the order on disk, but `readEntries` sorts.
    const entries = links !== null && links.length < count ? links : await readPart(path, count);
    return entries.map((entry) => ({ name: entry.name, isDirectory: entry.isDirectory() }));
  } catch (error) {
    // It was deleted, or replaced by a file.
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return [];
    throw error;
  }
}

async function readPart(path: string, count: number): Promise<Dirent[]> {
  const entries: Dirent[] = [];
  for await (const entry of await opendir(path, { bufferSize: count })) {
    entries.push(entry);
    if (entries.length === count) break;
  }
  return entries;
}

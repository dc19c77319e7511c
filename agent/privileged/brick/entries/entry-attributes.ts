// The extended attributes of an open entry. Node cannot access them, so getfattr and setfattr do. Reads and writes throw MortarError.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { onOneLine, type RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { OpenEntry } from './open-entry.ts';

/** The values in hexadecimal digits, by name. */
export type EntryAttributes = Readonly<Record<string, string>>;

/** A value can have 64 KiB, and a file has an attribute for each of its names. */
const limits = { timeoutMs: 20_000, maxOutputBytes: 2 * 1024 * 1024 };
const dumpOptions = ['--absolute-names', '-d', '-e', 'hex', '-m'];

/** `pattern` selects their names; "-" is all. */
export async function readAttributes(
  entry: OpenEntry,
  runCommand: RunCommand,
  pattern = '-',
): Promise<EntryAttributes> {
  return parseLines(await run('getfattr', [...dumpOptions, pattern], [entry], runCommand));
}

/** The attributes of each of `entries`, with one program. */
export async function readAllAttributes(
  entries: readonly OpenEntry[],
  runCommand: RunCommand,
): Promise<EntryAttributes[]> {
  if (entries.length === 0) return [];
  const blocks = (await run('getfattr', [...dumpOptions, '-'], entries, runCommand)).split('\n\n');
  const byHeading = new Map(blocks.map((block) => [block.split('\n', 1)[0], block]));
  return entries.map(({ pinned }) => parseLines(byHeading.get(`# file: ${pinned}`) ?? ''));
}

function parseLines(text: string): EntryAttributes {
  // Only \n ends a line: a client can put other line breaks into the name of an attribute.
  const pairs = text.split('\n').map((line) => line.split('=0x'));
  return Object.fromEntries(pairs.filter((pair) => pair.length === 2));
}

/** Sets an attribute to a value in hexadecimal digits, or removes it for null. */
export async function writeAttribute(
  entry: OpenEntry,
  name: string,
  hex: string | null,
  runCommand: RunCommand,
): Promise<void> {
  await run('setfattr', hex === null ? ['-x', name] : ['-n', name, '-v', `0x${hex}`], [entry], runCommand);
}

/** The gfid as a UUID, or null if there is no valid one. */
export function gfidIn(attributes: EntryAttributes): string | null {
  const parts = /^(?=[0-9a-f]+$)(.{8})(.{4})(.{4})(.{4})(.{12})$/.exec(attributes['trusted.gfid'] ?? '');
  return parts?.slice(1).join('-') ?? null;
}

async function run(
  file: string,
  args: string[],
  entries: readonly OpenEntry[],
  runCommand: RunCommand,
): Promise<string> {
  const { code, stdout, stderr } = await runCommand({
    file,
    args: [...args, ...entries.map(({ pinned }) => pinned)],
    ...limits,
  });
  if (code === 0) return stdout;
  const why = onOneLine(stderr, 300) || 'the disk does not respond';
  throw new MortarError(
    'command-failed',
    `cannot access the attributes of ${entries[0]?.path}${entries.length > 1 ? ' and others' : ''}: ${why}`,
  );
}

export interface BrickCopy extends OpenEntry {
  readonly attributes: EntryAttributes;
}

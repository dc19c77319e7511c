// Reads some entries of a brick: their inodes, Gluster's extended attributes, and their gfid links. No file is opened, so no timestamps
// change.
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import type { Entry, LinkState } from '../../brick/judge-entry.ts';
import {
  attributePattern,
  parseAttributes,
  parseStat,
  type StatLine,
  statFormat,
} from '../../brick/parse-entries.ts';
import { runQuietly } from './run-quietly.ts';
import { isLinkPath } from './walk-tree.ts';

/** Entries per look. Starting the programs costs as much as reading this many. */
export const mostEntries = 1_024;
/** For the paths of one program, each of at most 4 KiB. A character has up to three bytes, and a command line 2 MiB. */
const mostArgumentChars = 512 * 1024;

/**
 * Returns the existing ones of `paths`, `mostEntries` at most, below the brick at `root`. Names that are not UTF-8 are omitted. Throws
 * MortarError: 'command-timed-out' if the disk does not respond, 'command-failed' if a program is missing.
 */
export async function lookAtEntries(
  root: string,
  paths: readonly string[],
  runCommand: RunCommand,
): Promise<Entry[]> {
  const named = paths.filter((path) => !isLinkPath(path)).map((path) => `${root}/${path}`);
  const noted = await readAttributes(named, runCommand);
  const links = [...noted.values()].flatMap(({ gfid }) => linksOf(root, gfid));
  const stats = await readStats([...paths.map((path) => `${root}/${path}`), ...links], runCommand);
  return paths.flatMap((path): Entry[] => {
    const stat = stats.get(`${root}/${path}`);
    if (stat === undefined) return [];
    if (isLinkPath(path)) return [{ path, ...stat, place: 'links' }];
    const attributes = noted.get(`${root}/${path}`);
    if (attributes === undefined) return [{ path, ...stat, place: 'names', identity: null }];
    const link = judgeLink(root, attributes.gfid, stat, stats);
    return [{ path, ...stat, place: 'names', identity: { ...attributes, link } }];
  });
}

async function readStats(paths: readonly string[], runCommand: RunCommand) {
  return parseStat(await runForAll(['stat', `--printf=${statFormat}`], paths, runCommand));
}

async function readAttributes(paths: readonly string[], runCommand: RunCommand) {
  const options = ['-h', '--absolute-names', '-d', '-m', attributePattern, '-e', 'hex'];
  return parseAttributes(await runForAll(['getfattr', ...options], paths, runCommand));
}

async function runForAll(
  command: readonly string[],
  paths: readonly string[],
  runCommand: RunCommand,
): Promise<string> {
  let output = '';
  for (const part of partsOf(paths)) output += await runQuietly(command, part, runCommand);
  return output;
}

/** Splits `paths` into lists that fit in a command line. */
function partsOf(paths: readonly string[]): string[][] {
  const parts: string[][] = [];
  let chars = Number.POSITIVE_INFINITY;
  for (const path of paths) {
    chars += path.length;
    if (chars > mostArgumentChars) {
      parts.push([]);
      chars = path.length;
    }
    parts.at(-1)?.push(path);
  }
  return parts;
}

/** The second path is the target of a directory's link. For a file it does not exist. */
function linksOf(root: string, gfid: string): string[] {
  const link = linkPath(root, gfid);
  return [link, `${link}/.`];
}

function judgeLink(
  root: string,
  gfid: string,
  stat: StatLine,
  stats: ReadonlyMap<string, StatLine>,
): LinkState {
  const link = stats.get(linkPath(root, gfid));
  if (link === undefined) return 'absent';
  const target = stat.type === 'directory' ? stats.get(`${linkPath(root, gfid)}/.`) : link;
  if (target === undefined) return 'unknown';
  return target.inode === stat.inode ? 'same' : 'other';
}

/** The path of the link of `gfid` in the brick at `root`. */
export function linkPath(root: string, gfid: string): string {
  return `${root}/${gfidLink(gfid)}`;
}

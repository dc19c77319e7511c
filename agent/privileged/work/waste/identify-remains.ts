// Tells which files the remains on a brick belong to.
import { posix } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { type EntryAttributes, gfidIn } from '../../brick/entries/entry-attributes.ts';
import { gfidLink, pathOfDirectory } from '../../brick/entries/gfid-paths.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { splitByPath } from '../../brick/parse-entries.ts';
import { ownerAt, type Remains } from './find-remains.ts';

export interface Identified extends Remains {
  readonly gfid: string | null;
  /** The files that must have no name: its own, and for a shard the one of which it is a part. */
  readonly files: readonly string[];
  /** The last name of a file, or the path of a directory. */
  readonly name: string | null;
}

interface Identity {
  readonly gfid: string | null;
  /** Each is `GFID OF THE PARENT/NAME`. */
  readonly places: readonly string[];
}

/** So many paths of 4 KiB fit in a command line. */
const pathsPerProgram = 256;
const gfidPattern = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const limits = { timeoutMs: 240_000, maxOutputBytes: 16 * 1024 ** 2, ignoresStderr: true };

/** Omits what cannot be identified, and the links of directories that may exist. */
export async function identifyRemains(
  root: string,
  found: readonly Remains[],
  runCommand: RunCommand,
): Promise<Identified[]> {
  const paths = found.flatMap(({ kind, path }) => (kind === 'links' ? [] : `${root}/${path}`));
  const identities = await readIdentities(paths, runCommand, ['-h']);
  const replaced = await findReplaced(root, [...identities.values()], runCommand);
  const identified: Identified[] = [];
  for (const remains of found) {
    const { kind, path } = remains;
    const { gfid = null, places = [] } = identities.get(`${root}/${path}`) ?? {};
    if (kind === 'orphans' && replaced.has(gfid)) continue;
    const names = places.map((place) => pathText(Buffer.from(posix.basename(place))));
    const own = kind === 'shards' || kind === 'landfill' ? gfid : posix.basename(path);
    if (own !== null && (!gfidPattern.test(own) || own !== (gfid ?? own))) continue;
    const name = kind === 'links' ? await pathOfLost(root, own ?? '') : (names[0] ?? null);
    if (kind === 'links' && name === null) continue;
    // Each brick of a set has a name for the shard itself.
    const files =
      kind === 'shards'
        ? [ownerAt(path)]
        : [own, ...names.map((each) => ownerAt(`${shardDirectory}/${each}`))];
    identified.push({ ...remains, gfid: own, files: files.filter((file) => file !== null), name });
  }
  return identified;
}

/** The gfids that are still found at a recorded place. If a copy with all attributes has replaced a file, GlusterFS still uses its link. */
async function findReplaced(
  root: string,
  identities: readonly Identity[],
  runCommand: RunCommand,
): Promise<Set<string | null>> {
  const paths = identities.flatMap(({ places }) => places.map((place) => `${root}/${gfidLink(place)}`));
  return new Set([...(await readIdentities(paths, runCommand, ['-h'])).values()].map(({ gfid }) => gfid));
}

/** The path of a directory that is gone; null if it exists, or if the missing link of a parent hides that. */
export async function pathOfLost(root: string, gfid: string): Promise<string | null> {
  const path = await pathOfDirectory(root, gfid);
  return path === null || (await withEntry(root, path, async () => true)) ? null : path;
}

/** The gfid and the recorded names of each of `paths` that has any. */
export async function readIdentities(
  paths: readonly string[],
  runCommand: RunCommand,
  options: readonly string[] = [],
): Promise<Map<string, Identity>> {
  const identities = new Map<string, Identity>();
  const dump = [...options, '--absolute-names', '-d', '-e', 'hex', '-m', '^trusted\\.gfid', '--'];
  for (let at = 0; at < paths.length; at += pathsPerProgram) {
    const args = [...dump, ...paths.slice(at, at + pathsPerProgram)];
    const { code, stdout } = await runCommand({ file: 'getfattr', args, ...limits });
    if (code === null || code > 1)
      throw new MortarError('command-failed', `cannot read the attributes of ${paths[at]}`);
    for (const [path, lines] of splitByPath(stdout)) {
      const attributes = Object.fromEntries(lines.split('\n').map((line) => line.split('=0x')));
      identities.set(path, { gfid: gfidIn(attributes), places: placesIn(attributes) });
    }
  }
  return identities;
}

function placesIn(attributes: EntryAttributes): string[] {
  return Object.entries(attributes)
    .flatMap(([key, hex]) => (key.startsWith('trusted.gfid2path.') ? Buffer.from(hex, 'hex').toString() : []))
    .filter((place) => /^[0-9a-f-]{36}\/[^/\0]+$/.test(place));
}

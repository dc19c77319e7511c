// Ends interrupted moves as GlusterFS would have, through a mount of the old subvolume. So all its bricks change together, and none can heal
// the old copy back.
import { counted } from '../../../../shared/lib/counted.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { releaseCopy } from '../../brick/entries/remove-copy.ts';
import { saveAttributes, saveCopy } from '../../brick/entries/save-copy.ts';
import { identityIn, kindOfMode } from '../../brick/parse-entries.ts';
import { partsAt, runOnPart } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { conclude, type FileWork, leave, nameInParent, namesOf, tryEach, withCopy } from './file-work.ts';
import { judgeMove, type MovedCopy } from './judge-move.ts';

interface Marked {
  readonly path: string;
  readonly gfid: string;
  /** Its `nameInParent`. */
  readonly name: string;
}

/** Prints an empty line for a missing entry. Any other error must not look like that. */
const look = `look() {
  if state=$(stat -c '%a %s %Y' -- "$0" 2>&1); then
    gfid=$(getfattr -h --only-values -n glusterfs.gfid.string -- "$0") || exit 255
    echo $gfid $state $(getfattr -h --only-values -n system.posix_acl_access -- "$0" 2>/dev/null | md5sum)
  else
    case $state in *': No such file or directory' | *': Stale file handle') echo ;; *) echo "$state" >&2; exit 255 ;; esac
  fi
}`;

/** `$1` is the result of the earlier look. The changes use the gfid, because a symbolic link can take the name at any time. */
const ifUnchanged = (change: string): string =>
  `${look}; set -e; [ "$(look)" = "$1" ] || { echo changed; exit; }; set -- $1; ${change}; echo done`;

const changes = {
  keep: ifUnchanged('chmod g-s,-t $1; setfattr -x trusted.glusterfs.dht.linkto $1'),
  // The mode sends clients that have the file open to the new copy. A client's lookup may then delete the rest.
  delete: ifUnchanged(
    'chmod 1000 $1; truncate -c -s 0 $1 || true; case $(look) in "$1 1000 "*) rm -f -- "$0" ;; esac',
  ),
};

export async function saveFragments(work: FileWork): Promise<Applied> {
  const { results, problems } = await tryEach(work.step.files, (file) =>
    withCopy(file, work, (copy) => saveCopy(copy, work.step.volume, work)),
  );
  return conclude(`saved ${counted(results.length, 'fragment')}`, problems);
}

export async function settleMoves(work: FileWork): Promise<Applied> {
  const { step, graph } = work;
  const marked = await tryEach(step.files, (file) => withCopy(file, work, (copy) => asMarked(copy, work)));
  const own = partsAt(graph, step.position).subvolume;
  const entries = marked.results.flatMap(({ gfid, name }) => [gfid, name]);
  // The old copies are read first, so that a write to both cannot make them look newer.
  const here = await lookAt(own, entries, work);
  const elsewhere: Map<string, string>[] = [];
  for (const part of new Set(graph.bricks.map(({ subvolume }) => subvolume)))
    if (part !== own) elsewhere.push(await lookAt(part, entries, work));
  const copiesOf = (entry: string): MovedCopy[] =>
    elsewhere.flatMap((lines) => parseCopy(lines.get(entry)) ?? []);

  const { results, problems } = await tryEach(marked.results, async (file) => {
    const line = here.get(file.gfid) ?? '';
    const old = parseCopy(line) ?? leave('its subvolume does not show it');
    const verdict = judgeMove(old, copiesOf(file.gfid), copiesOf(file.name));
    if (typeof verdict === 'object') leave(`${verdict.doubt}, so compare the copies`);
    const save = verdict === 'keep' ? saveAttributes : releaseCopy;
    const saved = await withCopy<unknown>({ path: file.path }, work, (copy) => save(copy, step.volume, work));
    const [result] = saved === null ? [] : await runOnPart(own, changes[verdict], [[file.name, line]], work);
    return result === 'done' ? verdict : leave('it has just changed; stop the programs that use it');
  });
  const kept = results.filter((verdict) => verdict === 'keep').length;
  const done = `repaired ${counted(results.length, 'file')} (only copy kept: ${kept}, old copy deleted: ${results.length - kept})`;
  return conclude(done, [...marked.problems, ...problems]);
}

/** Null if the file has lost its marks. */
async function asMarked(copy: BrickCopy, work: FileWork): Promise<Marked | null> {
  const { type, hasMoveBits } = kindOfMode(Number(copy.stats.mode));
  const identity = identityIn(copy.attributes);
  if (type !== 'file' || !hasMoveBits || !identity?.isPointer) return null;
  // GlusterFS moves the names of such a file one by one.
  if (copy.stats.nlink > 2n) leave('it has hard links, so compare the copies');
  const path = (await namesOf(copy))[0] ?? leave('GlusterFS has not recorded its name');
  return { path, gfid: identity.gfid, name: await nameInParent(path, work) };
}

async function lookAt(
  part: string,
  entries: readonly string[],
  work: FileWork,
): Promise<Map<string, string>> {
  const lines = await runOnPart(
    part,
    `${look}; look`,
    entries.map((entry) => [entry]),
    work,
  );
  return new Map(entries.map((entry, at) => [entry, lines[at] ?? '']));
}

function parseCopy(line = ''): MovedCopy | null {
  if (line === '') return null;
  const [gfid = '', mode = '', size, time, acl = ''] = line.split(' ');
  return { gfid, mode: Number.parseInt(mode, 8), sizeBytes: Number(size), modifiedAt: Number(time), acl };
}

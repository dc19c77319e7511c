// Decides what each brick loses of a file in split-brain, once a copy is chosen: its entries on all subvolumes, and its shards.
import { counted } from '../../../../shared/lib/counted.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import type { ChosenFile, LosingCopy } from '../../../../shared/model/plan/copy-steps.ts';
import { mostSavedEntries } from '../../../../shared/model/plan/saved-copies.ts';
import { mostShardedInTree, type ShardedSize, shardAt } from '../../../../shared/model/report/file-parts.ts';
import {
  describeEntry,
  type EntryName,
  isCut,
  realBytesOf,
} from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit } from '../../../../shared/model/report/heal-reasons.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { blames, chooseCopy, contentOf, type Rival } from '../../redundancy/heals/choose-copy.ts';
import { answersAbout } from '../../redundancy/heals/compared-entries.ts';
import { lacksSource } from '../../redundancy/heals/find-fault.ts';
import type { Conflict, SplitFile } from '../../redundancy/heals/split-files.ts';
import { type Loser, losingCopy, type Settlement } from './copy-parts.ts';

interface Decided extends Conflict {
  readonly winner: Rival;
  readonly losers: readonly Rival[];
}

/** `mayLeave`: whether the operator lets the files of a losing directory leave the volume. A text is the reason to skip the file. */
export function settleFile(
  volume: ClusterVolume,
  file: SplitFile,
  keep: string,
  mayLeave: boolean,
): Settlement | string {
  if (file.obstacle !== null) return file.obstacle;
  const parts: Decided[] = [];
  for (const conflict of file.conflicts) {
    const winner = chooseCopy(volume, conflict, conflict.rivals, keep);
    if (typeof winner === 'string')
      return file.conflicts.length > 1
        ? `${winner} on subvolume ${conflict.subvolume + 1}; --keep takes several bricks with commas`
        : winner;
    const isOfName = isNameSplit(conflict.fault);
    const losers = conflict.rivals.filter((rival) =>
      isOfName ? rival.gfid !== winner.gfid : rival !== winner,
    );
    parts.push({ ...conflict, winner, losers });
  }
  const why = whyDirectoryStays(file, parts, mayLeave);
  if (why !== null) return why;
  const version = file.firstShards.length > 0 ? idOf(parts.flatMap(({ losers }) => losers)) : null;
  const losers = parts.flatMap((part) => losersOf(volume, part, version));
  return {
    gfid: file.gfid,
    path: file.path,
    losers: [...losers, ...parts.flatMap((part) => shardsOfNames(volume, part))],
    alsoSaved: version === null ? [] : restOfVersion(volume, file, losers, version),
    lookups: parts.flatMap(({ fault, path }) => (isNameSplit(fault) && path !== null ? path : [])),
    chosen: [...parts.map(chosenOf), ...chosenFirstShard(file)],
  };
}

function whyDirectoryStays(file: SplitFile, parts: readonly Decided[], mayLeave: boolean): string | null {
  const directories = parts.flatMap(({ fault, losers }) =>
    isNameSplit(fault) ? losers.filter(({ type }) => type === 'directory') : [],
  );
  const uncounted = directories.find(({ tree }) => !tree);
  if (uncounted?.tree === null)
    return `its losing copy has more than ${mostSavedEntries} entries or ${mostShardedInTree} sharded files, and cannot be saved`;
  if (uncounted !== undefined) return `its files on ${brickSpec(uncounted.member.brick)} are not counted yet`;
  const sets = Map.groupBy(directories, ({ gfid, subvolume }) => `${gfid} ${subvolume}`).values();
  const files = sets.reduce((sum, set) => sum + Math.max(...set.map(({ tree }) => tree?.files ?? 0)), 0);
  return files === 0 || mayLeave
    ? null
    : `${counted(files, 'file')} of its losing copy would leave the volume; to accept that, add --discard ${describeEntry(file)}`;
}

/** `version` is the group of all that a sharded file loses. */
function losersOf(volume: ClusterVolume, part: Decided, version: string | null): Loser[] {
  const { fault, winner, losers, rivals } = part;
  const isOfName = isNameSplit(fault);
  const answers = answersAbout(part, volume.subvolumes[part.subvolume]?.bricks ?? []);
  // Changes that are not in conflict stay: the loser of a dispute about the mode may have the only new content.
  const aspects = (['data', 'metadata'] as const).filter((aspect) =>
    aspect === 'data' ? fault === 'data-split' : lacksSource(answers, aspect),
  );
  const source = contentOf(winner, rivals);
  const brick = brickSpec(source.member.brick);
  const loses: LosingCopy['loses'] = isOfName
    ? { kind: 'name' }
    : { kind: 'content', winner: brick, aspects };
  return losers.map((rival) => {
    const blamesLoser =
      !isOfName && aspects.some((aspect) => winner.blames[aspect].includes(brickSpec(rival.member.brick)));
    // A copy that blames no winner has no changes of its own, and must not be restored in place of one that has.
    const group = isOfName ? (version ?? groupOf(rival, losers)) : blames(rival, winner) ? version : null;
    const copy = {
      ...losingCopy(part, rival, loses),
      kept: {
        brick,
        gfid: source.gfid,
        sizeBytes: source.type === 'file' ? source.sizeBytes : null,
        ...(!isOfName && { modifiedAt: source.modifiedAt }),
        blamesLoser,
      },
      ...(isOfName && rival.tree && { tree: rival.tree }),
      ...(group !== null && { group }),
    };
    return { member: rival.member, copy };
  });
}

/** The shards of the files that lose their name. Heals have spread them to all bricks. */
function shardsOfNames(volume: ClusterVolume, { fault, path, losers }: Decided): Loser[] {
  const files = (isNameSplit(fault) ? losers : []).flatMap((rival) => {
    const own = rival.sharded ? [{ gfid: rival.gfid, path, ...rival.sharded }] : [];
    return [...own, ...(rival.tree?.sharded ?? [])].map((file) => ({
      ...file,
      group: groupOf(rival, losers),
    }));
  });
  const largest = new Map(
    files.toSorted((a, b) => a.sizeBytes - b.sizeBytes).map((file) => [file.gfid, file]),
  );
  return bricksOf(volume).flatMap((member) =>
    [...largest.values()].map((file) => ({ member, copy: shardsOf(file, file.group) })),
  );
}

/** The parts of a sharded file that are not in conflict, so that its losing version is saved whole. */
function restOfVersion(
  volume: ClusterVolume,
  file: SplitFile,
  losers: readonly Loser[],
  group: string,
): Loser[] {
  const losing = losers.filter(({ copy }) => copy.group === group).map(({ member }) => member);
  const holders = holdersOf(volume, losing);
  const firsts = file.firstShards.filter(({ member }) => holders.includes(member));
  const size =
    firsts.map(({ copy }) => copy?.sharded).find(Boolean) ??
    file.firstShards.map(({ copy }) => copy?.sharded).find(Boolean) ??
    firsts
      .map(({ copy }) => copy?.blockBytes && { sizeBytes: realBytesOf(copy), blockBytes: copy.blockBytes })
      .find(Boolean);
  const isInDispute = (member: ClusterBrick): boolean =>
    losers.some(
      ({ copy, ...loser }) =>
        loser.member === member && copy.gfid === file.gfid && copy.group === group && losesData(copy),
    );
  return [
    ...firsts
      .filter(({ member }) => !isInDispute(member))
      .map(({ member, copy }) => ({
        member,
        copy: { ...losingCopy(file, copy, { kind: 'nothing' }), group },
      })),
    ...(size ? holders.map((member) => ({ member, copy: shardsOf({ ...file, ...size }, group) })) : []),
  ];
}

/** The bricks that save the shards of the version that `losing` have: at least one of each subvolume. */
export function holdersOf(volume: ClusterVolume, losing: readonly ClusterBrick[]): ClusterBrick[] {
  return volume.subvolumes.flatMap(({ bricks }) => {
    const full = bricks.filter(({ brick }) => !brick.isArbiter);
    const own = full.filter((member) => losing.includes(member));
    const near = full.filter(({ server }) => losing.some((member) => member.server === server));
    return own.length > 0 ? own : [...near, ...full].slice(0, 1);
  });
}

function losesData({ loses }: LosingCopy): boolean {
  return loses.kind === 'content' && loses.aspects.includes('data');
}

export function shardsOf(
  { gfid, path, sizeBytes, blockBytes }: EntryName & ShardedSize,
  group: string,
): LosingCopy {
  return { gfid, path, shown: null, loses: { kind: 'shards', sizeBytes, blockBytes }, group };
}

function chosenOf({ path, fault, winner, rivals }: Decided): ChosenFile {
  const content = contentOf(winner, rivals);
  const { gfid, type, member } = content;
  const modifiedAt = Math.max(...rivals.map((rival) => rival.modifiedAt));
  const isOfContent = type === 'file' && fault !== 'metadata-split';
  const brick = brickSpec(member.brick);
  if (fault === 'data-split' && isCut(content))
    return {
      gfid,
      path,
      brick,
      shown: { sizeBytes: Math.min(content.sizeBytes, content.blockBytes ?? 0), modifiedAt },
      isCut: true,
    };
  const shown = isOfContent ? { sizeBytes: realBytesOf(content), modifiedAt } : null;
  return { gfid, path, brick, shown };
}

/** If only its other shards are in conflict, the file itself must be readable too. */
function chosenFirstShard({ gfid, path, conflicts, firstShards }: SplitFile): ChosenFile[] {
  const holder = firstShards.find(({ member }) => !member.brick.isArbiter)?.member;
  const isChosen = shardAt(path) !== null || conflicts.some((conflict) => conflict.gfid === gfid);
  return holder === undefined || isChosen
    ? []
    : [{ gfid, path, brick: brickSpec(holder.brick), shown: null }];
}

function groupOf({ gfid }: Rival, losers: readonly Rival[]): string {
  return idOf(losers.filter((rival) => rival.gfid === gfid));
}

/** The same for the same copies, so that a repeated plan finds its archives. The time of a directory changes with its heal. */
function idOf(losers: readonly Rival[]): string {
  const states = losers.map(({ gfid, type, modifiedAt, tree }) => [
    gfid,
    type === 'directory' ? tree?.newestAt : modifiedAt,
  ]);
  return sha256Hex(states.map(String).sort().join()).slice(0, 16);
}

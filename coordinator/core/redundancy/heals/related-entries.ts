// The entries that all bricks of a volume are asked about, because a repair needs all parts of a file. A name can be on any subvolume, as a
// directory, a file or a link file, and so can the file that a shard belongs to.
import { type DamagedFile, namedSigns } from '../../../../shared/model/report/damaged-files.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { type EntryName, realBytesOf } from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit, isSplitBrain } from '../../../../shared/model/report/heal-reasons.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import { type Answer, answersAbout, inspectionOf } from './compared-entries.ts';
import { type FaultyEntry, faultyEntries } from './faulty-entries.ts';
import { lacksSource } from './find-fault.ts';

/** For a question about a path alone. */
const noGfid = '00000000-0000-0000-0000-000000000000';

export interface RelatedEntries {
  readonly asked: readonly EntryName[];
  /** The paths whose directories a repair could remove. */
  readonly counted: ReadonlySet<string | null>;
}

export function relatedEntries(volume: ClusterVolume): RelatedEntries {
  const splits = faultyEntries(volume).filter(({ fault }) => isSplitBrain(fault));
  const names = splits.filter(({ fault }) => isNameSplit(fault));
  // Each subvolume has its own conflict about a directory.
  const directories = splits.filter(({ fault }) => fault === 'metadata-split');
  const files = splits.flatMap((entry): EntryName[] => {
    const gfid = shardAt(entry.path)?.gfid;
    if (gfid === undefined) return mayHaveShards(volume, entry) ? [entry] : [];
    return [splits.find((each) => each.gfid === gfid) ?? { gfid, path: null }];
  });
  const strays = bricksOf(volume).flatMap(({ seen }) => {
    const damaged = seen?.walk?.damaged ?? [];
    return damaged.flatMap((file) => (topOf(file, damaged) === file ? (questionAbout(file) ?? []) : []));
  });
  const parts = bricksOf(volume).flatMap((member) =>
    [...(member.seen?.corruptFiles ?? []), ...(member.seen?.walk?.damaged ?? [])].flatMap((file) => {
      const gfid = shardOf(file, member)?.gfid;
      return [
        ...(questionAbout(file) ? [] : [lookupOf(file) ?? []].flat()),
        ...(gfid ? [{ gfid, path: null }] : []),
      ];
    }),
  );
  return {
    asked: [...names, ...directories, ...files, ...strays, ...parts],
    counted: new Set([...names, ...strays].map(({ path }) => path)),
  };
}

/**
 * Whether the choice among the copies of a file affects its shards. Its size is metadata, which GlusterFS heals apart from the content: if
 * only one side has changed it, all copies have that size, and any of them can have shards beyond it.
 */
export function mayHaveShards(volume: ClusterVolume, entry: FaultyEntry): boolean {
  const answers = answersAbout(entry, volume.subvolumes[entry.subvolume]?.bricks ?? []);
  const copies = answers.flatMap(({ copy, member }) => (copy && !member.brick.isArbiter ? copy : []));
  const hasBlocks = copies.some(({ blockBytes }) => blockBytes !== undefined);
  if (entry.fault === 'metadata-split') return hasBlocks && new Set(copies.map(realBytesOf)).size > 1;
  return (
    entry.fault === 'data-split' &&
    (copies.some(({ sharded }) => sharded) || (hasBlocks && !lacksSource(answers, 'metadata')))
  );
}

/** What shows whether other bricks have a tampered file. Null if its sign means that they have. */
export function questionAbout({ sign, path }: DamagedFile): EntryName | null {
  if (namedSigns.includes(sign)) return { gfid: noGfid, path };
  const gfid = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.exec(path)?.[0];
  return sign === 'removed' && gfid !== undefined ? { gfid, path: null } : null;
}

/** What shows the size and the names of a tampered or corrupt file. */
function lookupOf(file: DamagedFile): EntryName | null {
  if (file.gfid !== undefined && file.sign === 'corrupt') return { gfid: file.gfid, path: null };
  return file.sign === 'changed' ? { gfid: noGfid, path: file.path } : questionAbout(file);
}

/** What the brick that reports `file` has of it. */
export function ownAnswer(file: DamagedFile, member: ClusterBrick): Answer | undefined {
  const question = lookupOf(file);
  return question === null ? undefined : answersAbout(question, [member])[0];
}

/** As `shardAt`, also for a file that is reported by its link in .glusterfs. */
export function shardOf(file: DamagedFile, member: ClusterBrick): ReturnType<typeof shardAt> {
  return shardAt(file.path) ?? shardAt(ownAnswer(file, member)?.names?.[0] ?? null);
}

/** The outermost foreign directory among `files` that contains `file`, or else `file`. They are sorted by path. */
export function topOf(file: DamagedFile, files: readonly DamagedFile[]): DamagedFile {
  return files.find(({ sign, path }) => sign === 'foreign' && file.path.startsWith(`${path}/`)) ?? file;
}

/** What each brick has with `gfid`, under whatever path it was asked. */
export function answersByGfid(gfid: string, volume: ClusterVolume): Answer[] {
  return bricksOf(volume).flatMap((member) => {
    const entries = inspectionOf(member)?.entries.filter((entry) => entry.gfid === gfid) ?? [];
    const entry = entries.find(({ path }) => path !== null) ?? entries[0];
    return entry === undefined ? [] : answersAbout(entry, [member]);
  });
}

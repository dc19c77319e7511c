// The steps for settled files. All saving on other bricks precedes the first change, and all changes the first lookup.
import { sha256Hex } from '../../../../../shared/lib/hash.ts';
import type { LevelCopies, ShardedFile } from '../../../../../shared/model/plan/level-copies.ts';
import { shardAt } from '../../../../../shared/model/report/file-parts.ts';
import { bricksOf, type ClusterBrick } from '../../../cluster/cluster.ts';
import { placeOf } from '../shard-steps.ts';
import type { VolumeRepairContext } from '../volume-parts.ts';
import { isArbiter, stepPath } from './differing-files.ts';
import { shardedGfidOf } from './select-files.ts';
import type { PlacedChange, SettledFile } from './settle-difference.ts';

/** A sharded file as the brick with the index `at` of each subvolume has it. */
interface Side extends ShardedFile {
  readonly at: number;
  readonly changes: readonly PlacedChange[];
}

/** A name must be free before a rename, and a copy is saved under its old one. */
const fateOrder = ['overwrite', 'remove', 'rename'];

export function levelSteps(
  files: readonly SettledFile[],
  { volume, on }: VolumeRepairContext,
): LevelCopies[] {
  // No file can be made of fragments, so the other shards of a dispersed file are not saved.
  const sides = volume.volume.kind === 'disperse' ? [] : losingSides(files);
  const groups = new Map(sides.flatMap(({ changes, group }) => changes.map((each) => [each, group])));
  const stepOn = (member: ClusterBrick, stage: LevelCopies['stage'], work: Partial<LevelCopies>) => {
    const nothing = { changes: [], sharded: [], names: [] };
    const step = {
      kind: 'level-copies' as const,
      stage,
      ...on,
      ...placeOf(member, volume),
      ...nothing,
      ...work,
    };
    return step.changes.length + step.sharded.length + step.names.length > 0 ? step : [];
  };
  const changesOn = (member: ClusterBrick, stage: PlacedChange['stage']) =>
    files
      .flatMap(({ changes }) =>
        changes.filter((each) => each.stage === stage && each.holding.member === member),
      )
      .map((each) => ({ ...each.change, ...(groups.has(each) && { group: groups.get(each) ?? '' }) }))
      .sort((a, b) => fateOrder.indexOf(a.fate.kind) - fateOrder.indexOf(b.fate.kind));
  return [
    ...volume.subvolumes.flatMap(({ bricks }) =>
      bricks.flatMap((member, index) => {
        const sharded = sides.flatMap(({ at, gfid, path, group }) =>
          at === index ? { gfid, path, group } : [],
        );
        return stepOn(member, 'save', { changes: changesOn(member, 'save'), sharded });
      }),
    ),
    ...bricksOf(volume).flatMap((member) =>
      stepOn(member, 'discard', { changes: changesOn(member, 'discard') }),
    ),
    ...volume.subvolumes.flatMap(({ bricks }) => {
      const names = files.flatMap((file) =>
        [...file.names].flatMap(([{ set }, name]) => (set.bricks === bricks ? name : [])),
      );
      return bricks.slice(0, 1).flatMap((member) => stepOn(member, 'heal', { names }));
    }),
  ];
}

function losingSides(files: readonly SettledFile[]): Side[] {
  const parts = files.flatMap((file) => {
    const gfid = shardedGfidOf(file);
    const losses = file.changes.filter((each) => losesBytes(each) && !isArbiter(each.holding));
    // A namesake that loses is another file.
    return gfid === null
      ? []
      : losses.map((each) => ({ each, gfid: shardAt(each.holding.path)?.gfid ?? each.holding.gfid }));
  });
  return [...Map.groupBy(parts, ({ gfid, each }) => `${gfid} ${each.holding.at}`)].flatMap(([key, own]) => {
    const changes = own.map(({ each }) => each);
    const paths = changes.flatMap(({ holding: { difference, path } }) =>
      shardAt(path) === null ? difference.path : (difference.shardOf ?? []),
    );
    const group = sha256Hex(`${key} ${JSON.stringify(changes.map(({ change }) => change.shown))}`).slice(
      0,
      16,
    );
    const path = paths[0] === undefined ? null : stepPath(paths[0]);
    return own.slice(0, 1).map(({ gfid, each }) => ({ gfid, path, group, at: each.holding.at, changes }));
  });
}

function losesBytes({ change: { fate }, holding: { difference, copy } }: PlacedChange): boolean {
  if (fate.kind === 'rename' || copy.type !== 'file' || copy.isLinkFile) return false;
  const hasOtherSize = difference.copies.some((other) => other !== null && other.fileSize !== copy.fileSize);
  return fate.kind === 'remove' || fate.isOfContent || hasOtherSize;
}

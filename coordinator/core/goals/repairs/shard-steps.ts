// The steps around the discard of tampered or corrupt parts of sharded files. The other parts are saved before it. If a file leaves the
// volume, its shards follow.
import { present } from '../../../../shared/lib/assert.ts';
import type { RepairFiles, ShardedPart } from '../../../../shared/model/plan/repair-files.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume } from '../../cluster/cluster.ts';
import type { Fate } from './file-fates.ts';

interface ShardSteps {
  readonly saves: readonly StepOf<'save-copies'>[];
  readonly discard: RepairFiles;
  readonly sweeps: readonly RepairFiles[];
}

export function shardSteps(fates: readonly Fate[], discard: RepairFiles, volume: ClusterVolume): ShardSteps {
  const going = fates.flatMap(({ kind, file, parts }) =>
    parts?.version && (kind === 'heal' || kind === 'lose') ? { kind, file, ...parts.version } : [],
  );
  if (going.length === 0) return { saves: [], discard, sweeps: [] };
  const partOf = ({ file, gfid, group }: (typeof going)[number]): ShardedPart => ({
    path: file.path,
    gfid,
    group,
  });
  const on = { volume: discard.volume, volumeId: discard.volumeId };
  const rest = [...new Map(going.map(({ group, rest }) => [group, rest])).values()].flat();
  const saves = [...Map.groupBy(rest, ({ member }) => member)].map(([member, parts]) => ({
    kind: 'save-copies' as const,
    ...on,
    ...placeOf(member, volume),
    copies: parts.map(({ copy }) => copy),
  }));
  const leaving = going.filter(({ kind, file }) => kind === 'lose' && shardAt(file.path) === null);
  // A file only leaves the volume after all bricks have answered, so each has a server.
  const sweeps = (leaving.length > 0 ? bricksOf(volume) : []).map((member) => ({
    kind: discard.kind,
    stage: 'discard-shards' as const,
    ...on,
    ...placeOf(member, volume),
    files: leaving.map(({ file }) => file),
    sharded: leaving.map(partOf),
    isPartial: discard.isPartial,
  }));
  return { saves, discard: { ...discard, sharded: going.map(partOf) }, sweeps };
}

export function placeOf(member: ClusterBrick, volume: ClusterVolume): NonNullable<RepairFiles['partner']> {
  const { name } = present(member.server, 'the server of the brick');
  return { server: name, path: member.brick.path, position: bricksOf(volume).indexOf(member) };
}

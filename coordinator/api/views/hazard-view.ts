// The known bugs of GlusterFS that apply to some volumes, and what they hold back now.
import { type Static, Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { applies, assess } from '../../core/hazards/assess.ts';
import { allOperations, type Hazard, type Situation } from '../../core/hazards/hazard.ts';
import { hazardTable } from '../../core/hazards/hazard-table.ts';
import type { Current } from '../../loop/current.ts';

export const HazardView = Type.Object({
  id: Type.String({ description: 'Stable name of the hazard.' }),
  versions: Nullable(Type.String({ description: 'Affected versions of GlusterFS. Null for all.' })),
  trigger: Type.String(),
  harm: Type.String(),
  response: Type.String({ description: 'What Mortar does.' }),
  advice: Type.String({ description: 'What an operator can do.' }),
  guide: Nullable(Type.Object({ path: Type.String(), heading: Type.String() })),
  volumes: Type.Array(VolumeName, { description: 'Volumes that can have it, by type, options and version.' }),
  obstacles: Type.Array(
    Type.Object({
      volume: VolumeName,
      operations: Type.Array(OneOf(allOperations)),
      sentence: Type.String(),
    }),
    { description: 'Changes that it prevents now.' },
  ),
});
export type HazardView = Static<typeof HazardView>;

/** Hazards that prevent a change come first. */
export function viewHazards({ state, cluster }: Current, volumes: readonly ClusterVolume[]): HazardView[] {
  const situations = volumes.map((volume) => ({ state, cluster, volume }));
  return hazardTable
    .map((hazard) => viewHazard(hazard, situations))
    .filter((view) => view.volumes.length > 0)
    .sort((a, b) => Math.sign(b.obstacles.length) - Math.sign(a.obstacles.length));
}

function viewHazard(hazard: Hazard, situations: readonly Situation[]): HazardView {
  const { id, versions, trigger, harm, response, advice, guide } = hazard;
  const affected = situations.filter((situation) => applies(hazard, situation));
  return {
    ...{ id, versions: versions?.name ?? null, trigger, harm, response, advice },
    guide: guide ? { path: `/usr/share/doc/mortar-cli/guide/${guide.page}`, heading: guide.heading } : null,
    volumes: affected.map(({ volume }) => volume.volume.name),
    obstacles: affected.flatMap((situation) => viewObstacles(hazard, situation)),
  };
}

function viewObstacles(hazard: Hazard, situation: Situation): HazardView['obstacles'] {
  const { obstacles } = assess(situation, [hazard]);
  return obstacles(allOperations).map((sentence) => ({
    volume: situation.volume.volume.name,
    operations: allOperations.filter((operation) => obstacles([operation]).includes(sentence)),
    sentence,
  }));
}

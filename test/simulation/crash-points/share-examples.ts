// The examples of the step for shares: a new one, and a deleted one with its files.
import { present } from '../../../shared/lib/assert.ts';
import type { VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import type { SimulatedPool } from '../gluster/pool.ts';
import { names, self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const GiB = 1024 ** 3;

export const shareExamples: readonly VerbExample<'set-share'>[] = [
  { name: 'create a share', prepare: ({ pool }) => stepFor(pool, 10 * GiB, 'none') },
  {
    name: 'delete a share with its files',
    async prepare({ pool, gluster }) {
      await gluster('volume quota vol1 enable');
      for (const { path } of volumeIn(pool).bricks)
        for (const name of names) pool.server(name).makeDirectory(`${path}/shares/photos`);
      await gluster(`volume quota vol1 limit-usage /shares/photos ${GiB}`);
      return stepFor(pool, null, 'delete');
    },
  },
];

function stepFor(
  pool: SimulatedPool,
  sizeBytes: number | null,
  files: StepOf<'set-share'>['files'],
): StepOf<'set-share'> {
  const of = { volume: 'vol1' as VolumeName, volumeId: volumeIn(pool).id as VolumeId };
  return { kind: 'set-share', server: self, ...of, share: 'photos' as ShareName, sizeBytes, files };
}

function volumeIn(pool: SimulatedPool) {
  return present(pool.server(self).daemon.volumes.get('vol1'), 'vol1');
}

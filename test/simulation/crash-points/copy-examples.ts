// Examples of the step that gives a replica 2 volume third bricks.
import type { AbsolutePath, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import { self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const path = '/bricks/b3/pair' as AbsolutePath;

export const copyExamples: readonly VerbExample<'add-copies'>[] = [
  {
    name: 'add an arbiter',
    async prepare({ pool, gluster }) {
      await gluster(`volume create pair replica 2 two:${path} three:${path}`);
      await gluster('volume start pair');
      pool.server(self).makeDirectory(path);
      return {
        kind: 'add-copies',
        server: self,
        volume: 'pair' as VolumeName,
        volumeId: pool.server(self).daemon.volumes.get('pair')?.id as VolumeId,
        brickCountBefore: 2,
        bricks: [{ host: self, path }],
        isArbiter: true,
      };
    },
  },
];

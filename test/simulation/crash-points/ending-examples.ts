// The examples of the steps that stop and delete a volume, and purge a brick.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const endingExamples: {
  readonly [K in 'stop-volume' | 'delete-volume' | 'purge-brick']: readonly VerbExample<K>[];
} = {
  'stop-volume': [
    {
      name: 'stop an unused volume',
      prepare: ({ pool }) => ({ kind: 'stop-volume', server: self, ...volumeIn(pool), mustBeUnused: true }),
    },
  ],
  'delete-volume': [
    {
      name: 'delete a volume',
      async prepare({ pool, gluster }) {
        await gluster('volume stop vol1');
        return { kind: 'delete-volume', server: self, ...volumeIn(pool) };
      },
    },
  ],
  'purge-brick': [
    {
      name: 'purge a brick',
      async prepare({ pool, gluster }) {
        const { volume, volumeId: formerId } = volumeIn(pool);
        await gluster('volume stop vol1');
        await gluster('volume delete vol1');
        const place = { path: '/bricks/b1/vol1' as AbsolutePath, mountPoint: '/bricks/b1' as AbsolutePath };
        return { kind: 'purge-brick', server: self, volume, formerId, ...place };
      },
    },
  ],
};

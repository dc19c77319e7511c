// The examples of the steps that are ordered without a plan.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const choreExamples: {
  readonly [K in 'reclaim-space' | 'trim-thin-pool' | 'extend-thin-pool']: readonly VerbExample<K>[];
} = {
  'reclaim-space': [
    {
      name: 'reclaim preallocated space',
      prepare: ({ pool }) => ({
        kind: 'reclaim-space',
        server: self,
        ...volumeIn(pool),
        mountPoint: '/bricks/b1' as AbsolutePath,
      }),
    },
  ],
  'trim-thin-pool': [
    {
      name: 'trim a thin pool',
      prepare: ({ pool }) => ({
        kind: 'trim-thin-pool',
        server: self,
        ...volumeIn(pool),
        pool: 'data/pool',
        mountPoints: ['/bricks/b1' as AbsolutePath],
      }),
    },
  ],
  'extend-thin-pool': [
    {
      name: 'extend the metadata and the data of a thin pool',
      prepare({ pool }) {
        pool.server(self).makeThinPool(1024 ** 3);
        const sizes = { dataBytes: 2 * 1024 ** 3, metadataBytes: 8 * 1024 ** 2 };
        return { kind: 'extend-thin-pool', server: self, ...volumeIn(pool), pool: 'data/pool', ...sizes };
      },
    },
  ],
};

// The examples of the steps that are ordered without a plan.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

export const choreExamples: {
  readonly [K in 'reclaim-space' | 'mark-directories']: readonly VerbExample<K>[];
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
  'mark-directories': [
    {
      name: 'mark the directories of a volume',
      async prepare({ pool, gluster }) {
        await gluster(`volume create vol2 ${self}:/bricks/b3/vol2`);
        await gluster('volume start vol2');
        return { kind: 'mark-directories', server: self, ...volumeIn(pool, 'vol2') };
      },
    },
  ],
};

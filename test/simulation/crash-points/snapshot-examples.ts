// The examples of the steps for snapshots.
import { snapshotIdOf } from '../gluster/snapshots.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const of = { server: self, snapshot: 'daily' };

export const snapshotExamples: {
  readonly [K in 'create-snapshot' | 'delete-snapshot']: readonly VerbExample<K>[];
} = {
  'create-snapshot': [
    {
      name: 'create a snapshot',
      prepare: ({ pool }) => ({ kind: 'create-snapshot', ...of, ...volumeIn(pool), isScheduled: true }),
    },
  ],
  'delete-snapshot': [
    {
      name: 'delete a snapshot',
      async prepare({ pool, gluster }) {
        await gluster('snapshot create daily vol1 no-timestamp');
        return { kind: 'delete-snapshot', ...of, ...volumeIn(pool), snapshotId: snapshotIdOf('daily') };
      },
    },
  ],
};

// The examples of the steps that are one command for a running volume.
import type { AbsolutePath, HostName, VolumeName } from '../../../shared/model/names.ts';
import type { UpkeepStep } from '../../../shared/model/plan/upkeep-steps.ts';
import { self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const path = '/bricks/b1/vol1' as AbsolutePath;
const target = { user: 'geo', host: 'backup1' as HostName, volume: 'vol1' as VolumeName };

export const upkeepExamples: {
  readonly [K in UpkeepStep['kind'] | 'set-option' | 'reset-option']: readonly VerbExample<K>[];
} = {
  'set-option': [
    {
      name: 'set an option',
      prepare: ({ pool }) => ({
        ...{ kind: 'set-option', server: self, ...volumeIn(pool) },
        ...{ option: 'performance.cache-size', value: '512MB' },
      }),
    },
  ],
  'reset-option': [
    {
      name: 'reset an option',
      async prepare({ pool, gluster }) {
        const option = 'performance.cache-size';
        await gluster(`volume set vol1 ${option} 512MB`);
        return { kind: 'reset-option', server: self, ...volumeIn(pool), option };
      },
    },
  ],
  'force-start': [
    {
      name: 'start a brick that was killed',
      prepare({ pool }) {
        pool.faults.killBrick(self, path);
        return { kind: 'force-start', server: self, ...volumeIn(pool), bricks: [{ host: self, path }] };
      },
    },
  ],
  'request-heal': [
    {
      name: 'request an index heal',
      prepare: ({ pool }) => ({ kind: 'request-heal', server: self, ...volumeIn(pool) }),
    },
  ],
  'set-quota': [
    {
      name: 'set the quota of a volume',
      async prepare({ pool, gluster }) {
        await gluster('volume quota vol1 enable');
        return { kind: 'set-quota', server: self, ...volumeIn(pool), limitBytes: 1024 ** 3 };
      },
    },
  ],
  'set-directory-quota': [
    {
      name: 'limit the files of a directory',
      async prepare({ pool, gluster }) {
        await gluster('volume quota vol1 enable');
        const quota = { path: '/' as AbsolutePath, unit: 'files', limit: 1000 } as const;
        return { kind: 'set-directory-quota', server: self, ...volumeIn(pool), ...quota };
      },
    },
  ],
  'change-session': [
    {
      name: 'resume a geo-replication session',
      async prepare({ pool, gluster }) {
        for (const verb of ['create push-pem', 'start', 'pause'])
          await gluster(`volume geo-replication vol1 geo@backup1::vol1 ${verb}`);
        return { kind: 'change-session', server: self, ...volumeIn(pool), target, change: 'resume' };
      },
    },
  ],
};

// The examples of the steps for geo-replication.
import { present } from '../../../shared/lib/assert.ts';
import type { HostName, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { SimulatedPool } from '../gluster/pool.ts';
import { self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const target = { user: 'geo', host: 'backup1' as HostName, volume: 'vol1' as VolumeName };

export const sessionExamples: {
  readonly [K in 'create-session' | 'start-session']: readonly VerbExample<K>[];
} = {
  'create-session': [
    {
      name: 'create a geo-replication session',
      prepare: ({ pool }) => ({ kind: 'create-session', ...of(pool) }),
    },
  ],
  'start-session': [
    {
      name: 'start a geo-replication session',
      async prepare({ pool, gluster }) {
        await gluster('volume geo-replication vol1 geo@backup1::vol1 create push-pem');
        return { kind: 'start-session', ...of(pool) };
      },
    },
  ],
};

function of(pool: SimulatedPool) {
  const { id } = present(pool.server(self).daemon.volumes.get('vol1'), 'vol1');
  return { server: self, volume: 'vol1' as VolumeName, volumeId: id as VolumeId, target };
}

// The examples of the steps that create and start a volume.
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import { names, self, volumeIn } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const b3 = '/bricks/b3';
const path = (text: string) => text as AbsolutePath;

export const newVolumeExamples: {
  readonly [K in 'create-volume' | 'start-volume']: readonly VerbExample<K>[];
} = {
  'create-volume': [
    {
      name: 'make a volume',
      prepare({ pool }) {
        for (const name of names) pool.server(name).makeDirectory(`${b3}/vol2`);
        return {
          ...{ kind: 'create-volume', server: self, volume: 'vol2' as VolumeName },
          ...{ replicaCount: 3, arbiterCount: 1, disperseCount: 0, redundancyCount: 0 },
          bricks: names.map((host) => ({ host, path: path(`${b3}/vol2`) })),
          expectedBytes: 0,
        };
      },
    },
  ],
  'start-volume': [
    {
      name: 'start a volume that was made',
      async prepare({ pool, gluster }) {
        for (const name of names) pool.server(name).makeDirectory(`${b3}/vol2`);
        await gluster(`volume create vol2 replica 3 ${names.map((name) => `${name}:${b3}/vol2`).join(' ')}`);
        return { kind: 'start-volume', server: self, ...volumeIn(pool, 'vol2') };
      },
    },
  ],
};

// A cluster with findings that Mortar can repair: a brick of `films` is down, `music` has used up its quota, and both lack a reserve.
import { alikeServers, type ClusterSpec, GiB } from './cluster-builder.ts';

const onDisk = (disk: string, name: string) =>
  ({
    kind: 'replicate',
    members: 3,
    reserve: '0',
    bricks: [1, 2, 3].map((at) => `gluster${at}:${disk}/${name}`),
  }) as const;

export const inNeedOfRepairs: ClusterSpec = {
  servers: { ...alikeServers(3, { b1: {}, b2: {} }), gluster2: { b1: { isDown: true }, b2: {} } },
  volumes: {
    films: onDisk('b1', 'films'),
    music: {
      ...onDisk('b2', 'music'),
      options: { 'features.quota': 'on' },
      quota: { limitBytes: 10 * GiB, usedBytes: 10 * GiB },
    },
  },
};

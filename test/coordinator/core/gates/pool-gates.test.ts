// The gates that are about the servers of a pool alone; those that a volume's tests reach are not repeated here.
import { expect, test } from 'vitest';
import { closedPoolGates } from '../../../../coordinator/core/gates/pool-gates.ts';
import { poolWith } from '../../../../coordinator/core/pool/pool.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, PeerUuid } from '../../../../shared/model/names.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';

type FilesystemChange = Partial<Omit<Filesystem, 'mountPoint'>>;

/** What is closed where gluster2 has these filesystems beside that of its brick. */
function closedWith(places: Record<string, FilesystemChange>): string[] {
  const change = onServer('gluster2', ({ filesystems }) => {
    const known = seenValue(filesystems).filter(({ mountPoint }) => mountPoint !== '/');
    const more = Object.entries(places).map(([mountPoint, place]) => ({
      ...(known[0] as Filesystem),
      mountPoint: mountPoint as AbsolutePath,
      ...place,
    }));
    return { filesystems: { ...filesystems, value: [...known, ...more] } as never };
  });
  const state = buildState({ servers: alikeServers(3, { b1: {} }), volumes: {} }, { change });
  const cluster = viewCluster(state, morning);
  const [first] = cluster.servers;
  const members = poolWith(cluster, first?.gluster?.uuid as PeerUuid);
  const names = members.map(({ name }) => name);
  return closedPoolGates({ cluster, members, names, running: [] });
}

const full = { freeBytes: 3 * 1024 ** 2 };

test.each<[string, Record<string, FilesystemChange>, boolean]>([
  ['a full root filesystem', { '/': full }, true],
  ['space that only root can use', { '/': { ...full, rootFreeBytes: GiB } }, false],
  ['a full /var', { '/': {}, '/var': full }, true],
  ['a /var that can only be read', { '/': {}, '/var': { isReadOnly: true } }, true],
  ['a /var without inodes', { '/': {}, '/var': { inodesFree: 10 } }, true],
  ['a full root filesystem without the store', { '/': full, '/var/lib/glusterd': {} }, false],
  ['a full disk of something else', { '/': {}, '/var/lib/other': full, '/v': full }, false],
  ['a filesystem that has no inodes to run out of', { '/': { inodes: 0, inodesFree: 0 } }, false],
  ['room enough', { '/': { freeBytes: GiB } }, false],
  ['a filesystem that is not reported', {}, false],
])('glusterd must be able to write: %s', (_, places, isClosed) => {
  expect(closedWith(places)).toEqual(
    isClosed
      ? [
          'on gluster2 glusterd cannot save changes: the filesystem of /var/lib/glusterd is read-only or has less than 64 MiB or 1000 inodes free',
        ]
      : [],
  );
});

// The API of shares: creating, reading, changing and deleting one, with the commands for its clients.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { GiB } from '../../support/clusters/cluster-builder.ts';
import { stateWith } from '../../support/clusters/shared-volume.ts';
import { type ServedState, serveState } from './served-state.ts';

let served: ServedState;
beforeAll(async () => {
  served = await serveState(stateWith([]));
});
afterAll(() => served.api.close());

async function ask(method: 'GET' | 'POST' | 'PATCH' | 'DELETE', url: string, payload?: object) {
  const response = await served.api.inject({ method, url, ...(payload && { payload }) });
  return { status: response.statusCode, body: response.json() };
}
const photos = { name: 'photos', volume: 'films', sizeBytes: 2 * GiB, allow: ['10.0.5.0/24'] };

test('a new share is pending, and names the commands for its clients', async () => {
  const { status, body } = await ask('POST', '/v1/shares', { ...photos, closeVolume: true });
  expect(status).toBe(201);
  expect(body).toMatchObject({ ...photos, nfs: false, usedBytes: null, state: 'pending' });
  expect(body.mounts).toEqual([
    {
      protocol: 'glusterfs',
      command:
        'mkdir -p /mnt/photos && (mountpoint -q /mnt/photos || find -H /mnt/photos -maxdepth 0 -empty -exec chattr +i {}/ \\;) && mount -t glusterfs -o backup-volfile-servers=gluster2:gluster3 gluster1:/films/shares/photos /mnt/photos && mountpoint /mnt/photos',
      fstab:
        'gluster1:/films/shares/photos /mnt/photos glusterfs defaults,_netdev,X-mount.mkdir,backup-volfile-servers=gluster2:gluster3 0 0',
    },
  ]);
  expect((await ask('GET', '/v1/shares')).body.items).toHaveLength(1);
});

test('the forecast of its volume has the share, and what it may still take', async () => {
  const { body } = await ask('GET', '/v1/volumes/films/forecast');
  expect(body.shares).toMatchObject([{ name: 'photos', sizeBytes: 2 * GiB, freeBytes: null, fullAt: null }]);
  expect(body.promised.sentence).toBe(
    'films has 50 GiB free, and its shares may take 2 GiB more: within the free space',
  );
});

test('it survives a restart', () => {
  expect(served.store.load().sharing.shares).toMatchObject([{ name: 'photos', size: 2 * GiB }]);
});

test('its size and its clients can be changed', async () => {
  const change = { sizeBytes: 3 * GiB, allow: ['10.0.6.1'] };
  expect(await ask('PATCH', '/v1/shares/photos', change)).toMatchObject({ status: 200, body: change });
});

test.each([
  ['POST', '/v1/shares', photos, 409],
  ['POST', '/v1/shares', { ...photos, name: 'Photos_1' }, 400],
  ['POST', '/v1/shares', { ...photos, name: 'p', sizeBytes: 0 }, 400],
  ['POST', '/v1/shares', { ...photos, name: 'p', volume: 'film' }, 404],
  ['PATCH', '/v1/shares/photo', { sizeBytes: 1 }, 404],
] as const)('%s %s %j gets %i', async (method, url, body, status) => {
  expect((await ask(method, url, body)).status).toBe(status);
});

test('an invalid name is refused with the character that is wrong', async () => {
  const { body } = await ask('POST', '/v1/shares', { ...photos, name: 'Photos' });
  expect(body.detail).toContain('"Photos": "P" is not possible there');
});

test('it is gone when it is deleted', async () => {
  expect((await ask('DELETE', '/v1/shares/photos', {})).status).toBe(200);
  expect((await ask('GET', '/v1/shares/photos')).status).toBe(404);
});

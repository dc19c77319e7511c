// What the recorded cloud does not do: servers that migrate, zones that are down, volumes that cannot be deleted.
import { expect, onTestFinished, test } from 'vitest';
import { startCloudServer } from '../../../support/cloud/cloud-server.ts';
import { openCloudWorld } from '../../../support/cloud/openstack-contract.ts';
import { readRecording } from '../../../support/cloud/recorded-cloud.ts';
import { createHurriedClock } from '../../../support/runtime/hurried-clock.ts';

const id = '5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01';
const disk = { name: 'disk-1', server: 'gluster-1', sizeBytes: 1 };
const attaching = /^POST .*attachments$/;
const deleting = /^DELETE .*\/volumes\//;

/** A cloud with the server Gluster_1 and room for one volume. Each of `refusals` answers one request. */
async function startCloud(isZoneUp = true) {
  const [login] = await readRecording('an expired token is renewed');
  const refusals: [request: RegExp, status: number][] = [];
  let created: object | null = null;
  let isAttached = false;
  const cloud = await startCloudServer((request, sent) => {
    if (request === login?.request) return login;
    const answer = (status: number, body: object) => ({ request, sent, status, headers: {}, body });
    if (refusals[0]?.[0].test(request)) return answer(refusals.shift()![1], { error: { message: 'no' } });
    if (/^POST .*volumes$/.test(request)) created = (sent as { volume: object }).volume;
    if (request.includes('attachments')) isAttached = attaching.test(request);
    const attachments = isAttached ? [{ server_id: id }] : [];
    const volume = {
      ...created,
      id,
      created_at: '',
      attachments,
      status: isAttached ? 'in-use' : 'available',
    };
    return answer(200, {
      volume,
      volumes: created === null ? [] : [volume],
      servers: request.includes('name=')
        ? []
        : [{ id, name: 'Gluster_1', 'OS-EXT-AZ:availability_zone': 'a' }],
      availabilityZoneInfo: [{ zoneName: 'a', zoneState: { available: isZoneUp } }],
    });
  });
  onTestFinished(() => cloud.close());
  const provider = openCloudWorld(cloud, createHurriedClock()).open();
  return { provider, refusals, created: () => created, isAttached: () => isAttached };
}

test('an error while waiting and a busy server only delay a disk', async () => {
  const { provider, refusals, created, isAttached } = await startCloud();
  refusals.push([/^GET .*volumes\/5b/, 500], [attaching, 409]);
  await provider.create(disk);
  expect([refusals, isAttached(), created()]).toMatchObject([[], true, { availability_zone: 'a' }]);
});

test('a long migration is left to the next call', async () => {
  const { provider, refusals, isAttached } = await startCloud();
  refusals.push(...Array(5).fill([attaching, 409]));
  await expect(provider.create(disk)).rejects.toMatchObject({ code: 'command-timed-out' });
  await provider.create(disk);
  expect(isAttached()).toBe(true);
});

test('nothing is created for an unknown server', async () => {
  const { provider, created } = await startCloud();
  await expect(provider.create({ ...disk, server: 'other' })).rejects.toThrow(
    'Nova has no server called other',
  );
  expect(created()).toBeNull();
});

test.each(['down', 'hidden'])('a zone that is %s is not requested', async (state) => {
  const { provider, refusals, created } = await startCloud(state !== 'down');
  if (state === 'hidden') refusals.push([/zone$/, 403]);
  await provider.create(disk);
  expect(created()).not.toHaveProperty('availability_zone');
});

test('a volume that Cinder keeps is attached again, also if an earlier call has detached it', async () => {
  const { provider, refusals, isAttached } = await startCloud();
  await provider.create(disk);
  refusals.push([deleting, 400], [attaching, 500], [deleting, 400]);
  await expect(provider.remove(disk)).rejects.toThrow(
    'status 400: no; the volume could not be attached again',
  );
  expect(isAttached()).toBe(false);
  await expect(provider.remove(disk)).rejects.toThrow(/status 400: no$/);
  expect(isAttached()).toBe(true);
});

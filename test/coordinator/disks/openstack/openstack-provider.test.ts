// The disk provider for OpenStack, with recorded answers of real services. After a change of its requests, MORTAR_RECORD=1 npm run
// test:openstack records them again.
import { expect, onTestFinished, test } from 'vitest';
import { type Services, startCloudServer } from '../../../support/cloud/cloud-server.ts';
import { openCloudWorld, scenarios } from '../../../support/cloud/openstack-contract.ts';
import { readRecording, replay } from '../../../support/cloud/recorded-cloud.ts';
import { GiB } from '../../../support/clusters/cluster-builder.ts';
import { createHurriedClock } from '../../../support/runtime/hurried-clock.ts';

test.each(Object.entries(scenarios))('%s', async (name, run) => {
  const recording = await readRecording(name);
  const cloud = await startCloudServer(replay(recording));
  onTestFinished(() => cloud.close());
  // Another request than the recorded one is the cause of any other error.
  await run(openCloudWorld(cloud, createHurriedClock())).finally(() => expect(cloud.problems).toEqual([]));
  expect(cloud.exchanges).toHaveLength(recording.length);
});

/** The volume of disk-1 exists, in the state that `statusOf` returns. */
async function openKnown(statusOf: () => string) {
  const recording = await readRecording('disks are created, attached, enlarged and removed once');
  const volumes = recording.map(({ body }) => (body as { volume?: { status: string } } | null)?.volume);
  const attached = volumes.find((volume) => volume?.status === 'in-use');
  const services: Services = (request, sent) => {
    const known = { ...attached, status: statusOf() };
    const ok = { request, sent, status: 200, headers: {} };
    if (request.includes('/messages')) {
      return { ...ok, status: 403, body: { forbidden: { message: 'policy' } } };
    }
    if (request.includes('/volumes/detail')) return { ...ok, body: { volumes: [known] } };
    if (request.includes('/volumes/')) return { ...ok, body: { volume: known } };
    return recording.find((exchange) => exchange.request === request)!;
  };
  const cloud = await startCloudServer(services);
  onTestFinished(() => cloud.close());
  const clock = createHurriedClock();
  return { clock, provider: openCloudWorld(cloud, clock).open() };
}

const disk = { name: 'disk-1', server: 'gluster1', sizeBytes: GiB };

test.each([
  ['error', / is error: Cinder gives no reason\. Delete it in OpenStack if it has no data$/],
  ['error_extending', / is error_extending: Cinder gives no reason$/],
  ['backing-up', / is still backing-up$/],
  ['retyping', / is still retyping$/],
  ['maintenance', / is still maintenance$/],
])('a known volume in the state %s is named with it, without access to messages', async (status, message) => {
  const { provider } = await openKnown(() => status);
  await expect(provider.create(disk)).rejects.toThrow(message);
});

test('a volume that cannot be deleted is reported', async () => {
  const statuses = ['in-use', 'in-use', 'available', 'deleting', 'error_deleting'];
  const { provider } = await openKnown(() => statuses.shift() ?? 'error_deleting');
  await expect(provider.remove(disk)).rejects.toThrow(/ is error_deleting: /);
});

test('a volume that takes too long is left to the next call', async () => {
  let status = 'creating';
  const { clock, provider } = await openKnown(() => status);
  await expect(provider.create(disk)).rejects.toMatchObject({
    ...{ code: 'command-timed-out', message: expect.stringMatching(/ is still creating$/) },
  });
  expect(clock.elapsed()).toBeLessThanOrEqual(300_000);
  status = 'in-use';
  await provider.create(disk);
  expect((await provider.list()).disks).toMatchObject([{ name: 'disk-1', isReady: true }]);
});

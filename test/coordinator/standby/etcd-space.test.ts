// The space of a real etcd under a leader, in the oldest and a newer series.
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type CallEtcd, connectEtcd } from '../../../coordinator/standby/etcd-client.ts';
import { keyRange, put } from '../../../coordinator/standby/etcd-keys.ts';
import { createEtcdSpace } from '../../../coordinator/standby/etcd-space.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { findEtcd, startEtcd } from '../../support/standby/etcd-process.ts';
import { startLoneLeader } from '../../support/standby/lone-leader.ts';

const mebibyte = 1024 ** 2;
const patiently = { timeout: 60_000, interval: 300 };

describe.each([undefined, 'trixie'] as const)('etcd of %s', (release) => {
  async function start() {
    const stack = new ReleaseStack();
    onTestFinished(async () => void (await stack.release()));
    return startLoneLeader(stack, await findEtcd(release));
  }

  test('forgets trimmed entries at once, and not only after five minutes', async () => {
    const leader = await start();
    await leader.change(120, 1_000);
    const readOld = () => leader.call('kv/range', { ...keyRange('log/'), revision: 50, count_only: true });
    await vi.waitFor(
      () =>
        expect(readOld()).rejects.toMatchObject({ cause: { message: expect.stringContaining('compacted') } }),
      patiently,
    );
  });

  test('gets so many writes for large entries that the 6,000 in its memory stay below 400 MiB', async () => {
    const leader = await start();
    const before = await leader.status();
    await leader.change(10, 900_000);
    await leader.change(1, 10);
    const writes = (await leader.status()).writes - before.writes;
    expect((6_000 * 10 * 900_000) / writes).toBeLessThan(400 * mebibyte);
  });

  test('returns the space of a burst to the disk', async () => {
    const leader = await start();
    const write = (bytes: number) =>
      leader.call('kv/txn', { success: [put('burst', 'x'.repeat(bytes))] }, 60_000);
    for (let left = 70; left > 0; left -= 1) await write(mebibyte);
    await write(1);
    await leader.change(120, 100);
    expect((await leader.status()).fileBytes).toBeGreaterThan(70 * mebibyte);
    const space = createEtcdSpace(leader);
    await vi.waitFor(async () => {
      // etcd counts pages as free only after further writes.
      await leader.change(1, 100);
      await space.tend();
      expect((await leader.status()).fileBytes).toBeLessThan(mebibyte);
    }, patiently);
    await leader.change(1, 100);
  });
});

test('while the alarm keeps returning, defragmentations become rare', async () => {
  const etcd = await startEtcd(1);
  onTestFinished(etcd.stop);
  const real = connectEtcd(etcd.members[0]!.access);
  const { header } = await real<{ header: { member_id: string } }>('maintenance/status', {}, 60_000);
  const seconds: number[] = [];
  let second = 0;
  const call: CallEtcd = (method, body) => {
    if (method === 'maintenance/defragment') seconds.push(second);
    return real(method, body, 60_000);
  };
  const space = createEtcdSpace({
    ...{ call, names: () => [], positionOf: async () => null, log: recordLog().log },
    changeLog: { look: async () => ({ identity: null, head: 0, leader: null, members: new Map() }) },
    clock: { elapsed: () => second * 1_000 },
  });
  for (; second <= 900; second += 20) {
    await call('maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE', memberID: header.member_id });
    await space.tend();
  }
  expect(seconds).toEqual([0, 20, 60, 140, 300, 600, 900]);
});

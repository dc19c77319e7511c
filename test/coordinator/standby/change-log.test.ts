// The contract of the shared log, on real etcd and on the log in memory that the simulation uses.
import { spawn } from 'node:child_process';
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { type ChangeLog, leaseMs } from '../../../coordinator/standby/change-log.ts';
import { connectEtcd } from '../../../coordinator/standby/etcd-client.ts';
import { keyRange, keys } from '../../../coordinator/standby/etcd-keys.ts';
import { openEtcdLog } from '../../../coordinator/standby/etcd-log.ts';
import { present } from '../../../shared/lib/assert.ts';
import { startEtcd } from '../../support/standby/etcd-process.ts';
import { createMemoryLog } from '../../support/standby/memory-log.ts';

const etcd = await startEtcd(1);
const { access, child } = present(etcd.members[0], 'a member');
let memory = createMemoryLog({ elapsed: () => 0 });
afterAll(etcd.stop);
beforeEach(() => {
  memory = createMemoryLog({ elapsed: () => 0 });
  return etcd.clear();
});

const entry = (number: number) => ({ number, bytes: Buffer.from([0, 255, number]) });

async function openOnEtcd(name: string): Promise<ChangeLog> {
  const log = await openEtcdLog(name, access);
  onTestFinished(log.leave);
  return log;
}

const kinds = [
  { kind: 'memory', open: async (name: string) => memory.open(name), revoke: () => memory.revoke() },
  {
    kind: 'etcd',
    open: openOnEtcd,
    revoke: () => connectEtcd(access)('kv/deleterange', keyRange(keys.leader)),
  },
];

describe.each(kinds)('the log in $kind', { timeout: 60_000 }, ({ open, revoke }) => {
  test('has one leader, whose entries the others read in order until they are trimmed', async () => {
    const [a, b] = [await open('a'), await open('b')];
    expect(await b.look()).toEqual({ identity: null, head: 0, leader: null, members: new Map() });
    expect([await a.campaign('one', 0), await b.campaign('one', 0)]).toEqual([true, false]);
    expect([a.holdsLease(), b.holdsLease(), b.append(entry(1))]).toEqual([true, false, false]);
    for (let number = 1; number <= 11; number += 1) expect(a.append(entry(number))).toBe(true);
    expect([a.append(entry(11)), a.append(entry(13))]).toEqual([false, false]);
    expect(await b.look()).toMatchObject({ identity: 'one', head: 11, leader: 'a' });
    expect(await b.readAfter(8)).toEqual([9, 10, 11].map(entry));
    await a.trim(10);
    expect(await b.readAfter(0)).toEqual([entry(11)]);
  });

  test('is taken over only with all its entries, and then refuses the old leader', async () => {
    const [a, b] = [await open('a'), await open('b')];
    expect(await a.campaign('one', 7)).toBe(false);
    await a.campaign('one', 0);
    a.append(entry(1));
    await revoke();
    expect(a.append(entry(2))).toBe(false);
    expect([await b.campaign('one', 0), await b.campaign('other', 1)]).toEqual([false, false]);
    expect(await b.campaign('one', 1)).toBe(true);
    expect([a.append(entry(2)), b.append(entry(2))]).toEqual([false, true]);
  });

  test('is free at once when its leader leaves, and remembers how far that was', async () => {
    const [a, b] = [await open('a'), await open('b')];
    const progress = { version: '1.0.0', format: 1, applied: 0, problem: null };
    await a.announce(progress);
    await a.campaign('one', 0);
    expect((await b.look()).members.get('a')).toEqual({ ...progress, isOnline: true });
    await a.leave();
    expect((await b.look()).members.get('a')).toEqual({ ...progress, isOnline: false });
    expect([a.holdsLease(), await b.campaign('one', 0)]).toEqual([false, true]);
  });
});

describe('a leader on etcd', { timeout: 60_000 }, () => {
  async function lead(): Promise<ChangeLog> {
    const log = await openOnEtcd('a');
    expect(await log.campaign('one', 0)).toBe(true);
    return log;
  }

  test('keeps its lease while its main thread is busy', async () => {
    const log = await lead();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, leaseMs + 1_000);
    expect(log.append(entry(1))).toBe(true);
  });

  test('learns the result of a write whose first attempt has timed out', async () => {
    const log = await lead();
    expect(log.append(entry(1))).toBe(true);
    child.kill('SIGSTOP');
    spawn('sh', ['-c', `sleep 2.2; kill -CONT ${child.pid}`]);
    expect(log.append(entry(2))).toBe(true);
    expect(await log.readAfter(0)).toEqual([1, 2].map(entry));
  });

  test('gives up a write, and its lease, while etcd does not answer', async () => {
    const log = await lead();
    child.kill('SIGSTOP');
    onTestFinished(() => void child.kill('SIGCONT'));
    expect([log.append(entry(1)), log.holdsLease()]).toEqual([false, false]);
    await expect(log.look()).rejects.toMatchObject({ code: 'no-leader' });
  });
});

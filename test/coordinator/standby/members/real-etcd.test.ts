// Real coordinators with the etcd of three releases of Debian, and with a quota that a test can fill.
import { expect, test } from 'vitest';
import { keyRange, put } from '../../../../coordinator/standby/etcd-keys.ts';
import { etcdOf } from '../../../bench/failover/bare-election.ts';
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { mortar, tokenOf, useHosts } from '../../../support/standby/bundled-group.ts';
import { type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { findEtcd } from '../../../support/standby/etcd-process.ts';

const { startHost } = useHosts();
const add = async (host: GroupHost, by: GroupHost) => mortar(host, 'coordinator', 'join', await tokenOf(by));

test('an etcd that cannot work is named with the range, before a token is granted or used', async () => {
  const [old, usual, newer] = await Promise.all([
    startHost('old', { etcd: await findEtcd('bullseye') }),
    startHost('usual'),
    startHost('newer', { etcd: await findEtcd('trixie') }),
  ]);
  const refusal = 'need etcd 3.4.23 to 3.6, except 3.5.0 to 3.5.5, but old has 3.3.25';
  await expect(mortar(old, 'coordinator', 'token')).rejects.toThrow(refusal);
  await expect(add(old, usual)).rejects.toThrow(refusal);
  await expect(add(usual, newer)).rejects.toThrow('usual has etcd 3.4, but the leader has 3.5');
  for (const host of [old, usual, newer]) {
    expect(await mortar(host, 'coordinator', 'list')).toContain('single coordinator');
    await host.powerOff();
  }
});

test('a full etcd is named while Mortar cannot shrink it, and then the group recovers with every change', async () => {
  const etcdEnvironment = { ETCD_QUOTA_BACKEND_BYTES: String(4 * 1024 ** 2) };
  const [a, b] = await Promise.all([
    startHost('a', { etcdEnvironment }),
    startHost('b', { etcdEnvironment, etcd: await findEtcd('trixie') }),
  ]);
  await add(b, a);
  const leader = await leaderOf([a, b]);
  await leader.until('a change', () => mortar(leader, 'token', 'create', 'before'));

  const call = await etcdOf(a);
  let count = 0;
  await a.until('the quota', () =>
    call('kv/txn', { success: [put(`other/${count++}`, 'x'.repeat(900_000))] }).then(
      () => false,
      ({ cause }) => cause.message.includes('space exceeded'),
    ),
  );
  // Keys that are not Mortar's, beyond the quota even after a defragmentation.
  await a.until('the alarm in the findings', async () => {
    await call('kv/txn', { success: [put(`other/${count++}`, 'x'.repeat(300_000))] }).catch(() => null);
    return JSON.stringify(await a.get('/v1/findings')).includes('NOSPACE');
  });
  expect(await mortar(a, 'coordinator', 'list')).not.toContain('offline');

  await call('kv/deleterange', keyRange('other/'), 60_000);
  await b.until('a change', () => mortar(b, 'token', 'create', 'after'));
  expect((await b.get('/v1/tokens')).items.map(({ name }: Answer) => name)).toEqual(['after', 'before']);
});

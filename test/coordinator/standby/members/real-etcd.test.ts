// Real coordinators with the etcd of three releases of Debian, and with a quota that a test can fill.
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RangeAnswer } from '../../../../coordinator/standby/etcd-client.ts';
import { entryKey, keyRange, keys, put, valuesIn } from '../../../../coordinator/standby/etcd-keys.ts';
import { encodeEntry } from '../../../../coordinator/standby/log-entries.ts';
import { etcdOf } from '../../../bench/failover/bare-election.ts';
import type { Answer } from '../../../support/runtime/coordinator-process.ts';
import { mortar, tokenOf, useHosts } from '../../../support/standby/bundled-group.ts';
import { type GroupHost, leaderOf } from '../../../support/standby/coordinator-group.ts';
import { findEtcd } from '../../../support/standby/etcd-process.ts';

const { directory, startHost } = useHosts();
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

test('3.6 is not started on the data of an older etcd, even in a group of Mortar 0.3.0, which then continues', async () => {
  const etcd = join(directory, 'upgraded-etcd');
  const real = await findEtcd('trixie');
  const install = (line: string) =>
    writeFileSync(etcd, `#!/bin/sh\n${line}\nexec ${real} "$@"`, { mode: 0o755 });
  install('');
  const [e, f] = await Promise.all([startHost('e', { etcd: real }), startHost('f', { etcd })]);
  await add(f, e);
  await e.until('a change', () => mortar(e, 'token', 'create', 'before'));

  rmSync(join(f.stateDirectory, 'group/etcd.version'));
  install('[ "$1" != --version ] || exec echo etcd Version: 3.6.4');
  await expect(add(await startHost('g', { etcd }), e)).rejects.toThrow(
    'g has etcd 3.6, but the leader has 3.5',
  );
  f.process().kill('SIGKILL');
  const log = () => readFileSync(join(directory, 'f/etcd.log'), 'utf8');
  await e.until('the refusal', async () => /3\.6\.4 is not started.*Install 3\.5\.\d+ again/.test(log()));

  install('');
  f.process().kill('SIGKILL');
  await e.until('a change', () => mortar(e, 'token', 'create', 'after'));
  expect((await e.get('/v1/tokens')).items.map(({ name }: Answer) => name)).toEqual(['after', 'before']);
  await Promise.all([e.powerOff(), f.powerOff()]);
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
  await Promise.all([a.powerOff(), b.powerOff()]);
});

test('a log that has filled etcd before a majority applied it is trimmed under the alarm', async () => {
  const etcdEnvironment = { ETCD_QUOTA_BACKEND_BYTES: String(4 * 1024 ** 2) };
  const [c, d] = await Promise.all([
    startHost('c', { etcdEnvironment }),
    startHost('d', { etcdEnvironment }),
  ]);
  await add(d, c);
  await c.until('a change', () => mortar(c, 'token', 'create', 'before'));
  const call = await etcdOf(c);
  for (const host of [c, d]) host.process().kill('SIGSTOP');
  await c.until(
    'the end of the lease',
    async () => !(await call<RangeAnswer>('kv/range', keyRange(keys.leader))).kvs,
  );
  // As a leader whose standbys are stopped would.
  await c.until('the quota', async () => {
    const next = 1 + Number(valuesIn(await call('kv/range', keyRange(keys.head))).get(keys.head));
    const entry = encodeEntry({
      kind: 'set',
      name: 'filler',
      value: randomBytes(400_000).toString('base64'),
    });
    return call('kv/txn', { success: [put(entryKey(next), entry), put(keys.head, String(next))] }).then(
      () => false,
      ({ cause }) => cause.message.includes('space exceeded'),
    );
  });
  for (const host of [c, d]) host.process().kill('SIGKILL');

  await d.until('a change', () => mortar(d, 'token', 'create', 'after'));
  expect((await d.get('/v1/tokens')).items.map(({ name }: Answer) => name)).toEqual(['after', 'before']);
});

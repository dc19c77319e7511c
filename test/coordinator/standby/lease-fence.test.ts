// A coordinator that has lost the lead appends nothing, even while its own clock says that the lease is valid. change-log.test.ts has the
// real etcd.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import {
  connectEtcd,
  type RangeAnswer,
  type TransactionAnswer,
} from '../../../coordinator/standby/etcd-client.ts';
import { entryKey, keys, put, valuesIn } from '../../../coordinator/standby/etcd-keys.ts';
import { issueCertificate, makeAuthority } from '../../../coordinator/standby/group-certificates.ts';
import { startLease } from '../../../coordinator/standby/lease.ts';
import { monotonicMs } from '../../../coordinator/standby/lease-cells.ts';

type Call = [method: string, body: object];

const authority = await makeAuthority();
const own = await issueCertificate(authority, { name: 'one', host: '127.0.0.1' } as never);
const tls = { ca: authority.certificatePem, cert: own.certificatePem, key: own.keyPem };

const write = (...success: object[]): Call => ['kv/txn', { success }];
const expiry: Call = ['kv/deleterange', { key: btoa(keys.leader) }];
const takeover = (name: string): Call[] => [expiry, write(put(keys.leader, name))];

/** The coordinator `one` leads an empty log. */
async function lead() {
  const etcd = new Worker(new URL('../../support/standby/etcd-stand-in.ts', import.meta.url), {
    workerData: tls,
    execArgv: [],
  });
  onTestFinished(async () => void (await etcd.terminate()));
  const [{ port }] = await once(etcd, 'message');
  const access = { url: `https://127.0.0.1:${port}`, ...tls };
  const ask = connectEtcd(access);
  const call = <Answer>(...[method, body]: Call) => ask<Answer>(method, body, 60_000);
  const { header } = await call<TransactionAnswer>(...write(put(keys.leader, 'one'), put(keys.head, '0')));
  const lease = await startLease(access);
  onTestFinished(() => lease.stop());
  // As with a clock that has stood still.
  lease.hold({ id: '1', fence: header.revision }, monotonicMs() + 3_600_000);
  return {
    call,
    append: (number: number, text: string) => lease.append({ number, bytes: Buffer.from(text) }),
    async log(): Promise<(string | undefined)[]> {
      const values = valuesIn(await call<RangeAnswer>('kv/range', {}));
      return [keys.head, entryKey(1), entryKey(2)].map((key) => values.get(key)?.toString());
    },
  };
}

test('the leader appends only the entry after the newest', async () => {
  const { append, log } = await lead();
  expect([append(2, 'early'), append(1, 'first'), append(1, 'again'), append(2, 'second')]).toEqual([
    false,
    true,
    false,
    true,
  ]);
  expect(await log()).toEqual(['2', 'first', 'second']);
});

test.each([
  ['its lease has ended', [expiry]],
  ['another coordinator has taken over', takeover('two')],
  ['a new process with its name has taken over', takeover('one')],
])('nothing is appended after %s', async (_, calls) => {
  const { call, append, log } = await lead();
  for (const each of calls) await call(...each);
  expect(append(1, 'stale')).toBe(false);
  expect(await log()).toEqual(['0', undefined, undefined]);
});

test('an entry whose answer was lost counts as appended', async () => {
  const { call, append, log } = await lead();
  await call('test/lose-answer', { calls: [] });
  expect(append(1, 'first')).toBe(true);
  expect(await log()).toEqual(['1', 'first', undefined]);
});

test('a repeated attempt does not overwrite the entry of the next leader', async () => {
  const { call, append, log } = await lead();
  const calls = [...takeover('two'), write(put(entryKey(1), 'theirs'), put(keys.head, '1'))];
  await call('test/lose-answer', { calls });
  expect(append(1, 'stale')).toBe(false);
  expect(await log()).toEqual(['1', 'theirs', undefined]);
});

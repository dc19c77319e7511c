// The coordinator's certificate over the loss of its files, and of its whole machine.
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { keptCertificate } from '../../../coordinator/trust/kept-certificate.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';

test('with its database a coordinator is the same to its servers on another machine; without it, it is another', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-kept-'));
  const newStore = () => openStore({ directory: ':memory:', log: recordLog().log });
  const store = newStore();
  const first = await keptCertificate(store, join(directory, 'one'), ['10.0.0.10']);
  expect(await keptCertificate(store, join(directory, 'one'), [])).toEqual(first);
  const moved = await keptCertificate(store, join(directory, 'two'), []);
  expect(moved.fingerprint).toBe(first.fingerprint);
  expect((await stat(moved.keyPath)).mode & 0o777).toBe(0o600);
  const other = await keptCertificate(newStore(), join(directory, 'three'), []);
  expect(other.fingerprint).not.toBe(first.fingerprint);
  await rm(directory, { recursive: true });
});

// Which key an order is checked with, while the coordinator takes one new key after the other.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { verifyOrder } from '../../../../agent/privileged/orders/admit.ts';
import { createKeyring } from '../../../../agent/privileged/orders/keyring.ts';
import {
  generateSigningKeys,
  nextSigningKeys,
  signAsCoordinator,
} from '../../../../shared/protocol/signing.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { makeOrder } from './make-order.ts';

const first = generateSigningKeys();
const second = nextSigningKeys(first);
const third = nextSigningKeys(second);
const order = makeOrder();

let directory: string;
let pinnedPath: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-keyring-'));
  pinnedPath = join(directory, 'coordinator.pub');
  await writeFile(pinnedPath, first.publicPem);
});
afterEach(() => rm(directory, { recursive: true }));

/** Whether each order is admitted, by a new process for each. */
async function admitted(...keys: (typeof first)[]): Promise<boolean[]> {
  const answers: boolean[] = [];
  for (const key of keys) {
    const signed = signAsCoordinator(order, key);
    const publicPem = await createKeyring(systemFilesystem, pinnedPath, directory)(signed);
    answers.push(verifyOrder(signed, publicPem, order.server).ok);
  }
  return answers;
}

test('the next key is good from its first order on, and the one before it is not any more', async () => {
  expect(await admitted(first, second, first, second, third, second)).toEqual([
    true,
    true,
    false,
    true,
    true,
    false,
  ]);
});

test('a server that was away finds its way over several keys', async () => {
  expect(await admitted(third)).toEqual([true]);
});

test('a key that no earlier key has signed is rejected', async () => {
  const stranger = generateSigningKeys();
  const forged = { ...stranger, successions: nextSigningKeys(stranger).successions ?? [] };
  const borrowed = { ...stranger, successions: second.successions ?? [] };
  expect(await admitted(stranger, forged, borrowed, first)).toEqual([false, false, false, true]);
});

test('a server that joins again trusts the key that it gets then, and no other', async () => {
  await admitted(second);
  const other = generateSigningKeys();
  await writeFile(pinnedPath, other.publicPem);
  expect(await admitted(second, other)).toEqual([false, true]);
});

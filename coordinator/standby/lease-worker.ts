// The worker thread of lease.ts: it renews the lease, and appends entries while the main thread waits.
import { setTimeout } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import type { LogEntry } from './change-log.ts';
import { connectEtcd, renewLease, type TransactionAnswer } from './etcd-client.ts';
import { entryKey, hasValue, keyRange, keys, put, wasCreatedAt } from './etcd-keys.ts';
import {
  createLeaseCells,
  type HeldLease,
  type LeaseRequest,
  monotonicMs,
  trustedMs,
} from './lease-cells.ts';

/** Renewals overlap, so one that is lost in an election of etcd does not delay the next. */
const renewEveryMs = 500;
const retryMs = 100;
/** Of the newest 6,000 writes, which then take at most 375 MiB. */
const meanWriteBytes = 64 * 1024;

const call = connectEtcd(workerData.access);
const cells = createLeaseCells(workerData.memory);
let held: HeldLease | null = null;
let padded: Promise<unknown> = Promise.resolve();

parentPort?.on('message', async (request: LeaseRequest) => {
  if (request.kind === 'append') {
    await padded;
    cells.answer(held !== null && (await append(held, request.entry, request.endsAt)));
    padded = pad(request.entry);
  } else {
    held = request.lease;
    setInterval(renew, renewEveryMs, held);
  }
});
parentPort?.postMessage('ready');

async function renew({ id }: HeldLease): Promise<void> {
  if (!cells.hasShownLife()) return;
  const askedAt = monotonicMs();
  const exists = await renewLease(call, id, trustedMs).catch(() => null);
  if (exists === true) cells.renewedAt(askedAt);
  if (exists === false) cells.end();
}

/**
 * etcd keeps its newest writes in memory by their number, whatever their size, and has no flag for it before 3.6. Empty writes after a large
 * entry push older ones out. Unlike an entry in pieces, they need no new format.
 */
function pad({ bytes }: LogEntry): Promise<unknown> {
  const length = Math.floor(bytes.length / meanWriteBytes);
  return Promise.allSettled(Array.from({ length }, () => call('kv/deleterange', keyRange(keys.scratch))));
}

async function append({ fence }: HeldLease, { number, bytes }: LogEntry, endsAt: number): Promise<boolean> {
  const ifHeadIs = async (head: number, success: object[]): Promise<boolean> => {
    const compare = [wasCreatedAt(keys.leader, fence), hasValue(keys.head, String(head))];
    return (await call<TransactionAnswer>('kv/txn', { compare, success })).succeeded === true;
  };
  const writes = [put(entryKey(number), bytes), put(keys.head, String(number))];
  for (let isRepeated = false; cells.isValid() && monotonicMs() < endsAt; isRepeated = true) {
    try {
      // An attempt without an answer may have succeeded. Within the same lease, no other coordinator can have moved the head.
      return (await ifHeadIs(number - 1, writes)) || (isRepeated && (await ifHeadIs(number, writes)));
    } catch {
      await setTimeout(retryMs);
    }
  }
  return false;
}

// The leader's lease, as the main thread sees it. A worker thread renews it and appends the entries, so a long activation does not cost the
// lease, and the store can stay synchronous: the main thread waits for etcd as it waits for its disk.
import { once } from 'node:events';
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { ChangeLog } from './change-log.ts';
import type { EtcdAccess } from './etcd-client.ts';
import { createLeaseCells, type HeldLease, type LeaseRequest, monotonicMs } from './lease-cells.ts';

export interface Lease extends Pick<ChangeLog, 'holdsLease' | 'append'> {
  /** Keeps a lease that was requested at `askedAt`, by `monotonicMs`. */
  hold(lease: HeldLease, askedAt: number): void;
  stop(): Promise<void>;
}

/** etcd can renew a lease while it refuses all writes, for example on a full disk. */
const appendLimitMs = 10_000;

export async function startLease(access: EtcdAccess): Promise<Lease> {
  const cells = createLeaseCells();
  // The worker is beside this file, both in the source tree and in a bundle.
  const file = new URL(`lease-worker${extname(import.meta.url)}`, import.meta.url);
  const worker = new Worker(file, { workerData: { access, memory: cells.memory }, execArgv: [] });
  await once(worker, 'message');
  const request = (message: LeaseRequest): void => worker.postMessage(message);
  return {
    hold(lease, askedAt) {
      cells.showLife();
      cells.renewedAt(askedAt);
      request({ kind: 'hold', lease });
    },
    holdsLease() {
      cells.showLife();
      return cells.isValid();
    },
    append(entry) {
      const endsAt = monotonicMs() + appendLimitMs;
      return cells.awaitAnswer(() => request({ kind: 'append', entry, endsAt }), appendLimitMs);
    },
    async stop() {
      await worker.terminate();
      cells.end();
    },
  };
}

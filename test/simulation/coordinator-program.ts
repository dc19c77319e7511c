// Runs the real coordinator in the simulated world, with a database that survives its process.
import { createCoordinator } from '../../coordinator/coordinator.ts';
import { noPlan } from '../../coordinator/core/cluster/chore.ts';
import type { DiskSetup } from '../../coordinator/disks/create-disks.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { Leadership } from '../../coordinator/loop/leadership.ts';
import type { Authority } from '../../coordinator/loop/membership.ts';
import type { Store } from '../../coordinator/store/open-store.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import { decodeMessage } from '../../shared/protocol/messages.ts';
import { everyServer } from '../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { gateBus } from './gated-bus.ts';
import type { SavedChange, StoreWatcher } from './gated-store.ts';
import type { History } from './history.ts';
import type { KeptDatabase } from './kept-database.ts';
import { Killed, type Machine, type SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';
import type { Scheduler } from './scheduler.ts';
import type { BusClient, SimulatedBus } from './simulated-bus.ts';
import type { Supervisor } from './supervisor.ts';

export interface RunningCoordinator {
  readonly process: SimulatedProcess;
  readonly coordination: Coordination;
}

/** A single coordinator, or a group. */
export interface Coordinators {
  readonly members: readonly { readonly machine: Machine; readonly supervisor: Supervisor }[];
  stores(): Store[];
  leader(): { readonly supervisor: Supervisor };
  /** The one that takes requests now. */
  api(): RunningCoordinator | null;
}

export interface CoordinatorsEdges extends Omit<ProgramEdges, 'store' | 'client' | 'leadership' | 'log'> {
  database: KeptDatabase;
  bus: SimulatedBus;
  scheduler: Scheduler;
  random: Random;
  log: (process: string) => Log;
}

interface ProgramEdges {
  store: Store;
  client: BusClient;
  leadership?: Leadership;
  log: Log;
  history: History;
  authority: Authority;
  disks: DiskSetup | undefined;
  /** Whether writes to the coordinator's disk currently fail. */
  isDiskFailing: () => boolean;
}

/** Runs a coordinator in `process` and returns the object behind its API. Throws what its start throws. */
export function runCoordinator(process: SimulatedProcess, edges: ProgramEdges): Coordination {
  const { history, log, client, store, leadership } = edges;
  const bus = gateBus(recordChores(client, history), process, (subject) => subject.includes('.order.'));
  listen(client, process.name, history);
  const coordinator = createCoordinator({
    bus,
    clock: process.clock,
    dropped: createDroppedMessages(log, process.clock.now),
    log,
    store,
    leadership,
    authority: edges.authority,
    disks: edges.disks,
    onFailure(error) {
      if (!process.isAlive() || error instanceof Killed) return;
      if (!edges.isDiskFailing()) history.tell({ kind: 'bug', process: process.name, error });
      process.kill('after a failed activation');
    },
    onActivated() {},
  });
  // Never released, because a killed process releases nothing.
  void coordinator.start(new ReleaseStack());
  return coordinator.coordination;
}

/** Records each write that has reached `database`. */
export function recordWrites(database: KeptDatabase, history: History): StoreWatcher {
  return {
    epochTaken(epoch) {
      database.noteEpoch(epoch);
      history.tell({ kind: 'epoch', epoch });
    },
    saved(parts) {
      const change: SavedChange = { plans: [], orders: [], policies: [], journal: [], ...parts };
      database.noteSaved(change);
      history.tell({ kind: 'saved', change });
    },
    settled: (outcome) => history.tell({ kind: 'settled', outcome }),
  };
}

/** Records each order without a plan when it is first sent. */
function recordChores(client: BusClient, history: History): BusClient {
  const sent = new Set<string>();
  return {
    ...client,
    publish(subject, data) {
      const decoded = subject.includes('.order.') ? decodeMessage('order', data) : null;
      if (decoded?.ok) {
        const order: Order = JSON.parse(decoded.body.payload);
        if (order.plan === noPlan && !order.isWithdrawn && !sent.has(order.id))
          history.tell({ kind: 'chore', order });
        sent.add(order.id);
      }
      client.publish(subject, data);
    },
  };
}

/** Records each received message in the history before the coordinator processes it. */
function listen(client: BusClient, process: string, history: History): void {
  for (const what of ['beat', 'report', 'view'] as const) {
    client.subscribe(everyServer[what], ({ subject }) => {
      const server = subject.slice(subject.lastIndexOf('.') + 1);
      history.tell({ kind: 'heard', process, what, server });
    });
  }
}

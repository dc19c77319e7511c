// Runs the real coordinator in the simulated world, with a database that survives its process.
import { createCoordinator } from '../../coordinator/coordinator.ts';
import { noPlan } from '../../coordinator/core/cluster/chore.ts';
import type { DiskSetup } from '../../coordinator/disks/create-disks.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { Authority } from '../../coordinator/loop/membership.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import { decodeMessage } from '../../shared/protocol/messages.ts';
import { everyServer } from '../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { gateBus } from './gated-bus.ts';
import { gateStore } from './gated-store.ts';
import type { History } from './history.ts';
import type { KeptDatabase } from './kept-database.ts';
import { Killed, type SimulatedProcess } from './process.ts';
import type { BusClient } from './simulated-bus.ts';

export interface CoordinatorEdges {
  database: KeptDatabase;
  log: Log;
  history: History;
  connect: (process: SimulatedProcess) => BusClient;
  authority: Authority;
  disks: DiskSetup | undefined;
  /** Whether writes to the coordinator's disk currently fail. */
  isDiskFailing: () => boolean;
}

/** Runs a coordinator in `process` and returns the object behind its API. Throws what its start throws. */
export function runCoordinator(process: SimulatedProcess, edges: CoordinatorEdges): Coordination {
  const { history, log } = edges;
  const client = edges.connect(process);
  const bus = gateBus(recordChores(client, history), process, (subject) => subject.includes('.order.'));
  listen(client, history);
  const store = gateStore(edges.database.store(), process, edges.isDiskFailing, {
    epochTaken(epoch) {
      edges.database.noteEpoch(epoch);
      history.tell({ kind: 'epoch', epoch });
    },
    saved(change) {
      edges.database.noteSaved(change);
      history.tell({ kind: 'saved', change });
    },
    settled: (outcome) => history.tell({ kind: 'settled', outcome }),
  });
  const coordinator = createCoordinator({
    bus,
    clock: process.clock,
    dropped: createDroppedMessages(log, process.clock.now),
    log,
    store,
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
function listen(client: BusClient, history: History): void {
  for (const what of ['beat', 'report', 'view'] as const) {
    client.subscribe(everyServer[what], ({ subject }) => {
      const server = subject.slice(subject.lastIndexOf('.') + 1);
      history.tell({ kind: 'heard', what, server });
    });
  }
}

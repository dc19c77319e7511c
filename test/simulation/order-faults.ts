// Hits the first order of each targeted kind of step with a short fault, after the order is saved and before its outcome arrives. This does
// not depend on the storm, whose faults mostly keep Mortar from sending orders at all.
import { present } from '../../shared/lib/assert.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import { decodeMessage } from '../../shared/protocol/messages.ts';
import type { BusMessage } from '../../shared/runtime/bus.ts';
import { cutPower } from './disk-faults.ts';
import type { FaultEdges } from './fault.ts';
import type { FaultKind } from './fault-kinds.ts';
import type { Happening } from './history.ts';
import type { Supervisor } from './supervisor.ts';

export interface OrderFaults {
  watch(happening: Happening): void;
  /** Receives each message before it is delivered. */
  watchMessage(message: BusMessage): void;
}

/** Starts a fault for an order to `server`, and returns its end. */
type Hit = (edges: FaultEdges, server: string) => () => void;

/** A plan must complete despite these. */
const ofMortar: { readonly [K in FaultKind]?: Hit } = {
  'kill-coordinator': ({ cluster }) => kill(cluster.coordinator),
  'kill-agent': ({ cluster }, server) => kill(present(cluster.agents.get(server), server)),
  'kill-privileged': ({ cluster }, server) => kill(present(cluster.privileged.get(server), server)),
  'cut-from-bus'({ cluster }, server) {
    cluster.bus.setReachable(server, false);
    return () => cluster.bus.setReachable(server, true);
  },
  'fail-coordinator-disk'({ cluster }) {
    cluster.isDiskFailing = true;
    return () => {
      cluster.isDiskFailing = false;
    };
  },
};

/** These can fail a plan, so they only occur in scenarios that list them. */
const ofServers: { readonly [K in FaultKind]?: Hit } = {
  'power-cut': cutPower,
  'kill-glusterd'({ world }, server) {
    world.troubles.stopGlusterd(server);
    return () => world.troubles.startGlusterd(server);
  },
};

/** If the chosen moment does not occur, the order is hit while its outcome is on the bus. */
const moments = ['saved', 'begun', 'command', 'command-ended'] as const;

export function createOrderFaults(edges: FaultEdges): OrderFaults {
  const { scenario, scheduler, history, random } = edges;
  const listed = Object.entries(ofServers).filter(([kind]) => scenario.faults.some((each) => each === kind));
  const hits = [...Object.entries(ofMortar), ...listed];
  const targets = new Set(scenario.targets);
  const aimed = new Map<string, { readonly order: Order; readonly moment: Happening['kind'] }>();

  function hit(order: Order): void {
    aimed.delete(order.id);
    const [kind, begin] = random.pick(hits);
    scheduler.after(0, () => {
      const text = `${kind} hits ${order.id} for ${order.server}`;
      history.tell({ kind: 'fault', text, hits: order });
      const end = begin(edges, order.server);
      scheduler.after(random.between(500, 5_000), () => {
        history.tell({ kind: 'note', text: `over: ${text}` });
        end();
      });
    });
  }

  return {
    watch(happening) {
      for (const order of ordersIn(happening)) {
        if (targets.delete(order.step.kind)) aimed.set(order.id, { order, moment: random.pick(moments) });
        if (aimed.get(order.id)?.moment === happening.kind) hit(order);
      }
    },
    watchMessage({ subject, data }) {
      const decoded = subject.includes('.outcome.') ? decodeMessage('outcome', data) : null;
      const found = decoded?.ok ? aimed.get(decoded.body.orderId) : undefined;
      if (found !== undefined) hit(found.order);
    },
  };
}

function ordersIn(happening: Happening): readonly Order[] {
  if (happening.kind === 'saved') return happening.change.orders;
  return 'order' in happening && happening.order !== null ? [happening.order] : [];
}

/** The supervisor starts the program again, so there is nothing to end. */
function kill(program: Supervisor): () => void {
  program.kill('by a fault');
  return () => {};
}

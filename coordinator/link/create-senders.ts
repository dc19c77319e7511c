// Everything that only a leader sends to the servers, and the key that signs it.

import type { Bundle } from '../../shared/model/configuration/bundle.ts';
import type { Dismissal } from '../../shared/model/configuration/retired-server.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Order } from '../../shared/model/plan/order.ts';
import type { HealInquiry } from '../../shared/model/report/heal-entries.ts';
import { encodeMessage, type Message } from '../../shared/protocol/messages.ts';
import {
  generateSigningKeys,
  nextSigningKeys,
  signAsCoordinator,
  signNotice,
} from '../../shared/protocol/signing.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';
import { createBundlePusher } from './push-bundles.ts';
import type { RepeatEdges } from './repeat-messages.ts';
import { createOrderSender } from './send-orders.ts';
import { createRosterSender } from './send-roster.ts';

interface SenderEdges extends RepeatEdges {
  store: Pick<Store, 'signingKeys' | 'replaceSigningKeys'>;
  isLeading: () => boolean;
}

export function createSenders(edges: SenderEdges) {
  const { bus, clock, store } = edges;
  let keys = store.signingKeys(generateSigningKeys);
  const sign = (body: Order | Bundle | Dismissal) => signAsCoordinator(body, keys);
  const { sendRoster, answer, miss } = createRosterSender(edges);

  /** The servers that were sent the notice of the present key while they were online. */
  const told = new Set<ServerName>();

  /** Until a server has this notice or an order, it still accepts the old key, even a stolen one. */
  function sendNotice(server: ServerName): void {
    told.add(server);
    bus.publish(subjects.bundle(server), encodeMessage('bundle', signNotice(keys)));
  }

  function asLeader<Args extends unknown[]>(send: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (edges.isLeading()) send(...args);
    };
  }

  return {
    sign,
    sendOrders: asLeader(createOrderSender({ ...edges, sign })),
    pushBundles: asLeader(createBundlePusher({ ...edges, sign })),
    /** Asks servers to inspect their pending heals. A lost inquiry is not repeated, because the next one replaces it. */
    inquire: asLeader((inquiries: ReadonlyMap<ServerName, HealInquiry>) => {
      for (const [server, inquiry] of inquiries)
        bus.publish(subjects.inquiry(server), encodeMessage('inquiry', inquiry));
    }),
    mesh: { sendRoster: asLeader(sendRoster), answer: asLeader(answer), miss: asLeader(miss) },
    /** `reportAt` is when the last report of the server arrived. */
    answerHail: asLeader((hail: Message<'hail'>, reportAt: number | undefined) => {
      const reportAgeMs = reportAt === undefined ? null : Math.max(0, Math.round(clock.now() - reportAt));
      bus.publish(subjects.hailed(hail.server), encodeMessage('hailed', { ...hail, reportAgeMs }));
    }),
    noteReport: asLeader(({ server }: { server: ServerName }) => {
      if (keys.successions !== undefined && !told.has(server)) sendNotice(server);
    }),
    /** The PEM of the public key. */
    orderKey: (): string => keys.publicPem,
    /** Switches to the next key, writes `entry` to the journal, and tells `servers`. */
    replaceKeys(entry: JournalEntry, servers: Iterable<ServerName>): void {
      const next = nextSigningKeys(keys);
      store.replaceSigningKeys(next, entry);
      keys = next;
      for (const server of servers) sendNotice(server);
      // Offline servers have missed it.
      told.clear();
    },
    reload(): void {
      keys = store.signingKeys(generateSigningKeys);
    },
  };
}

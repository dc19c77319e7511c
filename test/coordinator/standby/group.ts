// Three whole coordinators on a log and a bus in memory, with servers that the test plays.
import { createCoordinator } from '../../../coordinator/coordinator.ts';
import { noPlan } from '../../../coordinator/core/cluster/chore.ts';
import type { Target } from '../../../coordinator/notify/delivery-queue.ts';
import { createReplica } from '../../../coordinator/standby/replica.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { decodeMessage, encodeMessage } from '../../../shared/protocol/messages.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import { subjects } from '../../../shared/protocol/subjects.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import { createDroppedMessages } from '../../../shared/runtime/dropped-messages.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { openAuthority } from '../../support/bus/open-authority.ts';
import { buildState, type ClusterSpec, morning } from '../../support/clusters/cluster-builder.ts';
import { viewOf } from '../../support/reports/view-message.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { createMemoryLog } from '../../support/standby/memory-log.ts';

const names = ['a', 'b', 'c'];
const authority = {
  ...openAuthority,
  coordinators: () => names.map((host) => ({ host, joinPort: 7481, natsPort: 7482 })),
};

/** `a` leads. */
export async function startGroup(cluster: ClusterSpec) {
  const clock = createManualClock(morning);
  const [memory, shared, { log }] = [createMemoryBus(), createMemoryLog(clock), recordLog()];
  const keys = generateSigningKeys();
  const agents = memory.connect();
  const orders: Order[] = [];
  for (const name of buildState(cluster).servers.keys()) {
    agents.subscribe(subjects.order(name), ({ data }) => {
      const decoded = decodeMessage('order', data);
      const order: Order | null = decoded.ok ? JSON.parse(decoded.body.payload) : null;
      if (order !== null && order.plan !== noPlan) orders.push(order);
    });
  }
  const chat = { isDown: false, news: [] as string[] };
  const target: Target = {
    ...{ name: 'chat', address: 'https://chat.example', wanted: { severity: 'warning', events: newsEvents } },
    async deliver({ news }) {
      if (chat.isDown) throw new Error('the chat is down');
      chat.news.push(...news.map(({ event, code, subject }) => `${event} ${code} ${subject}`));
      return null;
    },
  };

  function createHost(name: string) {
    const store = openStore({ directory: ':memory:', log });
    store.signingKeys(() => keys);
    store.sharedLog.begin('the log');
    const faults = { isCutOff: false, losesAnswer: false };
    const exits: string[] = [];
    const copiedFrom = new Set<string>();

    function run() {
      let isAlive = true;
      const bus = memory.connect();
      const kill = (): void => {
        isAlive = false;
        void bus.close();
      };
      const own: Clock = { ...clock, after: (ms, act) => clock.after(ms, () => isAlive && act()) };
      const changeLog = shared.open(name, {
        isCutOff: () => faults.isCutOff || !isAlive,
        losesAnswer: () => faults.losesAnswer,
      });
      const exit = (error: unknown): void => {
        if (isAlive) exits.push(describeError(error));
        kill();
      };
      const leadership = createReplica({
        ...{ name, names: () => names, changeLog, store, clock: own, log },
        onOutdated: (leader) => copiedFrom.add(leader),
        onDeposed(error) {
          exit(error);
          throw error;
        },
      });
      const { coordination, setTargets, setCertificate, start } = createCoordinator({
        ...{ bus, clock: own, log, store, leadership, dropped: createDroppedMessages(log, clock.now) },
        ...{ authority, onActivated() {}, onFailure: exit },
      });
      const stack = new ReleaseStack();
      setTargets([target]);
      void start(stack);
      const stop = () => stack.release();
      return { coordination, leadership, group: leadership.group, bus, setCertificate, kill, stop };
    }

    const host = {
      ...{ store, faults, exits, copiedFrom, ...run() },
      restart: (): void => void Object.assign(host, run()),
    };
    return host;
  }

  const silent = new Set<string>();
  let sequence = 0;
  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 2000) {
      sequence += 3;
      const { servers, views } = buildState(cluster, { now: clock.now() });
      for (const { name, report, beat } of servers.values()) {
        if (silent.has(name) || beat === null) continue;
        agents.publish(subjects.report(name), encodeMessage('report', { ...report, sequence }));
        agents.publish(subjects.beat(name), encodeMessage('beat', { ...beat, sequence: sequence + 1 }));
        agents.publish(subjects.view(name), encodeMessage('view', viewOf(report, views, sequence + 2)));
      }
      await clock.advance(2000);
    }
  }

  const [a, b, c] = [createHost('a'), createHost('b'), createHost('c')];
  await pass(4000);
  return { a, b, c, clock, shared, orders, chat, silent, pass };
}

// A bus that hangs or is gone, under a coordinator with a real one: that is one finding, and no server is blamed for it.
import { expect, onTestFinished, test } from 'vitest';
import { createCoordinator } from '../../coordinator/coordinator.ts';
import { openStore } from '../../coordinator/store/open-store.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { encodeMessage } from '../../shared/protocol/messages.ts';
import { subjects } from '../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import { connectNatsBus } from '../../shared/runtime/nats-bus.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { type NatsServerProcess, natsServerProcess } from '../support/bus/nats-server-process.ts';
import { openAuthority } from '../support/bus/open-authority.ts';
import { sampleBeat, sampleReport } from '../support/reports/sample-report.ts';
import { recordLog } from '../support/runtime/log-recorder.ts';
import { createManualClock } from '../support/runtime/manual-clock.ts';

const aboutSilence = /silent|bus|dead|split/;
const names = ['gluster1', 'gluster2', 'gluster3'] as ServerName[];

const freeze = (nats: NatsServerProcess, signal: NodeJS.Signals) => void process.kill(nats.pid(), signal);

test.each<[string, strike: (nats: NatsServerProcess) => unknown, heal: (nats: NatsServerProcess) => unknown]>(
  [
    ['hangs', (nats) => freeze(nats, 'SIGSTOP'), (nats) => freeze(nats, 'SIGCONT')],
    ['is killed', (nats) => nats.kill(), (nats) => nats.start()],
  ],
)(
  'a nats-server that %s is one finding, and afterwards servers have time to come back',
  async (_, strike, heal) => {
    const nats = await natsServerProcess();
    await nats.start();
    const { log } = recordLog();
    const clock = createManualClock();
    const stack = new ReleaseStack();
    const probe = { everyMs: 200, limitMs: 5_000 };
    const connect = (name: string) => connectNatsBus({ access: { servers: [nats.url] }, name, log, probe });
    const [bus, agents] = [await connect('coordinator'), await connect('agents')];
    const store = openStore({ directory: ':memory:', log });
    const told: string[] = [];
    const coordinator = createCoordinator({
      ...{ bus, clock, log, store, authority: openAuthority, onActivated() {} },
      dropped: createDroppedMessages(log, clock.now),
      onFailure(error) {
        throw error;
      },
    });
    coordinator.setTargets([
      {
        ...{ name: 'chat', address: 'chat', wanted: { events: ['finding'], severity: 'warning' } },
        async deliver({ news }) {
          told.push(...news.map(({ code }) => code).filter((code) => aboutSilence.test(code)));
          return null;
        },
      },
    ]);
    onTestFinished(async () => {
      await stack.release();
      await Promise.all([bus.close(), agents.close()]);
      await nats.kill();
    });
    const until = async (what: () => boolean) => {
      while (!what()) await new Promise((resolve) => setTimeout(resolve, 20));
    };

    let sequence = 0;
    /** Lets `ms` pass, while `servers` beat. */
    async function pass(ms: number, servers: readonly ServerName[]): Promise<void> {
      for (let second = 0; second < ms / 1_000; second += 1) {
        sequence += 1;
        for (const server of servers)
          agents.publish(subjects.beat(server), encodeMessage('beat', sampleBeat(server, { sequence })));
        if (servers.length > 0) await agents.flush();
        await new Promise((resolve) => setTimeout(resolve, 5));
        await clock.advance(1_000);
      }
    }
    async function report(servers: readonly ServerName[]): Promise<void> {
      sequence += 1;
      for (const server of servers)
        agents.publish(subjects.report(server), encodeMessage('report', sampleReport(server, { sequence })));
      await agents.flush();
    }
    const found = () =>
      coordinator.coordination
        .current()
        .findings.filter(({ code }) => aboutSilence.test(code))
        .map(({ code, subject }) => `${code} ${subject}`);

    await until(() => bus.isConnected() && agents.isConnected());
    await coordinator.start(stack);
    await bus.flush();
    await report(names);
    await pass(40_000, names);
    expect(coordinator.coordination.current().cluster.servers.map(({ isFresh }) => isFresh)).toEqual([
      true,
      true,
      true,
    ]);
    expect(found()).toEqual([]);

    await strike(nats);
    await until(() => !bus.isConnected());
    await pass(60_000, []);
    expect(found()).toEqual(['bus-away coordinator']);
    expect(told).toEqual(['bus-away']);

    await heal(nats);
    await until(() => bus.isConnected() && agents.isConnected());
    await pass(20_000, []);
    const back = names.slice(0, 2);
    await report(back);
    await pass(5_000, back);
    expect(found()).toEqual([]);
    await pass(25_000, back);
    expect(found()).toEqual(['server-silent gluster3']);
    // It waits for a more exact cause.
    await pass(15_000, back);
    expect(told).toEqual(['bus-away', 'server-silent']);
  },
);

// The whole agent over a bus in memory, a server in memory and a clock that a test moves.

import { onTestFinished } from 'vitest';
import { createAgent } from '../../agent/agent.ts';
import type { Resolver } from '../../agent/observe/names.ts';
import type { PrivilegedClient } from '../../agent/privileged-client.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import type { Gluster } from '../../shared/model/report/gluster.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import { decodeMessage, type SignedBundle } from '../../shared/protocol/messages.ts';
import type { LookName, LookValue } from '../../shared/protocol/privileged.ts';
import { everyServer } from '../../shared/protocol/subjects.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import { agentConfig, staying } from '../support/agent/agent-config.ts';
import { createFakeServer } from '../support/agent/fake-server.ts';
import { idleLooks } from '../support/agent/idle-looks.ts';
import { createMemoryBus } from '../support/bus/memory-bus.ts';
import { sampleBrick, sampleGluster } from '../support/reports/sample-sections.ts';
import { recordLog } from '../support/runtime/log-recorder.ts';
import { createManualClock } from '../support/runtime/manual-clock.ts';

/** What root would see, as a test changes it. */
interface Root {
  gluster: Gluster;
  bricks: Brick[];
  mounts: LookValue<'mounts'>;
  epoch: number;
  /** Each look waits for it. */
  delay?: Promise<void>;
  isAway: boolean;
}

function run(options: { isBusAway?: boolean } = {}) {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks/b1' });
  server.directory('/bricks/b1', ['vol1']);
  server.process(500, ['/usr/sbin/glusterfsd', '--brick-name', '/bricks/b1/vol1']);
  server.directory('/var/lib/glusterd/vols', ['vol1']);
  server.directory('/var/lib/glusterd/vols/vol1');

  const root: Root = {
    gluster: sampleGluster(),
    bricks: [sampleBrick()],
    mounts: [],
    epoch: 3,
    isAway: false,
  };
  const looks: LookName[] = [];
  const configured: SignedBundle[] = [];
  const privileged: PrivilegedClient = {
    async look<K extends LookName>(name: K) {
      looks.push(name);
      if (root.delay) await root.delay;
      if (root.isAway) throw new MortarError('privileged-unavailable', 'no response');
      const values: { [N in LookName]: LookValue<N> } = { ...idleLooks, ...root };
      return structuredClone(values[name]);
    },
    ticket: () => 'a ticket of this test',
    order: () => Promise.reject(new MortarError('command-timed-out', 'no response')),
    confirm: async () => {},
    inspect: async () => {},
    configure: async (bundle) => void configured.push(bundle),
    close() {},
  };
  const resolver: Resolver = {
    lookup: async () => ['10.77.0.1'],
    localAddresses: () => new Set(['10.77.0.1']),
  };

  const memory = createMemoryBus();
  const [bus, coordinator] = [memory.connect(), memory.connect()];
  if (options.isBusAway) bus.setConnected(false);
  const beats: Beat[] = [];
  const reports: Report[] = [];
  coordinator.subscribe(everyServer.beat, ({ data }) => {
    const decoded = decodeMessage('beat', data);
    if (decoded.ok) beats.push(decoded.body);
  });
  coordinator.subscribe(everyServer.report, ({ data }) => {
    const decoded = decodeMessage('report', data);
    if (decoded.ok) reports.push(decoded.body);
  });

  const clock = createManualClock();
  const { log, records } = recordLog();
  const statuses: string[] = [];
  const works: number[] = [];
  const agent = createAgent({
    dropped: createDroppedMessages(log, () => clock.now()),
    config: agentConfig(['/bricks/b1', '/bricks/b2']),
    clock,
    log,
    bus,
    files: server.files,
    resolver,
    connectTcp: null,
    ...{ privileged, following: staying, overdueRenewal: () => undefined },
    random: () => 0.5,
    run: 'a-random-name',
    setStatus: (status) => statuses.push(status),
    notifyWatchdog: () => works.push(clock.now()),
  });
  onTestFinished(() => agent.stop());
  return {
    agent,
    server,
    root,
    looks,
    configured,
    bus,
    coordinator,
    beats,
    reports,
    clock,
    records,
    statuses,
    works,
  };
}

export async function started(options: { isBusAway?: boolean } = {}) {
  const running = run(options);
  let isReady = false;
  void running.agent.start().then(() => {
    isReady = true;
  });
  await running.clock.advance(500);
  return { ...running, isReady: () => isReady };
}

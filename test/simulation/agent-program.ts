// Runs the real agent of one server in the simulated world, with the world's files, bus and socket.
import { createAgent } from '../../agent/agent.ts';
import type { TcpConnect } from '../../agent/mesh/tcp-probe.ts';
import type { Files } from '../../agent/observe/files.ts';
import type { Resolver } from '../../agent/observe/names.ts';
import { createPrivilegedClient } from '../../agent/privileged-client.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { Bus } from '../../shared/runtime/bus.ts';
import { createDroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { staying } from '../support/agent/agent-config.ts';
import { gateBus } from './gated-bus.ts';
import type { PrivilegedSocket } from './privileged-socket.ts';
import type { SimulatedProcess } from './process.ts';
import type { Random } from './random.ts';

export interface AgentEdges {
  config: AgentConfig;
  log: Log;
  files: Files;
  resolver: Resolver;
  socket: PrivilegedSocket;
  random: Random;
  connectBus: (process: SimulatedProcess) => Bus;
  connectTcp: TcpConnect;
}

export function runAgent(process: SimulatedProcess, edges: AgentEdges): Promise<void> {
  const { config, log, files, resolver, socket, random, connectTcp } = edges;
  const agent = createAgent({
    config,
    log,
    files,
    // A frozen process hears answers when it runs again.
    resolver: { ...resolver, lookup: (name) => process.slowDeed('', () => resolver.lookup(name)) },
    connectTcp: (...target) => process.slowDeed('', () => connectTcp(...target)),
    clock: process.clock,
    dropped: createDroppedMessages(log, process.clock.now),
    bus: gateBus(edges.connectBus(process), process, (subject) => subject.includes('.outcome.')),
    privileged: createPrivilegedClient(config.socket, process.clock, () => socket.connect(process)),
    following: staying,
    overdueRenewal: () => undefined,
    random: () => random.next(),
    run: `${process.name}-${random.between(0, 0xffff_ffff).toString(16).padStart(8, '0')}`.replace(
      /[^\w-]/g,
      '-',
    ),
    setStatus: () => {},
    notifyWatchdog: () => {},
  });
  return agent.start();
}

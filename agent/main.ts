#!/usr/bin/env node
// mortar-agent, the unprivileged process of a server. Creates the real edges and passes them on. Usage: main.ts [--config FILE]; main.ts
// join TOKEN [--config FILE] joins this server to a cluster and exits; main.ts doctor checks the installation.
import { randomUUID } from 'node:crypto';
import { agentConfigPath } from '../shared/protocol/agent-config.ts';
import { askCoordinator, askToLeave } from '../shared/runtime/ask-coordinator.ts';
import { systemClock } from '../shared/runtime/clock.ts';
import { configPathOf } from '../shared/runtime/daemon-arguments.ts';
import { createDroppedMessages } from '../shared/runtime/dropped-messages.ts';
import { runDaemon } from '../shared/runtime/lifecycle.ts';
import { createLogger } from '../shared/runtime/logger.ts';
import { connectNatsBus } from '../shared/runtime/nats-bus.ts';
import { readAgentConfig } from '../shared/runtime/read-agent-config.ts';
import { createReload } from '../shared/runtime/reload.ts';
import { createAgent } from './agent.ts';
import { runDoctor } from './doctor/doctor.ts';
import { createFollowing } from './link/follow-coordinator.ts';
import { followLeader } from './link/follow-leader.ts';
import {
  createAccessFinder,
  type Identity,
  identityPathOf,
  readIdentity,
  writeIdentity,
} from './link/identity.ts';
import { runJoin } from './link/join.ts';
import { leaveIfRetired } from './link/leave.ts';
import { createRenewal } from './link/renew.ts';
import { listenByTcp } from './mesh/hold-ports.ts';
import { connectByTcp } from './mesh/tcp-probe.ts';
import { systemFiles } from './observe/files.ts';
import { systemResolver } from './observe/names.ts';
import { readBoot } from './observe/read-boot.ts';
import { createPrivilegedClient } from './privileged-client.ts';

const name = 'mortar-agent';

const usage = `usage: mortar-agent join TOKEN | doctor [TOKEN] | unfence [BRICK...] | [--config FILE] | --help | --version

join      joins this server to a cluster. 'mortar join-token create' on the coordinator host prints the TOKEN
            --slot DIRECTORY       offers a directory on a mounted filesystem for bricks; can be repeated
            --root-slot DIRECTORY  offers one on the root filesystem, and keeps 10% of that for the system
doctor    checks everything that joining and reporting need
unfence   starts bricks that Mortar keeps down, although clients may then read old data
With - as TOKEN, it is read from standard input. Without a command, the agent runs until it is stopped.
Default FILE: ${agentConfigPath}. For details: man 8 mortar-agent
`;
const [, , command, ...rest] = process.argv;
const asksForHelp = rest.some((word) => word === '-h' || word === '--help');
if (command === 'join' && !asksForHelp) process.exit(await runJoin(rest));
if (command === 'doctor' && !asksForHelp) process.exit(await runDoctor(rest));
if (command === 'unfence' && !asksForHelp)
  process.execve?.(process.execPath, [
    process.execPath,
    `${import.meta.dirname}/privileged.mjs`,
    command,
    ...rest,
  ]);
const configPath = configPathOf({ name, usage, configPath: agentConfigPath });

void runDaemon({
  name,
  log: createLogger({ name, level: 'info' }),
  async start(stack, systemd) {
    const read = () => readAgentConfig(configPath);
    const config = await read();
    const log = createLogger({ name, level: config.logLevel });

    const dropped = createDroppedMessages(log, systemClock.now);
    const onDropped = (subject: string, problem: string) => dropped.drop(subject, problem, 'limit');
    const access = createAccessFinder(config, log);
    const identityPath = identityPathOf(config);
    const identity = {
      read: () => readIdentity(identityPath),
      write: (next: Identity) => writeIdentity(identityPath, next),
    };
    const privileged = createPrivilegedClient(config.socket, systemClock);
    stack.defer('the privileged client', () => privileged.close());
    const renewal = createRenewal({
      clock: systemClock,
      log,
      ask: askCoordinator,
      isConnected: (): boolean => bus.isConnected(),
      onRefused: (door, request) => leaveIfRetired(request, (body) => askToLeave(door, body), privileged),
      ...identity,
    });
    const onRefused = renewal.noteRefusal;
    const bus = await connectNatsBus({ access, name: `${name} ${config.name}`, log, onDropped, onRefused });
    stack.defer('the bus', () => bus.close());
    stack.defer('the renewal', () => renewal.stop());
    renewal.start();
    const addresses = { ...identity, log, natsServers: config.natsServers };
    const link = { server: config.name, bus, clock: systemClock, dropped };
    const leader = followLeader({ ...link, ...addresses, redial: () => bus.redial() });
    stack.defer('the pulse', () => leader.stop());

    const agent = createAgent({
      config,
      log,
      bus,
      dropped,
      privileged,
      following: createFollowing(addresses),
      knowsGroup: leader.knowsGroup,
      overdueRenewal: renewal.overdue,
      clock: systemClock,
      files: systemFiles,
      resolver: systemResolver,
      connectTcp: connectByTcp,
      listenTcp: listenByTcp,
      random: Math.random,
      run: randomUUID(),
      boot: await readBoot(),
      setStatus: systemd.notifyStatus,
      notifyWatchdog: systemd.notifyAlive,
    });
    stack.defer('the agent', () => agent.stop());
    await agent.start();
    return createReload({ configuration: config, read, takeOver: { logLevel: log.setLevel } });
  },
});

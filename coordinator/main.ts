#!/usr/bin/env node
// Entry point of the coordinator process. Usage: main.ts [--config FILE]
import { join } from 'node:path';
import { systemClock } from '../shared/runtime/clock.ts';
import { configPathOf } from '../shared/runtime/daemon-arguments.ts';
import { createDroppedMessages } from '../shared/runtime/dropped-messages.ts';
import { systemFilesystem } from '../shared/runtime/filesystem.ts';
import { endAtOnce, runDaemon } from '../shared/runtime/lifecycle.ts';
import { createLogger } from '../shared/runtime/logger.ts';
import { connectNatsBus } from '../shared/runtime/nats-bus.ts';
import { createReload } from '../shared/runtime/reload.ts';
import { openFirstFormat } from '../shared/runtime/stored-format.ts';
import { readDashboard } from './api/dashboard-files.ts';
import { openApi } from './api/open-api.ts';
import { type CoordinatorConfig, readCoordinatorConfig } from './config.ts';
import { createCoordinator } from './coordinator.ts';
import type { ApiPort } from './core/cluster/coordinator-group.ts';
import { openDisks } from './disks/open-disks.ts';
import { serveJoins } from './link/join-server.ts';
import { listeningHost } from './link/known-place.ts';
import { createMeters } from './link/meters.ts';
import { openBus } from './link/open-bus.ts';
import { createTargets } from './notify/create-targets.ts';
import { openGroup } from './standby/members/open-group.ts';
import { openState } from './standby/members/open-state.ts';
import { readOwnSettings, readRunningConfig } from './standby/settings/adopted-settings.ts';
import { namedCertificate, namesOfHost } from './trust/certificate.ts';

const name = 'mortar-coordinator';
const usage = `usage: mortar-coordinator [--config FILE] | --help | --version

Runs the coordinator until it is stopped. As a service: systemctl start mortar-coordinator
Default FILE: /etc/mortar/coordinator.toml. For its settings: man 5 mortar-coordinator.toml
For the state of the cluster: mortar status
`;
const configPath = configPathOf({ name, usage, configPath: '/etc/mortar/coordinator.toml' });
/** A hanging bus must be detected before the servers behind it count as offline, which takes 10 s. */
const probe = { everyMs: 2_000, limitMs: 6_000 };

await runDaemon({
  name,
  log: createLogger({ name, level: 'info' }),
  async start(stack, systemd) {
    const read = () => readRunningConfig(configPath);
    const written = await readCoordinatorConfig(configPath);
    const log = createLogger({ name, level: written.log_level });
    for (const folder of ['group', 'adopted'])
      await openFirstFormat(systemFilesystem, join(written.state_directory, folder));
    const { store, member } = await openState(written, log, stack);
    // Only now, because a new state brings its settings.
    const config = await read();

    const {
      access: busAccess,
      authority,
      certificate,
      serve,
    } = await openBus(config, { store, log, stack, member });
    const dropped = createDroppedMessages(log, systemClock.now);
    const onDropped = (subject: string, problem: string) => dropped.drop(subject, problem, 'limit');
    const bus = await connectNatsBus({ access: busAccess, name, log, onDropped, probe });
    stack.defer('the bus', () => bus.close());
    const meters = createMeters(bus, dropped);

    let { notify } = config;
    let apiPort: ApiPort | undefined;
    const { leadership, groupRequests, groupQuestions, peerAnswers } = await openGroup({
      ...{ config, authority, member, store, log, stack },
      clock: systemClock,
      running: () => ({ ...config, notify }),
      readOwn: () => readOwnSettings(configPath),
      api: () => apiPort,
      onOtherGroup: () => coordinator.noteOtherGroup(),
      stop: () => process.kill(process.pid, 'SIGTERM'),
      onDeposed(error) {
        log.fatal({ error }, 'this coordinator cannot continue, and returns as a follower');
        // Without a pause: until it has ended, it neither answers nor takes over.
        process.exit(1);
      },
    });
    const firstConclusion = Promise.withResolvers<void>();
    const coordinator = createCoordinator({
      bus: meters.bus,
      clock: systemClock,
      log,
      store,
      dropped,
      authority,
      leadership,
      disks: config.disks && openDisks(config.disks),
      onFailure: endProcess,
      onActivated(tookMs) {
        meters.activated(tookMs);
        firstConclusion.resolve();
        systemd.notifyAlive();
      },
    });
    function setTargets(wanted: CoordinatorConfig['notify']): void {
      notify = wanted;
      coordinator.setTargets(createTargets(notify), notify.page);
    }
    setTargets(config.notify);
    await coordinator.start(stack);

    const { coordination } = coordinator;
    const membership = await serve(coordination.membership, leadership);
    const door = {
      host: listeningHost(config.nats.host, authority.door),
      port: authority.door.port,
      certificate,
    };
    stack.defer(
      'joining',
      await serveJoins({ ...door, groupQuestions, membership, clock: systemClock, log }),
    );

    const apiUrl = await openApi(config.http, {
      // The page is beside this program, both in packages and in the source tree.
      dashboard: await readDashboard(join(import.meta.dirname, 'dashboard/dist')),
      coordination,
      store,
      clock: systemClock,
      log,
      stack,
      exposeProcess: meters.expose,
      ownCertificate: async () => certificate,
      namedCertificate: () => namedCertificate(certificate, namesOfHost(config.http)),
      onCertificate: coordinator.setCertificate,
      groupRequests,
      group:
        member && leadership
          ? { host: door.host ?? '::', member, leadership, peerAnswers, announce: (port) => (apiPort = port) }
          : undefined,
    });
    await firstConclusion.promise;
    systemd.notifyStatus(`answers on ${apiUrl}`);
    return createReload({
      configuration: config,
      read,
      takeOver: { log_level: log.setLevel, notify: setTargets },
    });

    /** Nothing is half-saved: the next process continues from the stored state. */
    function endProcess(error: unknown): never {
      log.fatal({ error }, 'an activation failed');
      endAtOnce({ name, log }, systemd);
    }
  },
});

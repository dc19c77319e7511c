#!/usr/bin/env node
// mortar-privileged, the only process that runs as root. Creates the real edges and passes them on. Usage: main.ts [--config FILE]
import { glusterdStore } from '../../shared/model/report/gluster.ts';
import { agentConfigPath } from '../../shared/protocol/agent-config.ts';
import { systemClock } from '../../shared/runtime/clock.ts';
import { configPathOf } from '../../shared/runtime/daemon-arguments.ts';
import { statfs } from '../../shared/runtime/file-calls.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { runDaemon } from '../../shared/runtime/lifecycle.ts';
import { createLogger } from '../../shared/runtime/logger.ts';
import { createReload } from '../../shared/runtime/reload.ts';
import { runCommand } from '../../shared/runtime/run-command.ts';
import { createTaskRunner } from './brick/run-task.ts';
import { probeMount } from './configuration/mounts/probe-mount.ts';
import { systemDisks } from './disks/disk-edges.ts';
import { readPrivilegedConfig } from './host/config.ts';
import { createSocketOwners } from './host/find-socket-owners.ts';
import { lookAtPorts } from './host/look-at-ports.ts';
import { createProofOfLife, probeThreadPool } from './host/prove-alive.ts';
import { createPortCounter } from './observers/free-brick-ports.ts';
import { createUnixSocket } from './orders/socket/unix-socket.ts';
import { createPrivileged, releaseLimitMs } from './privileged.ts';
import { fencePrograms } from './work/crash/before-start.ts';
import { createGenerations } from './work/crash/generations.ts';

const name = 'mortar-privileged';
const usage = `usage: mortar-privileged [--config FILE] | --help | --version

The part of mortar-agent that runs as root: systemctl start mortar-privileged
Default FILE: ${agentConfigPath}. For details: man 8 mortar-agent
`;
const program = fencePrograms.get(process.argv[2]);
if (program) process.exit(await program(process.argv.slice(3), agentConfigPath));
const configPath = configPathOf({ name, usage, configPath: agentConfigPath });
// Brick directories get mode 0755, and only the owner may write to files created here.
process.umask(0o022);

void runDaemon({
  name,
  log: createLogger({ name, level: 'info' }),
  releaseLimitMs,
  async start(stack, systemd) {
    const read = () => readPrivilegedConfig(configPath);
    const config = await read();
    const log = createLogger({ name, level: config.logLevel });
    const socketOwners = createSocketOwners('/proc');
    const files = {
      filesystem: systemFilesystem,
      procDirectory: '/proc',
      storeDirectory: glusterdStore,
      glusterdVolfile: '/etc/glusterfs/glusterd.vol',
    };
    const withFreePorts = createPortCounter({ ...files, log, stateDirectory: config.stateDirectory });
    const privileged = createPrivileged({
      config,
      log,
      clock: systemClock,
      runCommand,
      runTask: createTaskRunner(runCommand),
      ...files,
      entrance: createUnixSocket({ path: config.socket, group: 'mortar', log }),
      lookAtPorts: () => lookAtPorts('/proc', socketOwners).then(withFreePorts),
      glusterCommand: 'gluster',
      runDirectory: '/run/gluster',
      hostsPath: '/etc/hosts',
      probeMount,
      createGenerations,
      async countInodes(path) {
        const { files, ffree } = await statfs(path);
        // btrfs does not count them.
        return files === 0 ? null : files - ffree;
      },
      disks: systemDisks,
    });
    await privileged.start(stack);
    const proof = createProofOfLife({
      clock: systemClock,
      log,
      probe: probeThreadPool,
      notifyWatchdog: systemd.notifyAlive,
    });
    proof.start();
    stack.defer('the proof of life', () => proof.stop());
    return createReload({ configuration: config, read, takeOver: { logLevel: log.setLevel } });
  },
});

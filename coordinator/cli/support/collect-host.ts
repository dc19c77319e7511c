// This host's part of a support bundle. It needs no running service, touches no mount and takes no lock of GlusterFS, so it also works
// while these hang.
import { existsSync } from 'node:fs';
import { MortarError } from '../../../shared/lib/errors.ts';
import { agentConfigPath } from '../../../shared/protocol/agent-config.ts';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';
import { onOneLine, runCommand } from '../../../shared/runtime/run-command.ts';
import { readCoordinatorConfig } from '../../config.ts';
import { examineMachine } from '../doctor/examine-machine.ts';
import type { Collection } from './collect.ts';

const journal = 'journalctl --output=short-iso --lines=5000';
const units = [
  ...['mortar-coordinator', 'mortar-etcd', 'mortar-nats'],
  ...['mortar-agent', 'mortar-privileged', 'mortar-s3', 'glusterd'],
];

/** Commands by the file for their output. No shell reads them. */
const commands: Readonly<Record<string, string>> = {
  'system.txt': 'cat /etc/os-release /proc/version /proc/uptime /proc/loadavg /proc/meminfo',
  'packages.txt': 'dpkg-query --show mortar-* gluster* nats-server etcd-server nfs-ganesha* python3-swift',
  'units.txt': 'systemctl list-units --all mortar-* gluster* nfs-ganesha* *.mount',
  'mounts.txt': 'cat /proc/self/mountinfo',
  'addresses.txt': 'ip address',
  'kernel.log': `${journal} --dmesg --priority=warning`,
  ...Object.fromEntries(units.map((unit) => [`${unit}.log`, `${journal} --unit=${unit}`])),
};
const serverCommands: Readonly<Record<string, string>> = {
  'gluster-peers.txt': 'gluster --mode=script peer status',
  'gluster-volumes.txt': 'gluster --mode=script volume info',
};

const glusterLogs = '/var/log/glusterfs';
const mostLogs = 24;

/** `config` is the path of the coordinator's configuration. Collects nothing on a host that only has the command. */
export async function collectHost({ add, note }: Collection, config: string): Promise<void> {
  const [hasCoordinator, hasAgent] = [config, agentConfigPath].map((path) => existsSync(path));
  if (!hasCoordinator && !hasAgent)
    return note(
      'host',
      `no coordinator or agent is installed here; for logs, run this on their hosts. Not found: ${config}, ${agentConfigPath}`,
    );
  if (process.getuid?.() !== 0) note('host', 'run this as root to include all logs');
  await Promise.all([
    // The settings and not the files, whose comments may have anything.
    hasCoordinator && add('host/coordinator-config.json', () => readCoordinatorConfig(config)),
    hasAgent && add('host/agent-config.json', () => readAgentConfig(agentConfigPath)),
    add('host/doctor.json', () => examineMachine(config)),
    ...Object.entries({ ...commands, ...(hasAgent && serverCommands) }).map(([name, line]) =>
      add(`host/${name}`, () => outputOf(line.split(' '))),
    ),
    hasAgent && collectGlusterLogs(add),
  ]);
}

/** The ends of the logs that were written last. */
async function collectGlusterLogs(add: Collection['add']): Promise<void> {
  const find = ['find', glusterLogs, '-type', 'f', '-name', '*.log', '-printf', '%T+\t%P\n'];
  const listing = (await add('host/gluster-logs.txt', () => outputOf(find))) ?? '';
  const newest = listing.split('\n').sort().slice(-mostLogs);
  await Promise.all(
    newest
      .flatMap((line) => line.split('\t')[1] ?? [])
      .map((name) =>
        add(`host/glusterfs/${name}`, () => outputOf(['tail', '-n', '2000', `${glusterLogs}/${name}`])),
      ),
  );
}

/** Output counts despite an exit code: dpkg-query fails if any one package is missing. */
async function outputOf([file = '', ...args]: readonly string[]): Promise<string> {
  const limits = { timeoutMs: 30_000, maxOutputBytes: 16 * 1024 ** 2 };
  const { code, stdout, stderr, isTimedOut } = await runCommand({ file, args, ...limits });
  if (isTimedOut) throw new MortarError('command-timed-out', `no response from ${file}`);
  if (code === 0 || stdout !== '') return stdout + stderr;
  throw new MortarError('command-failed', `${file} failed: ${onOneLine(stderr, 300)}`);
}

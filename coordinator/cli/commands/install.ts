// `mortar init` and `mortar server install`: put Mortar on the servers. Both only talk to the coordinator on this host, because its version
// is that of this command.
import type { InstallOptions } from '../install/set-up.ts';
import type { MortarCommand } from '../mortar-command.ts';

const packagesOption = ['--packages <directory>', 'Built packages (default: apt, then /opt/dist)'] as const;

const installHelp = `
Run it on the coordinator host. Without hosts, it takes the members of the pool
that have no agent, and all hosts whose agent has another version. It logs in
with your ssh, as root or as a user who may run sudo without a password:

  mortar server install admin@gluster2 admin@gluster3`;

/** Most commands start no program. */
const load = () => import('../install/set-up.ts');

export function addInstallCommands(program: MortarCommand): void {
  program
    .command('init')
    .description('Start the coordinator here, and join this server')
    .option(...packagesOption)
    .action(async (options: InstallOptions) => (await load()).setUpThisHost(program.terminal, options));

  program
    .command('server')
    .command('install [hosts...]')
    .description('Install, join or upgrade agents over SSH')
    .option('--user <name>', 'User for SSH, unless a host is written as USER@HOST')
    .option(...packagesOption)
    .option('--print', 'Print a line to run on each host, instead of using SSH')
    .addHelpText('after', installHelp)
    .action(async (hosts: string[], options: InstallOptions) =>
      (await load()).setUpHosts(program.terminal, hosts, options),
    );
}

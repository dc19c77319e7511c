// Builds the command line with all its commands.

import { type Command, Option } from 'commander';
import { version } from '../../shared/lib/version.ts';
import { addApplyCommands } from './commands/apply.ts';
import { addAuditCommand } from './commands/audit.ts';
import { addBackupCommand } from './commands/backup.ts';
import { addBricksCommand } from './commands/bricks.ts';
import { addCompletionCommand } from './commands/completion.ts';
import { addConfigCommands } from './commands/config.ts';
import { addContextsCommand } from './commands/contexts.ts';
import { addCoordinatorCommands } from './commands/coordinator.ts';
import { addDescribeCommand } from './commands/describe.ts';
import { addDfCommand } from './commands/df.ts';
import { addDiskCommand } from './commands/disk.ts';
import { addDiskList } from './commands/disks.ts';
import { addDoctorCommand } from './commands/doctor.ts';
import { addFindingCommands } from './commands/findings.ts';
import { addForecastCommand } from './commands/forecast.ts';
import { addFreezeCommands } from './commands/freeze.ts';
import { addHealsCommand } from './commands/heals.ts';
import { addHealthCommand } from './commands/health.ts';
import { addIostatCommand } from './commands/iostat.ts';
import { addJoinTokenCommands } from './commands/join-token.ts';
import { addEventsCommand, addJournalCommand } from './commands/journal.ts';
import { addMaintenanceCommand } from './commands/maintenance.ts';
import { addMeshCommand } from './commands/mesh.ts';
import { addMountsCommand } from './commands/mounts.ts';
import { addMoveCommand } from './commands/move.ts';
import { addNatsConfigCommand } from './commands/nats-config.ts';
import { addNotifyCommands } from './commands/notify.ts';
import { addPlanCommand, addWaitCommand } from './commands/plan.ts';
import { addPlanList } from './commands/plans.ts';
import { addPolicyCommand } from './commands/policy.ts';
import { addRepairCommand } from './commands/repair.ts';
import { addReplaceKeyCommand } from './commands/replace-key.ts';
import { addRestoreCommand } from './commands/restore.ts';
import { addRisksCommand } from './commands/risks.ts';
import { addSavedCommand } from './commands/saved.ts';
import { addScrubCommand } from './commands/scrub.ts';
import { addServerChangeCommands } from './commands/server-changes.ts';
import { addServersCommand } from './commands/servers.ts';
import { addShareCommand } from './commands/share.ts';
import { addShareList } from './commands/shares.ts';
import { addSlotsCommand } from './commands/slots.ts';
import { addSnapshotCommand } from './commands/snapshot.ts';
import { addSnapshotList } from './commands/snapshots.ts';
import { addStatusCommand } from './commands/status.ts';
import { addSupportBundleCommand } from './commands/support-bundle.ts';
import { addTokenCommands } from './commands/token.ts';
import { addTopCommand } from './commands/top.ts';
import { addUsageCommand } from './commands/usage.ts';
import { addVolumeCommand } from './commands/volume.ts';
import { addVolumeChangeCommands } from './commands/volume-changes.ts';
import { addVolumesCommand } from './commands/volumes.ts';
import { addWhatIfCommand } from './commands/what-if.ts';
import { helpLayout, sharedOptions } from './help-layout.ts';
import { MortarCommand } from './mortar-command.ts';
import type { Terminal } from './terminal.ts';

/** Returns the `mortar` command. `parseAsync` runs it. It throws MortarError on failure, and CommanderError where commander would exit. */
export function createProgram(terminal: Terminal): Command {
  const program = new MortarCommand('mortar', terminal)
    .optionsGroup(sharedOptions)
    .version(version, '-V, --version', 'Show the version')
    .addHelpOption(new Option('-h, --help', 'Show help').helpGroup(sharedOptions))
    .description('Manage a GlusterFS cluster with Mortar.')
    .addHelpText('after', '\nExit codes: 0 OK, 1 error, 2 attention required.')
    .showHelpAfterError("Run 'mortar --help' for usage.")
    .configureHelp(helpLayout)
    .configureOutput({ writeOut: terminal.write, writeErr: terminal.complain })
    .exitOverride();
  for (const [heading, adders] of Object.entries(commands)) {
    program.commandsGroup(`${heading}:`);
    for (const add of adders) add(program);
  }
  for (const group of [program, ...program.commands].filter(({ commands }) => commands.length > 0))
    group.helpCommand('help [command]', 'Show help for a command');
  for (const command of program.commands) {
    addOtherNumber(command, program);
    nameOwnHelp(command, program.name());
  }
  return program;
}

/** After an error in a command, its own help is useful, and not that of `mortar`. */
function nameOwnHelp(command: Command, parent: string): void {
  const name = `${parent} ${command.name()}`;
  command.showHelpAfterError(`Run '${name} --help' for usage.`);
  for (const inner of command.commands) nameOwnHelp(inner, name);
}

/** All commands in the order of `mortar --help`. */
const commands: Record<string, readonly ((program: MortarCommand) => void)[]> = {
  'Look at the cluster': [
    addStatusCommand,
    addHealthCommand,
    addFindingCommands,
    addServersCommand,
    addVolumesCommand,
    addDescribeCommand,
    addDfCommand,
    addUsageCommand,
    addTopCommand,
    addIostatCommand,
    addForecastCommand,
    addHealsCommand,
    addScrubCommand,
    addRisksCommand,
    addDiskList,
    addSlotsCommand,
    addBricksCommand,
    addMountsCommand,
    addShareList,
    addSnapshotList,
    addMeshCommand,
    addJournalCommand,
    addEventsCommand,
  ],
  'Change volumes and servers': [
    addPlanList,
    addPlanCommand,
    addWaitCommand,
    addPolicyCommand,
    addRepairCommand,
    addSavedCommand,
    addVolumeCommand,
    addVolumeChangeCommands,
    addServerChangeCommands,
    addDiskCommand,
    addShareCommand,
    addSnapshotCommand,
    addMaintenanceCommand,
    addFreezeCommands,
  ],
  'Declare the cluster': [addApplyCommands, addConfigCommands, addWhatIfCommand],
  'Control access': [addJoinTokenCommands, addTokenCommands, addAuditCommand, addReplaceKeyCommand],
  'Run the coordinator': [
    addDoctorCommand,
    addSupportBundleCommand,
    addNotifyCommands,
    addBackupCommand,
    addRestoreCommand,
    addCoordinatorCommands,
    addMoveCommand,
    addNatsConfigCommand,
  ],
  'Set up the mortar command': [addContextsCommand, addCompletionCommand],
};

/** Commands that show something in detail and not in a list with `--sort`. */
const otherNouns = ['events', 'forecast', 'heals', 'risks', 'config'];

/** Lets users type `server` for `servers` and `tokens` for `token`, unless that is another command. */
function addOtherNumber(command: Command, program: Command): void {
  const name = command.name();
  const isList = command.commands.length > 0 || command.options.some(({ long }) => long === '--sort');
  const other = name.endsWith('s') ? name.slice(0, -1) : `${name}s`;
  if ((isList || otherNouns.includes(name)) && !program.commands.some((one) => one.name() === other))
    command.alias(other);
}

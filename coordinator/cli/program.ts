// Builds the command line with all its commands.

import { type Command, Option } from 'commander';
import { present } from '../../shared/lib/assert.ts';
import { version } from '../../shared/lib/version.ts';
import { commandNouns, type Verb } from '../../shared/model/command-nouns.ts';
import { commandAt } from './command-at.ts';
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
import { addInstallCommands } from './commands/install.ts';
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
import { renderOverview } from './overview.ts';
import type { Terminal } from './terminal.ts';

/**
 * Returns the `mortar` command. `parseAsync` runs it. It throws MortarError on failure, and CommanderError where commander would exit.
 * If `first`, the first word that was typed, is a command without verbs, later commands and the nouns are left out to save time.
 */
export function createProgram(terminal: Terminal, first = ''): Command {
  const program = new MortarCommand('mortar', terminal)
    .optionsGroup(sharedOptions)
    .version(version, '-V, --version', 'Show the version')
    .addHelpOption(new Option('-h, --help', 'Show help').helpGroup(sharedOptions))
    .description('Manage a GlusterFS cluster with Mortar.')
    .showHelpAfterError("Run 'mortar --help' for usage.")
    .configureHelp(helpLayout)
    .configureOutput({ writeOut: terminal.write, writeErr: terminal.complain })
    .exitOverride();
  const adders = new Map<string, AddCommands>();
  const isNoun = Object.hasOwn(commandNouns, first.replace(/s$/, ''));
  const isEnough = () => !isNoun && adders.has(first);
  for (const add of commands) {
    if (isEnough()) break;
    const before = program.commands.length;
    add(program);
    for (const command of program.commands.slice(before)) adders.set(command.name(), add);
  }
  if (!isEnough()) addNouns(program, adders);
  for (const group of [program, ...program.commands].filter(({ commands }) => commands.length > 0))
    group.helpCommand('help [command]', 'Show help for a command');
  for (const command of program.commands) {
    addOtherNumber(command, program);
    nameOwnHelp(command, program.name());
  }
  // Last, because new commands inherit it.
  return program.configureHelp({ ...helpLayout, formatHelp: renderOverview });
}

/** After an error in a command, its own help is useful, and not that of `mortar`. */
function nameOwnHelp(command: Command, parent: string): void {
  const name = `${parent} ${command.name()}`;
  command.showHelpAfterError(`Run '${name} --help' for usage.`);
  for (const inner of command.commands) nameOwnHelp(inner, name);
}

/** All commands. `commandNouns` also offers most of them under a noun. */
const commands: readonly AddCommands[] = [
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
  addApplyCommands,
  addConfigCommands,
  addWhatIfCommand,
  addInstallCommands,
  addJoinTokenCommands,
  addTokenCommands,
  addAuditCommand,
  addReplaceKeyCommand,
  addDoctorCommand,
  addSupportBundleCommand,
  addNotifyCommands,
  addBackupCommand,
  addRestoreCommand,
  addCoordinatorCommands,
  addMoveCommand,
  addNatsConfigCommand,
  addContextsCommand,
  addCompletionCommand,
];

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

type AddCommands = (program: MortarCommand) => void;

/**
 * Puts commands under their nouns, as the table of nouns says. A command has one parent, so each verb is a second instance of its command.
 * `adders` has the function that has added each command of `program`.
 */
function addNouns(program: MortarCommand, adders: ReadonlyMap<string, AddCommands>): void {
  for (const [noun, { summary, verbs, related }] of Object.entries(commandNouns)) {
    const group = (commandAt(program, [noun]) ?? program.command(noun)).description(summary);
    for (const verb of verbs)
      group.addCommand(createVerb(program, adders, verb), { isDefault: verb.verb === 'list' });
    if (related.length > 0) group.addHelpText('after', () => describeRelated(program, related));
    commandAt(program, [`${noun}s`])?.addHelpText('after', `\nFor all verbs: mortar ${noun} --help`);
  }
}

function createVerb(
  program: MortarCommand,
  adders: ReadonlyMap<string, AddCommands>,
  { verb, short = verb, summary }: Verb,
): Command {
  const words = short.split(' ');
  const spare = program.createCommand().copyInheritedSettings(program);
  adders.get(words[0] ?? '')?.(spare);
  const command = present(commandAt(spare, words), `the command ${short}`).name(verb);
  if (summary !== undefined) command.description(summary);
  if (verb === 'show') command.registeredArguments[0]?.argRequired();
  return command;
}

function describeRelated(program: Command, related: readonly string[]): string {
  const width = Math.max(...related.map(({ length }) => length));
  const lines = related.map(
    (words) => `  mortar ${words.padEnd(width)}  ${commandAt(program, words.split(' '))?.description()}`,
  );
  return ['\nRelated:', ...lines].join('\n');
}

// `mortar volume create|allow|set|reset|start|stop|delete|purge`. Without one of these words, it is `mortar volumes`.

import { Option } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import { readList, readListOf } from '../../../shared/lib/read-value.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { DeletedVolumeView } from '../../api/views/deleted-volume-view.ts';
import type { PreviewView } from '../../api/views/plan-view.ts';
import { confirmRisks, yesHelp } from '../confirm-risks.ts';
import type { List } from '../list/list.ts';
import { collect, type MortarCommand } from '../mortar-command.ts';
import { renderRisks } from '../render-risks.ts';
import { printable } from '../table.ts';
import { type Consent, carryOut } from './carry-out.ts';
import { plansPath } from './volume-changes.ts';
import { addVolumesCommand } from './volumes.ts';

interface CreateOptions {
  readonly type: string;
  readonly size?: string;
  readonly subvolumes?: number;
  readonly tags?: string[];
  readonly allow?: string[];
  readonly option?: readonly string[];
}

interface AllowOptions {
  readonly remove?: true;
  readonly only?: true;
  readonly all?: true;
}

const confirmOption = ['--confirm <volume>', 'The name of the volume again, instead of a question'] as const;

export function addVolumeCommand(program: MortarCommand): void {
  const group = program.command('volume').description('Create, change, start, stop or delete a volume');
  addVolumesCommand(group, 'list');
  const add = (usage: string, summary: string): MortarCommand =>
    group.apiCommand(usage, summary).option('--dry-run', 'Show the plan without carrying it out');

  add('create <name>', 'Create and start a volume')
    .option('--type <type>', 'Such as "disperse 6 redundancy 2"', 'replica 3')
    .option('--size <size>', 'Minimum space (default: that of the largest disks)')
    .option('--subvolumes <number>', 'Number of subvolumes (default: as few as possible)', countIn)
    .option('--tags <tags>', 'Only slots with one of these tags', readList)
    .option('--allow <client...>', 'Hosts that may mount it besides the servers; "*" for all')
    .option('--option <option=value>', 'Option of GlusterFS; repeatable', collect)
    .option('--yes', 'Do not ask about the risks of its type and options')
    .action(
      (
        name: string,
        { type, size, subvolumes, tags, allow, option = [] }: CreateOptions,
        command: MortarCommand,
      ) =>
        carryOut(
          command,
          '/v1/volumes',
          {
            name,
            type,
            size,
            subvolumes,
            tags,
            allow: allow && clientsIn(allow),
            options: optionsIn(option),
          },
          announce,
        ),
    );

  add('allow <volume> [clients...]', 'Allow hosts to mount a volume, or remove them')
    .addOption(new Option('--remove', 'Remove these clients').conflicts(['only', 'all']))
    .addOption(new Option('--only', 'Replace the list of clients').conflicts('all'))
    .option('--all', 'Open the volume to all hosts')
    .option('--yes', yesHelp)
    .action((volume: string, words: string[], options: AllowOptions, command: MortarCommand) =>
      carryOut(
        command,
        plansPath(volume),
        { goal: 'change-access', ...accessChangeIn(words, options) },
        announce,
      ),
    );

  add('set <volume> <option=value...>', 'Set options of a volume')
    .option('--yes', yesHelp)
    .action((volume: string, words: string[], _, command: MortarCommand) =>
      carryOut(command, plansPath(volume), { goal: 'change-options', options: optionsIn(words) }, announce),
    );

  add('reset <volume> <option...>', 'Give options of a volume their default again').action(
    (volume: string, resetOptions: string[], _, command: MortarCommand) =>
      carryOut(command, plansPath(volume), { goal: 'reset-options', resetOptions }, announce),
  );

  add('start <volume>', 'Start a volume').action((volume: string, _, command: MortarCommand) =>
    carryOut(command, plansPath(volume), { goal: 'start-volume' }),
  );

  add('stop <volume>', 'Stop a volume')
    .option('--yes', yesHelp)
    .action((volume: string, _, command: MortarCommand) =>
      carryOut(command, plansPath(volume), { goal: 'stop-volume' }, announce),
    );

  add('delete <volume>', 'Delete an unused volume, and keep its files')
    .option(...confirmOption)
    .action((volume: string, _, command: MortarCommand) =>
      carryOut(command, plansPath(volume), { goal: 'delete-volume', confirm: volume }, askForName),
    );

  group
    .apiCommand('deleted', 'List deleted volumes whose files are left')
    .watchAction((run) => run.showAll('/v1/deleted-volumes', deletedList));

  add('purge <name>', 'Destroy the files of a deleted volume')
    .option(...confirmOption)
    .option('--id <id>', 'Its ID, if several deleted volumes had the name')
    .action((name: string, { id }: { id?: string }, command: MortarCommand) =>
      carryOut(
        command,
        `/v1/deleted-volumes/${encodeURIComponent(name)}/plans`,
        { goal: 'purge-volume', id, confirm: name },
        askForName,
      ),
    );
}

const deletedList: List<DeletedVolumeView> = {
  fields: [
    { title: 'VOLUME', value: ({ name }) => name },
    { title: 'DELETED', value: ({ deletedAt }) => atTime(deletedAt) },
    { title: 'ID', canDrop: true, value: ({ id }) => id },
    {
      title: 'BRICKS',
      isText: true,
      value: ({ bricks }) => bricks.map(({ server, path }) => `${server}:${path}`).join(', '),
    },
  ],
  empty: 'No deleted volume has bricks left.\n',
};

function countIn(text: string): number {
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw new MortarError('bad-input', `invalid --subvolumes "${text}": expected a number`);
}

function clientsIn(words: readonly string[]): string[] {
  return [...new Set(words.flatMap((text) => readListOf('network', text)))];
}

function accessChangeIn(words: readonly string[], { remove, only, all }: AllowOptions) {
  const clients = clientsIn(words);
  if (all && clients.length > 0) throw new MortarError('bad-input', '--all takes no clients');
  if (all || only) return { allow: all ? ['*'] : clients };
  if (clients.length === 0)
    throw new MortarError(
      'bad-input',
      'no clients: name addresses, networks or declared hosts, or add --only or --all',
    );
  return remove ? { removedClients: clients } : { addedClients: clients };
}

/** Also accepts one option and its value as two words, as `gluster volume set` does. */
function optionsIn(words: readonly string[]): Record<string, string> {
  const pairs = words.length === 2 && !words[0]?.includes('=') ? [words.join('=')] : words;
  return Object.fromEntries(
    pairs.map((pair) => {
      const at = pair.indexOf('=');
      if (at > 0) return [pair.slice(0, at), pair.slice(at + 1)];
      throw new MortarError('bad-input', `invalid option "${pair}": expected OPTION=VALUE`);
    }),
  );
}

/** Risks that need no answer are still shown. */
const announce: Consent = async (run, preview) => {
  run.terminal.complain(renderPlan(preview));
  const confirmed = await confirmRisks(run, async () => preview.plan);
  run.terminal.complain(renderRisks(confirmed === undefined ? preview.plan?.risks : [], preview.caveats));
  return confirmed;
};

const askForName: Consent = async ({ command, terminal }, preview) => {
  const {
    decision: { volume },
    plan,
  } = preview;
  terminal.complain(renderPlan(preview) + renderRisks(plan?.risks, preview.caveats));
  const typed =
    command.opts<{ confirm?: string }>().confirm ?? (await terminal.ask?.(`Type ${volume} to confirm: `));
  if (typed?.trim() === volume) return plan?.hash;
  throw new MortarError(
    'conflict',
    `not confirmed: nothing was changed\nTo confirm, add: --confirm ${volume}`,
  );
};

function renderPlan({ descriptions, decision }: PreviewView): string {
  const lines = [
    ...descriptions.map((step, index) => `${index + 1}. ${step}`),
    ...decision.reasons.map((reason) => `- ${reason}`),
  ];
  return `The plan:\n${lines.map((line) => `  ${printable(line)}\n`).join('')}`;
}

// `mortar saved`: lists, restores and deletes the copies that repairs have saved.
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { mostCopiesToDelete } from '../../../shared/model/plan/saved-names.ts';
import type { PlanView } from '../../api/views/plan-view.ts';
import type { SavedCopyView } from '../../api/views/saved-view.ts';
import { confirmRisks } from '../confirm-risks.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readDuration } from '../read-option.ts';
import { renderRisks } from '../render-risks.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { warn } from '../terminal.ts';
import { type Consent, carryOut } from './carry-out.ts';

interface RestoreOptions {
  readonly beside?: true;
  readonly to?: string;
  readonly replace?: true;
  readonly partial?: true;
}

interface DeleteOptions {
  readonly olderThan?: string;
  readonly volume?: string;
}

const listPath = '/v1/saved-copies';

export function addSavedCommand(program: MortarCommand): void {
  const group = program.command('saved').description('List, restore or delete the copies that repairs saved');
  group
    .listCommand('list [volume]', 'List saved copies')
    .watchAction(async (run, volume: string | undefined) => {
      await run.showList({ items: await readCopies(run, volume) }, savedList);
    });
  const add = (usage: string, summary: string): MortarCommand =>
    group
      .apiCommand(usage, summary)
      .option('--dry-run', 'Show the plan without carrying it out')
      .option('--yes', 'Do not ask first');

  add('restore <id>', 'Restore a saved copy through a mount')
    .option('--beside', 'Restore it as PATH.restored-ID')
    .option('--to <path>', 'Restore it at this path in the volume')
    .option('--replace', 'Rename what is in its place to PATH.replaced-ID')
    .option('--partial', 'Restore it although parts are missing')
    .action((id: string, { beside, to, replace, partial }: RestoreOptions, command: MortarCommand) =>
      carryOut(
        command,
        `${listPath}/${checked(id)}/plans`,
        { beside, to, replace, partial },
        toReplacing,
        describeResult,
      ),
    );

  add('delete [id...]', 'Delete saved copies for good')
    .option('--older-than <duration>', 'All that are older, such as 90d')
    .option('--volume <volume>', 'With --older-than: only those of this volume')
    .action(deleteCopies);
}

const savedList: List<SavedCopyView> = {
  fields: [
    { title: 'ID', names: 'item', value: ({ id }) => id },
    { title: 'VOLUME', value: ({ volume }) => volume },
    { title: 'SAVED', kind: 'time', value: ({ savedAt }) => savedAt },
    { title: 'TYPE', value: ({ type }) => type },
    { title: 'SIZE', kind: 'bytes', value: ({ sizeBytes }) => sizeBytes },
    { title: 'STORED', kind: 'bytes', canDrop: true, value: ({ storedBytes }) => storedBytes },
    {
      title: 'SERVERS',
      canDrop: true,
      value: ({ parts }) => [...new Set(parts.map(({ server }) => server))].sort().join(', '),
    },
    {
      title: 'PATH',
      isText: true,
      value: ({ path, parts: [part] }) =>
        path === null ? `${part?.server}:${part?.source ?? part?.name}` : `/${path === '.' ? '' : path}`,
    },
    { title: 'PROBLEM', isText: true, usual: '-', value: ({ problem }) => problem ?? '-' },
  ],
  empty: 'No saved copies.\n',
  footer: 'To restore one: mortar saved restore ID --beside\n',
};

async function readCopies({ client, terminal }: Run, volume: string | undefined): Promise<SavedCopyView[]> {
  const { unknownOn } = await client.get(listPath, { volume, limit: 1 });
  if (unknownOn.length > 0)
    warn(terminal, `the list may be incomplete for ${unknownOn.join(', ')}; see mortar findings`);
  return client.list(listPath, { volume });
}

function checked(id: string): string {
  if (/^[0-9a-f]{10}$/.test(id)) return id;
  throw new MortarError('bad-input', `invalid ID "${id}": see the first column of mortar saved`);
}

async function deleteCopies(
  named: string[],
  { olderThan, volume }: DeleteOptions,
  command: MortarCommand,
): Promise<void> {
  if ((named.length === 0) === (olderThan === undefined))
    throw new MortarError('bad-input', 'name either the IDs of saved copies, or --older-than');
  if (olderThan === undefined && volume !== undefined)
    throw new MortarError('bad-input', '--volume needs --older-than');
  let ids = named.map(checked);
  if (olderThan !== undefined) {
    const ageMs = readDuration('--older-than', olderThan, 3_650 * dayMs);
    const run = await command.openRun();
    const old = (await readCopies(run, volume)).filter(({ savedAt }) => savedAt < Date.now() - ageMs);
    if (old.length === 0) return run.show({ items: [] }, () => `No saved copy is older than ${olderThan}.\n`);
    if (old.length > mostCopiesToDelete)
      warn(
        run.terminal,
        `this deletes the oldest ${mostCopiesToDelete} of ${old.length}; run it again for the rest`,
      );
    ids = old.slice(0, mostCopiesToDelete).map(({ id }) => id);
  }
  await carryOut(command, `${listPath}/plans`, { ids }, toLoss);
}

const toReplacing: Consent = (run, { plan }) => confirmRisks(run, async () => plan, ['file-replaced']);

/** A saved copy may be the only one, so a script must consent too. */
const toLoss: Consent = async (run, { plan }) => {
  if (run.command.opts<{ yes?: true }>().yes) return plan?.hash;
  if (run.terminal.ask !== undefined) return confirmRisks(run, async () => plan, ['saved-copy-deleted']);
  run.terminal.complain(renderRisks(plan?.risks ?? []));
  throw new MortarError('conflict', 'nothing was deleted; to accept this loss, add --yes');
};

/** The server says where the entry is, and what it has left out. */
function describeResult({ status, steps, journal }: PlanView): string {
  const index = steps.findIndex(({ step }) => step.kind === 'restore-saved');
  const outcome = journal.items.findLast(
    ({ event, stepIndex }) => event === 'outcome' && stepIndex === index,
  );
  return status === 'done' && outcome !== undefined ? `  ${printable(outcome.message)}\n` : '';
}

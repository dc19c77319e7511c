// `mortar snapshot create` and `delete`. A snapshot is of the present moment, so these commands approve their plan, and wait for its end.
import { present } from '../../../shared/lib/assert.ts';
import type { PreviewView } from '../../api/views/plan-view.ts';
import { confirmRisks } from '../confirm-risks.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { planPath } from './plans.ts';
import { renderPreview } from './preview.ts';
import { addSnapshotList } from './snapshots.ts';

export function addSnapshotCommand(program: MortarCommand): void {
  const group = program.command('snapshot').description('Create or delete a snapshot of a volume');
  addSnapshotList(group, 'list');

  const add = (usage: string, summary: string, goal: string): MortarCommand =>
    group
      .apiCommand(usage, summary)
      .option('--dry-run', 'Show the plan without carrying it out')
      .action((volume: string, snapshot: string | undefined, _, command: MortarCommand) =>
        carryOut(command, `/v1/volumes/${encodeURIComponent(volume)}/plans`, { goal, snapshot }),
      );
  add('create <volume> [name]', 'Create a snapshot that stays until it is deleted', 'create-snapshot');
  add('delete <volume> <snapshot>', 'Delete a snapshot', 'delete-snapshot').option(
    '--yes',
    'Do not ask first',
  );
}

async function carryOut(command: MortarCommand, path: string, wanted: object): Promise<void> {
  const run = await command.openRun();
  const preview = await run.client.send<PreviewView>('POST', path, wanted);
  const isPossible = preview.decision.kind === 'proposed';
  if (!isPossible) run.terminal.exitWith(2);
  if (!isPossible || command.opts<{ dryRun?: true }>().dryRun) return run.show(preview, renderPreview);
  const confirmed = await confirmRisks(run, async () => preview.plan);
  const { proposed } = await run.client.send<PreviewView>('POST', path, { ...wanted, propose: true });
  const { id, hash } = present(proposed, 'the created plan');
  await run.client.send('POST', `${planPath(id)}/approve`, { hash: confirmed ?? hash });
  await followPlan(run, id);
}

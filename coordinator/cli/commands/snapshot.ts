// `mortar snapshot create` and `delete`. A snapshot is of the present moment, so these commands approve their plan, and wait for its end.
import type { MortarCommand } from '../mortar-command.ts';
import { carryOut } from './carry-out.ts';
import { addSnapshotList } from './snapshots.ts';

export function addSnapshotCommand(program: MortarCommand): void {
  const group = program.command('snapshot').description('Create or delete a snapshot of a volume');
  addSnapshotList(group, 'list');

  const add = (usage: string, summary: string, goal: `${'create' | 'delete'}-snapshot`): MortarCommand =>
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

// `mortar freeze` and `mortar thaw`: suspend and resume all changes. A frozen cluster receives no orders at all.
import type { Command } from 'commander';
import type { ClusterIntent } from '../../../shared/model/cluster-intent.ts';
import { apiCommand, type Run, runOf } from '../api-command.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';

export function addFreezeCommands(program: Command, terminal: Terminal): void {
  apiCommand(program, 'freeze', 'Suspend all changes to the cluster')
    .option('--reason <text>', 'Reason, shown wherever the freeze blocks a change')
    .action(async (options: { reason?: string }, command: Command) =>
      // A cluster that is already frozen keeps its reason unless a new one is given.
      setFreeze(await runOf(command, terminal), {
        isFrozen: true,
        ...(options.reason === undefined ? {} : { freezeReason: options.reason }),
      }),
    );
  apiCommand(program, 'thaw', 'Resume changes after a freeze').action(async (_, command: Command) =>
    setFreeze(await runOf(command, terminal), { isFrozen: false }),
  );
}

async function setFreeze(run: Run, change: { isFrozen: boolean; freezeReason?: string }): Promise<void> {
  run.show(await run.client.send<ClusterIntent>('PATCH', '/v1/cluster', change), describe);
}

function describe({ isFrozen, freezeReason }: ClusterIntent): string {
  if (!isFrozen) return 'Changes are resumed.\n';
  return `The cluster is frozen${freezeReason === null ? '' : `: ${printable(freezeReason)}`}. To resume changes: mortar thaw\n`;
}

// `mortar freeze` and `mortar thaw`: suspend and resume all changes. A frozen cluster receives no orders at all.
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';

export function addFreezeCommands(program: MortarCommand): void {
  program
    .apiCommand('freeze', 'Suspend all changes to the cluster')
    .option('--reason <text>', 'Reason, shown wherever the freeze blocks a change')
    // A cluster that is already frozen keeps its reason unless a new one is given.
    .apiAction((run, { reason }: { reason?: string }) => setFreeze(run, true, reason));
  program
    .apiCommand('thaw', 'Resume changes after a freeze')
    .option('--yes', 'Confirm the clients and keys of a restored backup')
    .apiAction((run) => setFreeze(run, false));
}

async function setFreeze(run: Run, isFrozen: boolean, freezeReason?: string): Promise<void> {
  const query = run.command.opts().yes === true ? { confirmAccess: 'true' } : {};
  run.show(await run.client.send('PATCH', '/v1/cluster', { isFrozen, freezeReason }, query), describe);
}

function describe({ isFrozen, freezeReason }: ClusterIntent): string {
  if (!isFrozen) return 'Changes are resumed.\n';
  return `The cluster is frozen${freezeReason === null ? '' : `: ${printable(freezeReason)}`}. To resume changes: mortar thaw\n`;
}

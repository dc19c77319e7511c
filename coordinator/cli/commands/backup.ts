// `mortar backup`: saves the coordinator's own data.
import type { BackupView } from '../../api/routes/backups.ts';
import { size } from '../../columns/wording.ts';
import type { MortarCommand } from '../mortar-command.ts';

export function addBackupCommand(program: MortarCommand): void {
  program.apiCommand('backup', 'Back up policies, plans, journal and keys').apiAction(async (run) => {
    run.show(await run.client.send('POST', '/v1/backups', {}), describeBackup);
  });
}

function describeBackup({ file, sizeBytes, coordinator }: BackupView): string {
  const [where, flag] = coordinator === undefined ? ['', ''] : [` on ${coordinator}`, ' --alone'];
  return `${file} (${size(sizeBytes)})${where}\nIt contains the signing key: copy it to a safe place. To restore it: mortar coordinator restore FILE${flag}\n`;
}

// `mortar backup`: saves the coordinator's own data.
import type { Command } from 'commander';
import type { BackupView } from '../../api/routes/backups.ts';
import { apiCommand, runOf } from '../api-command.ts';
import type { Terminal } from '../terminal.ts';
import { size } from '../wording.ts';

export function addBackupCommand(program: Command, terminal: Terminal): void {
  apiCommand(program, 'backup', 'Back up policies, plans, journal and keys').action(
    async (_, command: Command) => {
      const run = await runOf(command, terminal);
      run.show(await run.client.send<BackupView>('POST', '/v1/backups', {}), describeBackup);
    },
  );
}

function describeBackup({ file, sizeBytes }: BackupView): string {
  return `${file} (${size(sizeBytes)})\nIt contains the signing key: copy it to a safe place. To restore it: mortar restore FILE\n`;
}

// `mortar replace-key`: replaces the key that signs orders, for example after a backup was exposed.
import type { MortarCommand } from '../mortar-command.ts';

export function addReplaceKeyCommand(program: MortarCommand): void {
  program
    .apiCommand('replace-key', 'Replace the key that signs orders sent to agents')
    .apiAction(async (run) => {
      run.show(
        await run.client.send('POST', '/v1/signing-key', {}),
        () =>
          'Orders are signed with a new key. Offline servers trust the old key until their next order. Existing backups contain the old key. To create a new one: mortar coordinator backup\n',
      );
    });
}

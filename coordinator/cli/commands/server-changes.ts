// The commands that plan a change of a server or its disks. Without --dry-run, the plan is created and waits for approval. They exit with 2
// if the change is not possible now.
import type { MortarCommand } from '../mortar-command.ts';
import { readSize } from '../read-option.ts';
import { planCommand, showPreview } from './preview.ts';

export function addServerChangeCommands(program: MortarCommand): void {
  planCommand(program, 'retire <server>', 'Plan the removal of a server from the pool').action(
    (server: string, _, command: MortarCommand) => showPreview(command, pathOf(server), { goal: 'retire' }),
  );

  program
    .apiCommand('unblock <server>', 'Stop refusing a retired server that is wiped or destroyed')
    .apiAction(async (run, server: string) => {
      const answer = await run.client.send('DELETE', `/v1/retired-servers/${encodeURIComponent(server)}`, {});
      run.show(answer, () => `${server} is no longer blocked.\n`);
    });

  // Disks in cluster.toml are prepared automatically, so this is for disks in an agent.toml and for another attempt.
  planCommand(program, 'prepare-disk <server> <mount>', 'Plan to format and mount a declared disk').action(
    (server: string, mount: string, _, command: MortarCommand) =>
      showPreview(command, pathOf(server), { goal: 'prepare-disk', mount }),
  );

  planCommand(
    program,
    'enlarge-disk <server> <mount> <size>',
    'Plan to enlarge a disk that Mortar has created',
  ).action((server: string, mount: string, size: string, _, command: MortarCommand) =>
    showPreview(command, pathOf(server), { goal: 'enlarge-disk', mount, sizeBytes: readSize(command, size) }),
  );

  planCommand(
    program,
    'remove-disk <server> <mount>',
    'Plan to remove a disk that Mortar has created',
  ).action((server: string, mount: string, _, command: MortarCommand) =>
    showPreview(command, pathOf(server), { goal: 'remove-disk', mount }),
  );
}

function pathOf(server: string): `/v1/servers/${string}/plans` {
  return `/v1/servers/${encodeURIComponent(server)}/plans`;
}

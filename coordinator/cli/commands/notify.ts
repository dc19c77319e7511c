// `mortar notify list|test`: shows and tests the notification targets.
import type { Command } from 'commander';
import type { Notified, Tested } from '../../../shared/model/notification.ts';
import { apiCommand, listCommand, runOf } from '../api-command.ts';
import type { List } from '../list/list.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';

export function addNotifyCommands(program: Command, terminal: Terminal): void {
  const notify = program.command('notify').description('Manage notification targets (webhook, email)');

  listCommand(notify, 'list', 'List notification targets and their status').action(
    async (_, command: Command) => {
      const run = await runOf(command, terminal);
      await run.showList(await run.client.get<{ items: Notified[] }>('/v1/notifications'), notifiedList);
    },
  );

  apiCommand(notify, 'test [name]', 'Send a test notification to one target, or to all').action(
    async (name: string | undefined, _, command: Command) => {
      const run = await runOf(command, terminal);
      const answer = await run.client.send<{ items: Tested[] }>('POST', '/v1/notifications/test', { name });
      run.show(answer, ({ items }) => items.map(describeTested).join(''));
      if (answer.items.some(({ problem }) => problem !== null)) terminal.exitWith(2);
    },
  );
}

function describeTested({ name, problem }: Tested): string {
  return `${name}: ${problem === null ? 'delivered' : printable(problem)}\n`;
}

const notifiedList: List<Notified> = {
  fields: [
    { title: 'NAME', names: 'item', value: ({ name }) => name },
    { title: 'ADDRESS', canShrink: true, value: ({ address }) => address },
    { title: 'PENDING', kind: 'count', value: ({ waiting }) => waiting },
    { title: 'LAST DELIVERED', kind: 'time', value: ({ deliveredAt }) => deliveredAt },
    { title: 'FAILING SINCE', kind: 'time', value: ({ failingSince }) => failingSince },
    { title: 'ERROR', isText: true, value: ({ problem }) => problem },
  ],
  empty:
    'No notification targets. To add one, use the dashboard or [notify] in /etc/mortar/coordinator.toml\n',
};

// `mortar notify list|test`: shows and tests the notification targets.
import type { Tested } from '../../../shared/model/findings/notification.ts';
import type { ListedTarget } from '../../api/views/notification-view.ts';
import { targetFields } from '../../columns/findings.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';

export function addNotifyCommands(program: MortarCommand): void {
  const notify = program.command('notify').description('Manage notification targets (webhook, email)');

  notify.listCommand('list', 'List notification targets and their status').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/notifications'), notifiedList);
  });

  notify
    .apiCommand('test [name]', 'Send a test notification to one target, or to all')
    .apiAction(async (run, name: string | undefined) => {
      const answer = await run.client.send('POST', '/v1/notifications/test', { name });
      run.show(answer, ({ items }) => items.map(describeTested).join(''));
      if (answer.items.some(({ problem }) => problem !== null)) run.terminal.exitWith(2);
    });
}

function describeTested({ name, problem }: Tested): string {
  return `${name}: ${problem === null ? 'delivered' : printable(problem)}\n`;
}

const notifiedList: List<ListedTarget> = {
  fields: targetFields,
  empty:
    'No notification targets. To add one, use the dashboard or [notify] in /etc/mortar/coordinator.toml\n',
};

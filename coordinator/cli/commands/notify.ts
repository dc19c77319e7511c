// `mortar notify list|show|remove|test`: manages the notification targets.
import type { Tested } from '../../../shared/model/findings/notification.ts';
import { settingsOf } from '../../../shared/model/policy/policy-settings.ts';
import type { ListedTarget } from '../../api/views/notification-view.ts';
import { targetFields } from '../../columns/findings.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable, renderTable } from '../table.ts';
import { addNotifyAddCommands, targetPath } from './notify-add.ts';

export function addNotifyCommands(program: MortarCommand): void {
  const notify = program.command('notify').description('Manage notification targets (webhook, email)');

  notify.listCommand('list', 'List notification targets and their status').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/notifications'), notifiedList);
  });

  addNotifyAddCommands(notify);

  notify
    .apiCommand('show <name>', 'Show the settings of a target, without its secrets')
    .apiAction(async (run, name: string) => {
      run.show(await run.client.get(targetPath(name)), (target, width) =>
        renderTable([{ title: 'KEY' }, { title: 'VALUE', canShrink: true }], settingsOf(target), width),
      );
    });

  notify.apiCommand('remove <name>', 'Remove a target').apiAction(async (run, name: string) => {
    const removed = await run.client.send('DELETE', targetPath(name), undefined);
    run.show(removed, () => `Removed the notification target ${name}.\n`);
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
  empty: 'No notification targets. To add one: mortar notify add\n',
};

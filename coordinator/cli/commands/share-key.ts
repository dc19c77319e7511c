// `mortar share key create|list|revoke`: manages the keys of S3 and Swift clients.
import type { Command } from 'commander';
import type { NewShareKeyView, S3View } from '../../api/views/s3-view.ts';
import type { ShareView } from '../../api/views/share-view.ts';
import { apiCommand, listCommand, runOf } from '../api-command.ts';
import { unbroken } from '../fold.ts';
import { follow, type Progress, waitByDefault } from '../follow.ts';
import type { List } from '../list/list.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';

export function addShareKeyCommands(share: Command, terminal: Terminal): void {
  const group = share.command('key').description('Manage the keys of S3 and Swift clients');

  waitByDefault(
    apiCommand(group, 'create <share>', 'Create a key, and show how clients use it'),
    'clients can use it',
  )
    .option('--name <name>', 'Name of the key, such as laptop')
    .action(async (name: string, options: { name?: string; wait: boolean }, command: Command) => {
      const run = await runOf(command, terminal);
      const body = options.name === undefined ? {} : { name: options.name };
      const made = await run.client.send<NewShareKeyView>('POST', `${pathOf(name)}/keys`, body);
      run.show(made, renderKey);
      if (options.wait)
        await follow(run, async () => progressOf(await run.client.get(pathOf(name)), 'usable'));
    });

  listCommand(group, 'list <share>', 'List the keys of a share').action(
    async (name: string, _, command: Command) => {
      const run = await runOf(command, terminal);
      const { s3 } = await run.client.get<ShareView>(pathOf(name));
      await run.showList({ items: s3?.keys ?? [] }, keyList);
    },
  );

  waitByDefault(apiCommand(group, 'revoke <share> <key>', 'Revoke a key'), 'it is invalid').action(
    async (name: string, key: string, options: { wait: boolean }, command: Command) => {
      const run = await runOf(command, terminal);
      const changed = await run.client.send<ShareView>(
        'DELETE',
        `${pathOf(name)}/keys/${encodeURIComponent(key)}`,
      );
      if (options.wait)
        await follow(run, async () => progressOf(await run.client.get(pathOf(name)), 'ended'));
      const isValid = !options.wait && changed.s3?.hasNewestKeys === false;
      const still = isValid ? ` It stays valid until the gateway is updated: ${changed.s3?.problem}.` : '';
      run.show(changed, () => printable(`The key ${key} of ${name} is revoked.${still}`).concat('\n'));
    },
  );
}

/** Whether a new key can be used, or a revoked one has ended. */
function progressOf({ s3 }: ShareView, goal: 'usable' | 'ended'): Progress {
  const problem = s3?.problem ?? null;
  const step = goal === 'ended' ? 'the key is still valid' : 'sending the key to the gateway';
  const isOver = goal === 'ended' ? s3?.hasNewestKeys !== false : problem === null;
  return { step, detail: problem ?? '', isOver };
}

function pathOf(name: string): string {
  return `/v1/shares/${encodeURIComponent(name)}`;
}

function renderKey({ accessKey, secret, endpoint, commands }: NewShareKeyView): string {
  const { certificate, s3cmd, swift } = commands;
  return [
    `access key: ${accessKey}\nsecret key: ${secret}\nendpoint:   ${endpoint}\nThe secret key is not shown again.\n`,
    ...(certificate === null
      ? []
      : [`On a client, store the certificate first:\n\n${unbroken(certificate)}`]),
    `To use it with s3cmd:\n\n${unbroken(s3cmd)}`,
    `To use it with swift:\n\n${unbroken(swift)}`,
  ].join('\n');
}

const keyList: List<S3View['keys'][number]> = {
  fields: [
    { title: 'NAME', names: 'item', value: ({ name }) => name },
    { title: 'ACCESS KEY', names: 'item', value: ({ accessKey }) => accessKey },
    { title: 'CREATED', kind: 'time', value: ({ createdAt }) => createdAt },
    { title: 'CREATED BY', names: 'item', canDrop: true, value: ({ createdBy }) => createdBy },
  ],
  empty: 'No keys. To create one: mortar share key create SHARE\n',
};

// `mortar share key create|list|revoke`: manages the keys of S3 and Swift clients.
import type { NewShareKeyView, S3View } from '../../api/views/s3-view.ts';
import { keyFields } from '../../columns/shares.ts';
import { unbroken } from '../fold.ts';
import { follow, waitByDefault } from '../follow.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { sharePath } from './shares.ts';

export function addShareKeyCommands(share: MortarCommand): void {
  const group = share.command('key').description('Manage the keys of S3 and Swift clients');

  const create = group.apiCommand('create <share>', 'Create a key, and show how clients use it');
  waitByDefault(create, 'clients can use it')
    .option('--name <name>', 'Name of the key, such as laptop')
    .apiAction(async (run, name: string, options: { name?: string; wait: boolean }) => {
      const body = { name: options.name };
      const made = await run.client.send('POST', `${sharePath(name)}/keys`, body);
      run.show(made, renderKey);
      if (options.wait) await followKey(run, name, 'usable');
    });

  group.listCommand('list <share>', 'List the keys of a share').apiAction(async (run, name: string) => {
    const { s3 } = await run.client.get(sharePath(name));
    await run.showList({ items: s3?.keys ?? [] }, keyList);
  });

  waitByDefault(group.apiCommand('revoke <share> <key>', 'Revoke a key'), 'it is invalid').apiAction(
    async (run, name: string, key: string, options: { wait: boolean }) => {
      const path = `${sharePath(name)}/keys/${encodeURIComponent(key)}` as const;
      const changed = await run.client.send('DELETE', path, undefined);
      if (options.wait) await followKey(run, name, 'ended');
      const isValid = !options.wait && changed.s3?.hasNewestKeys === false;
      const still = isValid ? ` It stays valid until the gateway is updated: ${changed.s3?.problem}.` : '';
      run.show(changed, () => printable(`The key ${key} of ${name} is revoked.${still}`).concat('\n'));
    },
  );
}

/** Waits until a new key of `share` can be used, or a revoked one has ended. */
function followKey(run: Run, share: string, goal: 'usable' | 'ended'): Promise<void> {
  return follow(run, async () => {
    const { s3 } = await run.client.get(sharePath(share));
    const problem = s3?.problem ?? null;
    const phase = goal === 'ended' ? 'the key is still valid' : 'sending the key to the gateway';
    const isOver = goal === 'ended' ? s3?.hasNewestKeys !== false : problem === null;
    return isOver ? null : { phase, reason: problem ?? undefined };
  });
}

function renderKey({ accessKey, secret, endpoint, commands }: NewShareKeyView): string {
  const { certificate, s3cmd, swift, aws } = commands;
  return [
    `access key: ${accessKey}\nsecret key: ${secret}\nendpoint:   ${endpoint}\nThe secret key is not shown again.\n`,
    ...(certificate === null
      ? []
      : [`On a client, store the certificate first:\n\n${unbroken(certificate)}`]),
    `To use it with s3cmd:\n\n${unbroken(s3cmd)}`,
    `To use it with swift:\n\n${unbroken(swift)}`,
    ...(aws === undefined ? [] : [`To use it with the AWS CLI or an SDK:\n\n${unbroken(aws)}`]),
  ].join('\n');
}

const keyList: List<S3View['keys'][number]> = {
  fields: keyFields,
  empty: 'No keys. To create one: mortar share key create SHARE\n',
};

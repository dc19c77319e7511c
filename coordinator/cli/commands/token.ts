// `mortar token create|list|revoke`: manages the tokens for the API.
import { Option } from 'commander';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { type AccessRole, accessRoles, mostLifeSeconds } from '../../../shared/model/access-roles.ts';
import type { ListedToken, NewTokenView } from '../../api/views/token-view.ts';
import { tokenFields } from '../../columns/access.ts';
import type { List } from '../list/list.ts';
import { type MortarCommand, oneOf } from '../mortar-command.ts';
import { readLifetime } from '../read-option.ts';

export function addTokenCommands(program: MortarCommand): void {
  const token = program
    .command('token')
    .description('Manage API tokens (not needed on the coordinator host)');

  token
    .apiCommand('create <name>', 'Create a token for a person or a program')
    .addOption(oneOf(new Option('--role <role>', 'Role of the token'), accessRoles).default(accessRoles[0]))
    .option('--ttl <duration>', 'Lifetime', '90d')
    .apiAction(async (run, name: string, { role, ttl }: { role: AccessRole; ttl: string }) => {
      const body = { name, role, lifeSeconds: readLifetime(ttl, mostLifeSeconds) };
      run.show(await run.client.send('POST', '/v1/tokens', body), describeNewToken);
    });

  token.listCommand('list', 'List API tokens').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/tokens'), tokenList);
  });

  token.apiCommand('revoke <id>', 'Revoke a token').apiAction(async (run, id: string) => {
    const path = `/v1/tokens/${encodeURIComponent(id)}` as const;
    run.show(
      await run.client.send('DELETE', path, undefined),
      ({ name }) => `The token of ${name} is revoked.\n`,
    );
  });
}

/** Returns shell commands for the host of the token's user. */
function describeNewToken(token: NewTokenView): string {
  const { text, name, role, expiresAt, url, urls = [url], leftOut = [], fingerprint } = token;
  const missing =
    leftOut.length === 0
      ? ''
      : `# These lines do not reach ${leftOut.join(', ')} from other hosts: check host and tls under [http] in coordinator.toml there.\n`;
  const certificate = fingerprint === null ? '' : `export MORTAR_FINGERPRINT=${fingerprint}\n`;
  return `export MORTAR_URL=${shellWord(urls.join())}\n${certificate}export MORTAR_TOKEN=${text}\n# ${name} has the role ${role} until ${atTime(expiresAt)}. The token is not shown again.\n${missing}`;
}

const tokenList: List<ListedToken> = {
  fields: tokenFields,
  empty: 'No API tokens. To create one: mortar token create NAME\n',
};

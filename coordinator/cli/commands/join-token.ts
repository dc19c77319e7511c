// `mortar join-token create`, `list` and `revoke`, and `mortar server forget` and `confirm`: control which servers have access to the bus.

import { counted } from '../../../shared/lib/counted.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { longestTtlSeconds } from '../../../shared/model/access-roles.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { JoinTokenView } from '../../api/views/join-token-view.ts';
import { joinTokenFields } from '../../columns/access.ts';
import { everydayHelp } from '../everyday-help.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readLifetime } from '../read-option.ts';

interface CreateOptions {
  server?: string;
  ttl: string;
  uses: string;
}

export function addJoinTokenCommands(program: MortarCommand): void {
  const tokens = program.command('join-token').description('Manage join tokens for servers');

  tokens
    .apiCommand('create', 'Create a join token; print the command for the server')
    .option('--server <name>', 'Only for this server, which may have joined before')
    .option('--ttl <duration>', 'Lifetime of the token', '1h')
    .option('--uses <number>', 'Maximum number of servers', '1')
    .addHelpText('after', everydayHelp.joinToken)
    .apiAction(async (run, { server, ttl, uses }: CreateOptions) => {
      if (!/^\d+$/.test(uses))
        throw new MortarError('bad-input', `invalid --uses "${uses}": expected a number`);
      const body = { ttlSeconds: readLifetime(ttl, longestTtlSeconds), uses: Number(uses), server };
      const made = await run.client.send('POST', '/v1/join-tokens', body);
      // Scripts run this output as `$(mortar join-token create)`, so it must be a simple command without a pipe.
      run.show(made, ({ token }) => `mortar-agent join ${shellWord(token)}\n`);
    });

  tokens.listCommand('list', 'List valid join tokens').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/join-tokens'), joinTokenList);
  });

  tokens
    .apiCommand('revoke <id>', 'Revoke a join token; joined servers are not affected')
    .apiAction(async (run, id: string) => {
      const path = `/v1/join-tokens/${encodeURIComponent(id)}` as const;
      run.show(await run.client.send('DELETE', path, {}), () => `Join token ${id} is revoked.\n`);
    });

  program
    .apiCommand('forget <server>', 'Revoke a server’s access to Mortar; volumes stay')
    .apiAction(async (run, server: string) => {
      const path = `/v1/servers/${encodeURIComponent(server)}` as const;
      const answer = await run.client.send('DELETE', path, {});
      run.show(
        answer,
        () => `The access of ${server} is revoked. To add it again: mortar join-token create\n`,
      );
    });

  program
    .apiCommand('confirm [servers...]', 'List or admit the servers that wait after a restore')
    .option('--all', 'Admit all that wait')
    .apiAction(async (run, named: string[], { all }: { all?: true }) => {
      if (all && named.length > 0) throw new MortarError('bad-input', 'name servers or add --all, not both');
      const waiting = await run.client.get('/v1/unconfirmed-servers');
      const names = waiting.items.map(({ name }) => name);
      const servers = all ? names : (named as ServerName[]);
      if (servers.length === 0) return run.show(waiting, () => describeWaiting(names));
      const answer = await run.client.send('POST', '/v1/confirmed-servers', { servers });
      run.show(
        answer,
        () => `Confirmed ${counted(servers.length, 'server')}. Agents connect within a minute.\n`,
      );
    });
}

function describeWaiting(names: readonly string[]): string {
  if (names.length === 0) return 'No server waits for a confirmation.\n';
  return `${names.join('\n')}

For each that was removed since the backup: mortar server forget SERVER
Then admit the others: mortar server confirm --all
`;
}

const joinTokenList: List<JoinTokenView> = {
  fields: joinTokenFields,
  empty: 'No join tokens. To create one: mortar join-token create\n',
};

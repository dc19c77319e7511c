// `mortar join-token create`, `list` and `revoke`, and `mortar forget SERVER`: control which servers have access to the bus.
import type { Command } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import { longestTtlSeconds } from '../../../shared/model/access-roles.ts';
import type { JoinTokenView, NewJoinTokenView } from '../../api/views/join-token-view.ts';
import { apiCommand, listCommand, runOf } from '../api-command.ts';
import type { List } from '../list/list.ts';
import { readLifetime } from '../read-option.ts';
import type { Terminal } from '../terminal.ts';

interface CreateOptions {
  server?: string;
  ttl: string;
  uses: string;
}

export function addJoinTokenCommands(program: Command, terminal: Terminal): void {
  const tokens = program.command('join-token').description('Manage join tokens for servers');

  apiCommand(tokens, 'create', 'Create a join token; print the command for the server')
    .option('--server <name>', 'Only for this server, which may have joined before')
    .option('--ttl <duration>', 'Lifetime', '1h')
    .option('--uses <number>', 'Maximum number of servers', '1')
    .action(async ({ server, ttl, uses }: CreateOptions, command: Command) => {
      const run = await runOf(command, terminal);
      if (!/^\d+$/.test(uses))
        throw new MortarError('bad-input', `invalid --uses "${uses}": expected a number`);
      const wanted = { ttlSeconds: readLifetime(ttl, longestTtlSeconds), uses: Number(uses) };
      const body = server === undefined ? wanted : { ...wanted, server };
      const made = await run.client.send<NewJoinTokenView>('POST', '/v1/join-tokens', body);
      // Scripts run this output as `$(mortar join-token create)`, so it must be a simple command without a pipe.
      run.show(made, ({ token }) => `mortar-agent join ${token}\n`);
    });

  listCommand(tokens, 'list', 'List valid join tokens').action(async (_, command: Command) => {
    const run = await runOf(command, terminal);
    await run.showList(await run.client.get<{ items: JoinTokenView[] }>('/v1/join-tokens'), joinTokenList);
  });

  apiCommand(tokens, 'revoke <id>', 'Revoke a join token; joined servers are not affected').action(
    async (id: string, _, command: Command) => {
      const run = await runOf(command, terminal);
      const path = `/v1/join-tokens/${encodeURIComponent(id)}`;
      run.show(
        await run.client.send<{ id: string }>('DELETE', path, {}),
        () => `Join token ${id} is revoked.\n`,
      );
    },
  );

  apiCommand(program, 'forget <server>', 'Revoke a server’s access to Mortar; volumes stay').action(
    async (server: string, _, command: Command) => {
      const run = await runOf(command, terminal);
      const path = `/v1/servers/${encodeURIComponent(server)}`;
      const answer = await run.client.send<{ name: string }>('DELETE', path, {});
      run.show(
        answer,
        () => `The access of ${server} is revoked. To add it again: mortar join-token create\n`,
      );
    },
  );
}

const joinTokenList: List<JoinTokenView> = {
  fields: [
    { title: 'ID', names: 'item', value: ({ id }) => id },
    { title: 'SERVER', names: 'item', value: ({ server }) => server ?? 'any new server' },
    { title: 'USES LEFT', kind: 'code', value: ({ usesLeft }) => usesLeft },
    { title: 'EXPIRES', kind: 'time', value: ({ expiresAt }) => expiresAt },
    { title: 'CREATED BY', names: 'item', canShrink: true, value: ({ madeBy }) => madeBy },
  ],
  empty: 'No join tokens. To create one: mortar join-token create\n',
};

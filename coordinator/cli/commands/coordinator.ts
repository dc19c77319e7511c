// `mortar coordinator token`, `join`, `remove` and `list`: control which hosts are standby coordinators.
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { longestCoordinatorTtlSeconds } from '../../../shared/model/access-roles.ts';
import { delay } from '../../../shared/runtime/delay.ts';
import type { CoordinatorView } from '../../api/views/coordinator-view.ts';
import type { Client } from '../client.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readLifetime } from '../read-option.ts';
import { warn } from '../terminal.ts';

type Listed = { items: CoordinatorView[] };

/** Longer than the coordinator's own limits for its downloads. */
const joinLimitMs = 25 * minuteMs;
const settleLimitMs = 2 * minuteMs;
const lookEveryMs = 500;
const logs = 'journalctl -u mortar-coordinator -u mortar-etcd';

export function addCoordinatorCommands(program: MortarCommand): void {
  const group = program.command('coordinator').description('Add and remove standby coordinators');

  group
    .apiCommand('token', 'Create a token; print the command for the new host')
    .option('--ttl <duration>', 'Lifetime', '15m')
    .apiAction(async (run, { ttl }: { ttl: string }) => {
      const body = { ttlSeconds: readLifetime(ttl, longestCoordinatorTtlSeconds) };
      const made = await run.client.send('POST', '/v1/coordinator-tokens', body);
      if (made.opensApi)
        warn(
          run.terminal,
          'the join opens the API of this coordinator to other hosts, with TLS and tokens. To prevent that, first set host = "127.0.0.1" under [http] in coordinator.toml',
        );
      run.show(made, ({ token }) => `mortar coordinator join ${shellWord(token)}\n`);
    });

  group
    .apiCommand('join <token>', 'Make this host a standby; - reads the token from stdin')
    .apiAction(async (run, argument: string) => {
      // Imported here because its schemas take longer to load than most commands to run.
      const { readToken } = await import('../../../shared/runtime/input/read-token.ts');
      const body = { token: await readToken(argument) };
      const joined = await run.client.within(joinLimitMs).send('POST', '/v1/coordinators/join', body);
      const { id, name, adopted = [], problems = [] } = joined;
      for (const problem of problems) warn(run.terminal, problem);
      const listed = await awaitList(
        run.clientForRestarts(),
        (items) => items.some((each) => each.id === id && each.status === 'member'),
        `${name} is still joining, and the cluster works without it. Check the firewall, and here and on the leader: ${logs}`,
      );
      run.show({ ...listed, adopted, problems }, ({ items }) =>
        [
          ...(adopted.length === 0 ? [] : [`Copied from the leader: ${adopted.join(', ')}.\n`]),
          ...items.flatMap((each) =>
            each.url === undefined ? [] : [`The API of ${each.name} is at ${each.url}\n`],
          ),
          `${name} is a standby coordinator. ${describeSize(items)}\n`,
        ].join(''),
      );
    });

  group
    .apiCommand('remove <name>', 'Remove a coordinator, even if it is offline or leads')
    .apiAction(async (run, typed: string) => {
      const path = `/v1/coordinators/${encodeURIComponent(typed)}` as const;
      const { id, name } = await run.client.send('DELETE', path, {});
      await awaitList(
        run.clientForRestarts(),
        // All restart with new keys, and the last one as a single coordinator.
        (items) =>
          items.length === 0 ||
          (items.length > 1 &&
            items.some(({ state }) => state === 'leader') &&
            items.every((each) => each.id !== id && each.state !== 'offline')),
        `the removal of ${name} has begun, but its end is not confirmed. On another coordinator host, see mortar coordinator list, and: ${logs}`,
      );
      run.show(
        { id, name },
        () =>
          `${name} is removed, and the keys of the group are replaced. Servers do not obey older backups: copy the newest.\nTo delete the other secrets on its disk, run there: apt purge mortar-coordinator\n`,
      );
    });

  group.listCommand('list', 'List the coordinators of the group').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/coordinators'), coordinatorList);
  });
}

/** Coordinators restart in the meantime, so failed requests are expected. Throws `otherwise` after two minutes. */
async function awaitList(
  client: Client,
  isDone: (items: CoordinatorView[]) => boolean,
  otherwise: string,
): Promise<Listed> {
  for (
    const endsAt = performance.now() + settleLimitMs;
    performance.now() < endsAt;
    await delay(lookEveryMs)
  ) {
    const listed = await client.get('/v1/coordinators').catch(() => null);
    if (listed !== null && isDone(listed.items)) return listed;
  }
  throw new MortarError('command-timed-out', otherwise);
}

function describeSize({ length }: readonly CoordinatorView[]): string {
  return length === 2 ? 'Add a third one: with two, changes need both.' : `The group has ${length} members.`;
}

const coordinatorList: List<CoordinatorView> = {
  fields: [
    { title: 'NAME', names: 'item', value: ({ name }) => name },
    { title: 'ADDRESS', names: 'item', value: ({ address }) => address },
    { title: 'STATUS', names: 'item', value: ({ status }) => status },
    { title: 'STATE', names: 'item', value: ({ state }) => state ?? null },
    { title: 'URL', canDrop: true, value: ({ url }) => url ?? null },
  ],
  empty: 'This is a single coordinator. To add a standby: mortar coordinator token\n',
};

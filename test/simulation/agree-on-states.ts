// Checks that the command prints the state of each object that the page gets from the API, and that no state is green without reason.
import type { AddressInfo } from 'node:net';
import { expect } from 'vitest';
import { buildApi } from '../../coordinator/api/build-api.ts';
import type { Standing } from '../../coordinator/api/views/standing.ts';
import { labelOf } from '../../coordinator/columns/field.ts';
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import { serveState } from '../coordinator/api/served-state.ts';
import { runMortar } from '../coordinator/cli/run-mortar.ts';
import { buildState } from '../support/clusters/cluster-builder.ts';

type Item = Record<string, unknown> & { readonly standing: Standing };

/** For each list: the columns that name an item, the column of its state, and what an item needs to be green. */
const lists: Record<
  string,
  {
    name: (item: Item) => string;
    columns: string;
    works: (item: Item) => boolean;
    shown?: (standing: Standing) => string;
  }
> = {
  servers: {
    name: ({ name }) => `${name}`,
    columns: 'server,state,notes',
    shown: ({ word, notes, reason }) =>
      `${word} ${notes.join(', ').replace('maintenance', `$&: ${reason}`) || '-'}`,
    works: ({ isFresh }) => isFresh === true,
  },
  volumes: {
    name: ({ name }) => `${name}`,
    columns: 'volume,state',
    works: ({ status, criticalFinding }) => status === 'started' && criticalFinding === undefined,
  },
  bricks: {
    name: ({ host, path, isArbiter }) => `${host}:${path}${isArbiter ? ' (arbiter)' : ''}`,
    columns: 'brick,state',
    works: ({ isUp, isFresh }) => isUp === true && isFresh === true,
  },
  mounts: {
    name: ({ machine, at }) => `${machine} ${at}`,
    columns: 'host,mount-point,state',
    works: ({ answer, isFresh }) => answer === 'answers' && isFresh === true,
  },
  shares: { name: ({ name }) => `${name}`, columns: 'share,state', works: ({ state }) => state === 'ready' },
  plans: { name: ({ id }) => `${id}`, columns: 'plan,status', works: ({ status }) => status === 'done' },
};

export async function expectSameStates(coordination: Coordination): Promise<void> {
  // It lends its tokens and its log.
  const lender = await serveState(buildState({ servers: {}, volumes: {} }), { isActive: false });
  const api = buildApi({ ...lender.apiOptions, coordination });
  await api.listen({ host: '127.0.0.1', port: 0 });
  try {
    const url = `http://127.0.0.1:${(api.server.address() as AddressInfo).port}`;
    for (const [list, { name, columns, works, shown = labelOf }] of Object.entries(lists)) {
      const { items } = (await api.inject(`/v1/${list}?limit=500`)).json<{ items: Item[] }>();
      expect(items.filter((item) => item.standing.severity === 'good' && !works(item))).toEqual([]);
      if (items.length === 0) continue;
      const { stdout } = await runMortar([list, '--columns', columns, '--no-headers'], { url });
      const printed = stdout.trimEnd().replaceAll(/ +/g, ' ').split('\n');
      expect(printed.sort()).toEqual(items.map((item) => `${name(item)} ${shown(item.standing)}`).sort());
    }
  } finally {
    await api.close();
    lender.store.close();
  }
}

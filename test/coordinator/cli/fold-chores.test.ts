// `mortar journal` shows routine chores once, and everything else as it is.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JournalEntry } from '../../../coordinator/store/store.ts';
import { alikeServers, buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const reclaim = (server: string) => `reclaim the space that XFS has preallocated on ${server}:/bricks/b1`;
const rows = [
  ...['alpha', 'beta', 'gamma'].flatMap((server, index) => [
    [server, 'order-sent', reclaim(server)],
    [
      server,
      'outcome',
      `freed ${['0 B', '1.5 MiB', '2 GiB'][index]} on ${server} (the command took ${index}m 3s)`,
    ],
    [server, 'outcome', 'failed after 1s: xfs_spaceman is missing'],
    [server, 'order-sent', 'create the brick directory', 'grow-films-1'],
  ]),
  ['alpha', 'order-sent', 'trim the filesystems of alpha'],
];

let served: ServedState;
let url: string;
beforeAll(async () => {
  const films = { kind: 'distribute' as const, members: 1, bricks: ['gluster1:b1/films'] };
  ({ served, url } = await serveOnPort(
    buildState({ servers: alikeServers(1, { b1: {} }), volumes: { films } }),
  ));
  const journal = rows.map(([server, event, message, plan = null], index) => {
    return { at: morning + 1000 * index, volume: 'films', server, event, message, plan } as JournalEntry;
  });
  served.store.save({ journal });
});
afterAll(() => served.api.close());

const journal = async (...args: string[]) => (await runMortar(['journal', ...args], { url })).stdout;

test('similar chores are one row, apart from failures, steps of plans and other chores', async () => {
  const text = await journal();
  expect(text.match(/reclaim .*/g)).toEqual([
    `${reclaim('gamma')} [and 2 similar since 2026-11-21 10:00:00Z, on 3 servers in all]`,
  ]);
  expect(text.match(/freed .*/g)).toEqual([expect.stringMatching(/^freed 2 GiB .*and 2 similar/)]);
  expect(text.match(/failed after .*/g)).toEqual([expect.stringContaining('on 3 servers')]);
  expect(text.match(/create the brick|trim the/g)).toHaveLength(4);
  expect(text).toContain('add: -o wide');
});

test.each(['-o wide', '--json', '-o csv', '--no-headers', '--event order-sent', '--filter message~XFS'])(
  'with %s, nothing is folded',
  async (options) => {
    expect((await journal(...options.split(' '))).match(/reclaim /g)).toHaveLength(3);
  },
);

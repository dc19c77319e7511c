// The decisions that the journal records while the agents reconnect to a coordinator that has just started.
import { expect, test } from 'vitest';
import { freshReportMs } from '../../../coordinator/core/cluster/state.ts';
import { buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { serveState } from '../api/served-state.ts';

async function restart(freePercent: number) {
  const state = buildState(
    {
      servers: { gluster1: { b1: { freePercent }, b2: {} } },
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1'] } },
    },
    { policies: { vol1: { holdSeconds: 0 } }, rest: { steadySince: morning } },
  );
  const known = [...state.servers.values()];
  const servers = new Map(known.map((server) => [server.name, { ...server, beat: null, beatAt: null }]));
  const { clock, store, hear, settle } = await serveState({ ...state, servers });
  return {
    clock,
    async reconnect() {
      hear(known.flatMap(({ beat }) => beat ?? []));
      await settle();
    },
    entries: () => store.journal({ order: 'oldest-first', limit: 10, from: null }).items,
  };
}

test('a healthy volume gets no entry', async () => {
  const { reconnect, entries } = await restart(80);
  await reconnect();
  expect(entries()).toEqual([]);
});

test('a new plan is recorded at once', async () => {
  const { reconnect, entries } = await restart(12);
  await reconnect();
  expect(entries().map(({ event }) => event)).toEqual(['decided', 'plan-written']);
});

test('a volume that stays blocked is recorded once', async () => {
  const { clock, entries } = await restart(80);
  await clock.advance(2 * freshReportMs);
  expect(entries()).toMatchObject([{ message: expect.stringMatching(/^blocked: gluster1 is offline/) }]);
});

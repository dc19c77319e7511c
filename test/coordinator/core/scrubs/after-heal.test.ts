// The repair of a fenced brick proves nothing: a comparison follows it, also if its heal never ends.
import { expect, test } from 'vitest';
import { acceptUnproved, requestScrub } from '../../../../coordinator/core/scrubs/request-scrub.ts';
import { alikeServers } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, difference } from '../../../support/reports/scrub-results.ts';
import { ScrubbedPool } from './scrubbed-pool.ts';

const one = { count: 1, examples: ['/log'] };
const crashed = (): ScrubbedPool => new ScrubbedPool().crash('a', ['gluster3']);
const findingOf = ({ findings }: ScrubbedPool) => findings.find(({ code }) => code === 'brick-crashed');

function mark(pool: ScrubbedPool, status: 'fenced' | 'mended' | 'lifted', pendingHeals = 0): ScrubbedPool {
  const { crash, restartedAt } = pool.bricks.gluster3!;
  const state = status === 'fenced' && ({ fence: 'unproved', isUp: false } as const);
  pool.bricks.gluster3 = {
    restartedAt: restartedAt!,
    crash: { ...crash!, isMended: status === 'mended' },
    ...state,
  };
  pool.bricks.gluster1 = { pendingHeals };
  return pool;
}

function approveDespiteDoubt(pool: ScrubbedPool): ScrubbedPool {
  Object.assign(pool.bricks.gluster3!.crash!, { hadPendingHeals: true, isApproved: true });
  return pool;
}

test.each(['mended', 'lifted'] as const)('an equal window settles a crash that is %s', (status) => {
  const pool = mark(crashed(), 'fenced').run();
  expect([pool.tasks(), pool.crashed]).toEqual([[], ['gluster3']]);
  expect(mark(pool, status).run().tasks()).toEqual(['list 1', 'compare 1', 'close']);
  expect(pool.crashed).toEqual([]);
});

test.each([crashed(), approveDespiteDoubt(crashed())])('what the repair has missed is found', (pool) => {
  pool.finds = { differences: [difference('/a')] };
  expect(mark(pool, 'mended').run(20).crashed).toEqual(['gluster3']);
  expect(pool.differs).toBeDefined();
  expect(findingOf(pool)?.remedy).toContain('copies-differ');
});

test('busy names hold it up only after a doubt, or without a repair', () => {
  const pools = [
    mark(crashed(), 'mended'),
    mark(approveDespiteDoubt(crashed()), 'mended'),
    mark(crashed(), 'lifted'),
  ];
  for (const pool of pools) pool.finds = { busy: one };
  expect(pools.map((pool) => pool.run().crashed.length)).toEqual([0, 1, 1]);
});

test('a name that has differed holds it up while it is busy', () => {
  const pool = mark(crashed(), 'mended');
  pool.finds = { busy: one, unconfirmed: 1 };
  expect(pool.run().crashed).toEqual(['gluster3']);
});

test.each(['mended', 'lifted'] as const)('a heal that never ends can be accepted if %s', (status) => {
  const pool = mark(crashed(), status, 1);
  pool.finds = { healing: one };
  expect(pool.run(12, 10_000).crashed).toEqual(['gluster3']);
  expect(findingOf(pool)?.command?.text).toBe('mortar volume scrub vol1 --accept');
  expect(pool.ask(acceptUnproved)).toBeNull();
  expect(pool.run().crashed).toEqual([]);
});

test.each([
  { kind: 'disperse', members: 6, redundancy: 2 },
  { kind: 'replicate', members: 4 },
] as const)('the heal of an untested type is only proposed: %j', (type) => {
  const bricks = Array.from({ length: type.members }, (_, at) => `gluster${at + 1}:b1/vol1`);
  const cluster = { ...clusterWith({ ...type, bricks }), servers: alikeServers(6, { b1: {} }) };
  expect(findingOf(mark(new ScrubbedPool(cluster).crash('a', ['gluster3']), 'fenced').run())).toMatchObject({
    sentence: expect.stringContaining('untested'),
    actions: [{ kind: 'repair' }],
  });
});

test('a difference that the heal after the repair removes ends within a minute', () => {
  const pool = mark(crashed(), 'mended');
  pool.finds = { differences: [difference('/moved/inner/file')] };
  expect(pool.run().differs).toBeDefined();
  pool.finds = {};
  expect([pool.run(40).differs, pool.crashed]).toEqual([undefined, []]);
});

test('a requested scrub is not dropped between the end of a fence and the start of its brick', () => {
  const pool = mark(crashed(), 'fenced').run();
  expect(pool.ask((state, volume, now) => requestScrub(state, volume, false, now))).toBeNull();
  Object.assign(mark(pool, 'mended').bricks.gluster3!, { isUp: false });
  expect(pool.run().view().running).toMatchObject({ reason: 'request' });
});

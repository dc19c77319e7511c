// A dispersed subvolume is scrubbed after its heal, and health is not OK before that.
import { expect, test } from 'vitest';
import { areHealsWrong } from '../../../../coordinator/core/cluster/scrubs.ts';
import { hasLasted } from '../../../../coordinator/core/health/follow-findings.ts';
import { healthOf } from '../../../../coordinator/core/health/health-of.ts';
import { conditionOf } from '../../../../coordinator/core/health/volume-condition.ts';
import { cancelScrub } from '../../../../coordinator/core/scrubs/request-scrub.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Difference } from '../../../../shared/model/report/scrub.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { directory, fragment } from '../../../support/reports/differing-copies.ts';
import { clusterWith, difference } from '../../../support/reports/scrub-results.ts';
import { ScrubbedPool } from './scrubbed-pool.ts';

const one = { count: 1, examples: ['/log'] };
const scrub = ['list 1', 'compare 1', 'close'];
const dispersed = () => new ScrubbedPool(clusterWith({ kind: 'disperse', redundancy: 1 }));
const isUnchecked = ({ findings }: ScrubbedPool) => findings.some(({ code }) => code === 'heal-unchecked');

/** gluster3 is down while the others get `pendingHeals`, and returns. */
function afterOutage(pool = dispersed(), pendingHeals = 3): ScrubbedPool {
  Object.assign(pool.bricks, { gluster1: { pendingHeals }, gluster3: { isUp: false } });
  Object.assign(pool.run(2).bricks, { gluster1: {}, gluster3: {} });
  return pool;
}

test.each(['off', 'auto'] as const)('in mode %s, a scrub of what has changed ends the warning', (mode) => {
  const pool = afterOutage();
  pool.spec = { policies: { vol1: { mode } } };
  expect([isUnchecked(pool.run(1)), healthOf(pool.findings)]).toEqual([true, 'warning']);
  expect(pool.orders[0]?.scope).toMatchObject({ readsContent: true, since: morning + 1000 - minuteMs });
  expect([pool.run(20).tasks(), healthOf(pool.findings)]).toEqual([scrub, 'ok']);
});

test('the warning of a reboot is not sent', () => {
  expect(hasLasted('heal-unchecked', 30 * minuteMs)).toBe(false);
});

test('replicas, and an outage without writes, cost no scrub', () => {
  const pools = [afterOutage(new ScrubbedPool()), afterOutage(dispersed(), 0)];
  expect(pools.map((pool) => pool.run().tasks())).toEqual([[], []]);
});

test('all content is read after a rebuild', () => {
  const pool = dispersed();
  const { volume } = viewCluster(pool.state(), pool.now).volumes[0]!;
  pool.spec = { rest: { rebuildingSince: { [`${volume.id} gluster3:${volume.bricks[2]?.path}`]: morning } } };
  expect([pool.run().tasks(), isUnchecked(pool)]).toEqual([[], false]);
  pool.spec = {};
  expect(pool.run(1).orders[0]?.scope).toMatchObject({ readsContent: true, since: null });
});

test('busy files do not hold it up, but pending heals do', () => {
  const [busy, healing] = [afterOutage(), afterOutage()];
  [busy.finds, healing.finds] = [{ busy: one }, { healing: one }];
  expect([busy, healing].map((pool) => isUnchecked(pool.run(10)))).toEqual([false, true]);
  healing.finds = {};
  expect([isUnchecked(healing.run(20)), healing.tasks()]).toEqual([false, [...scrub, ...scrub]]);
});

test('a second outage begins it again, with the changes of both', () => {
  const pool = afterOutage();
  pool.isSlow = true;
  const [first] = pool.run().orders;
  afterOutage(pool).isSlow = false;
  const last = pool.run(10).orders.findLast(({ task }) => task === 'list');
  expect([last?.scrub === first?.scrub, last?.scope?.since, isUnchecked(pool)]).toEqual([
    false,
    first?.scope?.since,
    false,
  ]);
});

test('an operator can cancel it', () => {
  const pool = afterOutage();
  pool.isSlow = true;
  expect(pool.run().ask(cancelScrub)).toBeNull();
  expect(isUnchecked(pool.run(30))).toBe(false);
});

const copies = [fragment(5000, '2'), fragment(5000, '2'), fragment(5000, '2', 512)];
const torn = (change: Partial<Difference> = {}) => difference('/a', { aspects: ['size'], copies, ...change });
const behind = difference('/d', {
  aspects: ['version'],
  copies: ['2', '2', '1'].map((version) => directory({ version })),
});

test.each<[string, boolean, Difference[]]>([
  ['a wrong fragment on the healed brick', true, [torn()]],
  ['the version of a directory there too', true, [torn(), behind]],
  ['a wrong one on another brick too', false, [torn(), torn({ outliers: [0] })]],
  ['one that cannot be named', false, [torn({ outliers: [] })]],
  ['a name that a brick lacks', false, [torn({ aspects: ['name'], copies: copies.with(2, null as never) })]],
])('%s is certain: %s', (_, isCertain, differences) => {
  const pool = afterOutage();
  pool.finds = { differences };
  const state = pool.run().state();
  expect(pool.differs).toBeDefined();
  expect(areHealsWrong(state, viewCluster(state, pool.now).volumes[0]!)).toBe(isCertain);
});

test('healed fragments do not outvote each other', () => {
  const pool = afterOutage();
  Object.assign(pool.bricks, { gluster1: { pendingHeals: 3 }, gluster2: { isUp: false } });
  Object.assign(pool.run(2).bricks, { gluster1: {}, gluster2: {} });
  pool.finds = { differences: [torn()] };
  const state = pool.run().state();
  expect([
    pool.differs !== undefined,
    areHealsWrong(state, viewCluster(state, pool.now).volumes[0]!),
  ]).toEqual([true, false]);
});

test('the healed brick is no copy until its scrub', () => {
  const pool = afterOutage();
  const words = () => conditionOf(viewCluster(pool.state(), pool.now).volumes[0]!)?.sentence;
  pool.run(1);
  expect(words()).toBe('subvolume 1 has 2 of 3 copies, 1 unchecked after a heal');
  pool.run(20);
  expect(words()).toBe('');
});

test.each([false, true])(
  'marks that two bricks have without a known outage, only of busy files: %s',
  (isOnlyBusy) => {
    const pool = dispersed();
    const source = { pendingHeals: 3, lingeringHeals: 3, isOnlyBusy };
    Object.assign(pool.bricks, { gluster1: source, gluster2: source });
    Object.assign(pool.run(2).bricks, { gluster1: {}, gluster2: {} });
    expect(pool.run(20).tasks()).toEqual(isOnlyBusy ? [] : scrub);
  },
);

test('a doubtful difference gets a second look soon, after which the others are certain', () => {
  const pool = afterOutage();
  const isCertain = () => areHealsWrong(pool.state(), viewCluster(pool.state(), pool.now).volumes[0]!);
  pool.finds = { differences: [torn(), { ...behind, outliers: [] }] };
  expect([pool.run().differs !== undefined, isCertain()]).toEqual([true, false]);
  pool.finds = { differences: [torn()] };
  expect([pool.run(25).differs !== undefined, isCertain()]).toEqual([true, true]);
  pool.finds = {};
  expect(healthOf(pool.scrub().run(60).findings)).toBe('ok');
});

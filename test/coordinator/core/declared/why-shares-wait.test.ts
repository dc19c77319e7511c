// Failed changes of shares are tried again, and do not hold back others.
import { beforeEach, expect, test } from 'vitest';
import { shareFailures } from '../../../../coordinator/core/declared/why-shares-wait.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Order } from '../../../../shared/model/plan/order.ts';
import type { Share, ShareName } from '../../../../shared/model/share/share.ts';
import type { ShareChanges } from '../../../../shared/model/share/share-intents.ts';
import { alikeServers, morning } from '../../../support/clusters/cluster-builder.ts';
import { photos } from '../../../support/clusters/shared-volume.ts';
import { activate, createPool, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';

const archive = { ...photos, name: 'archive' as ShareName };
let pool: SimulatedPool;
let changes: ShareChanges;
beforeEach(() => {
  const bricks = [1, 2, 3].map((n) => `gluster${n}:b1/films`);
  const films = { kind: 'replicate', members: 3, bricks } as const;
  pool = createPool({ servers: alikeServers(3, { b1: { freePercent: 50 } }), volumes: { films } });
  changes = { deleted: [], adopted: [], changedAt: morning };
});

const rest = (shares: readonly Share[]) => ({ rest: { shares, shareChanges: changes } });

/** Activates when the coordinator would, for `ms`, but at most 1,000 times while it is quiet. Returns the last waiting sentences. */
function runFor(ms: number, shares: readonly Share[]): string[] {
  const until = pool.now + ms;
  while (true) {
    const { wakeAt, findings, orders, plans } = activate(pool, rest(shares));
    const isQuiet = orders.length === 0 && plans.length === 0;
    const next = isQuiet ? Math.max(pool.now + Math.max(1000, ms / 1000), wakeAt ?? until) : pool.now + 1000;
    if (next >= until) {
      pool.now = until;
      return findings.filter(({ code }) => code === 'not-as-declared').map(({ sentence }) => sentence);
    }
    pool.now = next;
  }
}

function attemptsAt(name: ShareName): number[] {
  const own = pool.orders.filter(({ step }) => step.kind === 'set-share' && step.share === name);
  return own.map(({ issuedAt }) => Math.round((issuedAt - morning) / minuteMs));
}
const failing =
  (name: ShareName | 'clients') =>
  ({ step }: Order) =>
    (step.kind === 'set-share' ? step.share : 'clients') === name ? 'failed' : undefined;
const optionOf = () => pool.cluster.volumes.films?.options?.['auth.allow'] ?? '';

test('a share that fails is tried ten times with growing pauses, and others are ready at once', () => {
  pool.interfere = failing(archive.name);
  const [sentence] = runFor(10 * minuteMs, [archive, photos]);
  expect(optionOf()).toContain('/shares/photos(10.0.5.*)');
  expect(optionOf()).not.toContain('archive');
  expect(attemptsAt(photos.name)).toHaveLength(1);
  expect(attemptsAt(archive.name)).toEqual([0, 1, 3, 7]);
  expect(sentence).toMatch(/archive: .*words for failed.*\. Attempt 5 of 10 follows at .*:1\d:\d\dZ/);
  const [last] = runFor(10 * hourMs, [archive, photos]);
  expect(attemptsAt(archive.name)).toHaveLength(10);
  expect(last).toContain(
    'There is no further attempt after 10. To try again, run: mortar share resize archive',
  );
  const state = stateOf(pool, rest([archive, photos]));
  const failureOf = shareFailures(state, viewCluster(state, pool.now), photos.volume);
  expect(failureOf(archive.name)).toMatchObject({ why: "Gluster's words for failed" });
  expect(failureOf(photos.name)).toBeNull();
});

test('a share that can be set up later is ready without hands', () => {
  pool.interfere = failing(photos.name);
  runFor(5 * minuteMs, [photos]);
  pool.interfere = () => undefined;
  expect(runFor(5 * minuteMs, [photos])).toEqual([]);
  expect(optionOf()).toContain('/shares/photos(10.0.5.*)');
});

test('a change by an operator is tried at once', () => {
  pool.interfere = failing(photos.name);
  runFor(10 * hourMs, [photos]);
  changes = { ...changes, changedAt: pool.now };
  pool.interfere = () => undefined;
  expect(runFor(minuteMs, [photos])).toEqual([]);
  expect(attemptsAt(photos.name)).toHaveLength(11);
});

test('clients that cannot be set are tried again, and the limit of a deleted share stays until then', () => {
  runFor(minuteMs, [archive]);
  const deleted = [{ ...archive, deletesFiles: false, deletedAt: pool.now }];
  changes = { deleted, adopted: [], changedAt: pool.now };
  pool.interfere = failing('clients');
  const [sentence] = runFor(minuteMs, [photos]);
  expect(sentence).toContain('the clients of all shares: ');
  expect(pool.cluster.volumes.films?.shares).toHaveLength(2);
  pool.interfere = () => undefined;
  runFor(minuteMs, [photos]);
  expect(pool.cluster.volumes.films?.shares).toMatchObject([{ name: 'photos' }]);
});

test('the files of a deleted share are not deleted again and again if that fails', () => {
  changes = {
    deleted: [{ ...archive, deletesFiles: true, deletedAt: morning }],
    adopted: [],
    changedAt: morning,
  };
  pool.interfere = failing(archive.name);
  runFor(10 * minuteMs, [photos]);
  expect(attemptsAt(archive.name)).toEqual([0, 1, 3, 7]);
});

test('an option that cannot be set is named, and is no failure of a share', () => {
  pool.interfere = ({ step }) =>
    step.kind === 'set-option' && step.option === 'cluster.lookup-optimize' ? 'failed' : undefined;
  const [sentence] = runFor(2 * minuteMs, [photos]);
  expect(optionOf()).toContain('/shares/photos(10.0.5.*)');
  const state = stateOf(pool, rest([photos]));
  expect(shareFailures(state, viewCluster(state, pool.now), photos.volume)(photos.name)).toBeNull();
  expect(sentence).toContain("cluster.lookup-optimize: Gluster's words for failed");
});

test('a new share waits until the merging of writes can be stopped, and names the option', () => {
  pool.interfere = ({ step }) =>
    step.kind === 'set-option' && step.option === 'performance.aggregate-size' ? 'failed' : undefined;
  runFor(2 * minuteMs, [photos]);
  expect(attemptsAt(photos.name)).toEqual([]);
  expect(optionOf()).not.toContain('photos');
  const state = stateOf(pool, rest([photos]));
  expect(shareFailures(state, viewCluster(state, pool.now), photos.volume)(photos.name)?.why).toBe(
    "performance.aggregate-size: Gluster's words for failed",
  );
  pool.interfere = () => undefined;
  expect(runFor(5 * minuteMs, [photos])).toEqual([]);
  expect(optionOf()).toContain('/shares/photos(10.0.5.*)');
});

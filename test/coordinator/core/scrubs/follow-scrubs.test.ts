// A scrub from its request to its result, and what ends the finding about differences.
import { describe, expect, test } from 'vitest';
import { differencesOf } from '../../../../coordinator/core/cluster/scrubs.ts';
import { acceptUnproved, cancelScrub } from '../../../../coordinator/core/scrubs/request-scrub.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import { onServer } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, difference, threeBricks } from '../../../support/reports/scrub-results.ts';
import { gluster, healing, taskOn } from '../../../support/reports/section-changes.ts';
import { ScrubbedPool } from './scrubbed-pool.ts';

function slow(pool = new ScrubbedPool()): ScrubbedPool {
  pool.isSlow = true;
  return pool.scrub().run(2);
}

function differing(paths = ['/a'], pool = new ScrubbedPool()): ScrubbedPool {
  pool.finds = { differences: paths.map((path) => difference(path)) };
  pool.scrub(true).run().tasks();
  return pool;
}

test('equal copies are proved for what was compared, and the lists are deleted', () => {
  const pool = new ScrubbedPool().scrub().run();
  expect(pool.tasks()).toEqual(['list 1', 'compare 1', 'close']);
  expect(pool.view()).toMatchObject({
    ...{ verdict: 'equal', running: null, sentence: 'the copies of vol1 were equal (1200 names: metadata)' },
    proved: { metadataAt: expect.any(Number), contentAt: null },
  });
  const { proved } = pool.scrub(true).run().view();
  expect(proved.contentAt).toBe(proved.metadataAt);
  expect(pool.parts.size).toBe(0);
});

test.each(['busy', 'healing', 'unreadable'])('a name that is %s prevents the proof', (kind) => {
  const pool = new ScrubbedPool();
  pool.finds = { [kind]: { count: 1, examples: ['/log'] } };
  expect(pool.scrub().run().view()).toMatchObject({
    ...{ verdict: 'unproved', proved: { metadataAt: null } },
    sentence: expect.stringMatching(/not proved equal: 1 name .* \(\/log\)$/),
  });
  expect(pool.differs).toBeUndefined();
});

test('a volume is proved only when all its subvolumes are', () => {
  const pool = new ScrubbedPool(
    clusterWith({ bricks: [...threeBricks('vol1'), ...threeBricks('vol1', 'b2')] }),
  );
  pool.scrub();
  while (pool.view().endedAt === null) pool.run(1);
  expect(pool.view()).toMatchObject({ isRunning: true, proved: { metadataAt: null } });
  expect(pool.run().view()).toMatchObject({ isRunning: false, proved: { metadataAt: expect.any(Number) } });
});

test('the slowest brick gives the time left', () => {
  expect(slow().view().running).toMatchObject({
    percent: 25,
    names: 300,
    timeLeftMs: 90_000,
    whyPaused: null,
  });
});

test.each([
  ['heals are pending', { change: healing('vol1', 'gluster3') }],
  ['a rebalance', { change: taskOn('gluster2', { status: 'started' }) }],
  ['gluster3:/bricks/b1/vol1 must be up', { silentMs: { gluster3: 60_000 } }],
])('it pauses and resumes: %s', (why, spec) => {
  const pool = slow();
  pool.spec = spec;
  expect(pool.run().tasks()).toEqual(['list 1', 'pause']);
  expect(pool.view().running?.whyPaused).toContain(why);
  Object.assign(pool, { spec: {}, isSlow: false });
  pool.parts.clear();
  expect(pool.run(8, 10_000).view().verdict).toBe('equal');
});

test('a pause of a day is a finding, but a short one in a long scrub is not', () => {
  const pool = slow().run(30, hourMs);
  const incomplete = () => pool.findings.find(({ code }) => code === 'scrub-incomplete')?.sentence;
  pool.spec = { change: taskOn('gluster2', { status: 'started' }) };
  pool.run(23, hourMs);
  expect(incomplete()).toBeUndefined();
  pool.restartCoordinator().run(3, hourMs);
  expect(incomplete()).toMatch(/^the scrub of vol1 has been paused since .*: a rebalance/);
  pool.spec = {};
  pool.run(1);
  expect(incomplete()).toBeUndefined();
});

test('a few heals that never end delay it by a minute', () => {
  const pool = new ScrubbedPool();
  pool.bricks.gluster1 = { pendingHeals: 3 };
  expect(pool.scrub().run(5, 10_000).orders).toEqual([]);
  expect(pool.run(5, 10_000).view().running).toBeNull();
});

test('the few marks of a busy dispersed set do not pause it', () => {
  const pool = new ScrubbedPool(clusterWith({ kind: 'disperse', redundancy: 1 }));
  pool.bricks.gluster1 = { pendingHeals: 3, lingeringHeals: 2 };
  expect(pool.scrub().run().view().verdict).toBe('equal');
});

test('it waits for an interrupted move, whose copies can differ until it is settled', () => {
  const pool = new ScrubbedPool();
  const unsettledMoves = [{ volumeId: volumeIdOf('vol1'), message: 'a brick has crashed' }];
  pool.spec = {
    change: onServer(
      'gluster2',
      gluster(() => ({ unsettledMoves })),
    ),
  };
  expect(pool.scrub().run().tasks()).toEqual([]);
  expect(pool.view().running?.whyPaused).toContain('an interrupted move');
  pool.spec = {};
  expect(pool.run().view().verdict).toBe('equal');
});

test('a frozen cluster gets no order', () => {
  const pool = new ScrubbedPool();
  pool.spec = { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } };
  expect(pool.scrub().run().tasks()).toEqual([]);
  expect(pool.view().running?.whyPaused).toBe('the cluster is frozen');
});

test('a new rate applies to the scrub in progress', () => {
  const pool = slow();
  pool.spec = { policies: { vol1: { scrub: { ...defaultPolicy.scrub, bytesPerSecond: null } } } };
  expect(pool.run().orders.at(-1)?.scope?.bytesPerSecond).toBeNull();
  expect(pool.tasks()).toEqual(['list 1', 'pause', 'list 1']);
});

test('a list that takes days is never interrupted, also not by a restart of the coordinator', () => {
  const pool = slow();
  expect(pool.run(60, hourMs).tasks()).toEqual(['list 1']);
  expect(pool.restartCoordinator().run().tasks()).toEqual([]);
});

test('after restarts of the coordinator and an agent, the same scrub goes on', () => {
  const pool = slow();
  for (const [brick, part] of pool.parts) pool.parts.set(brick, { ...part, running: null });
  pool.isSlow = false;
  expect(pool.restartCoordinator().scrub().run().view().verdict).toBe('equal');
  expect(new Set(pool.orders.map(({ scrub }) => scrub)).size).toBe(1);
});

test('a cancelled scrub proves nothing, and leaves nothing', () => {
  const pool = slow();
  expect(pool.ask(cancelScrub)).toBeNull();
  expect(pool.run().view()).toMatchObject({ verdict: 'cancelled', proved: { metadataAt: null } });
  expect(pool.parts.size).toBe(0);
  expect(pool.ask(cancelScrub)).toBe('no scrub of vol1 is in progress');
});

test('a brick that keeps failing ends it', () => {
  const pool = new ScrubbedPool();
  pool.problem = 'no space for the list';
  expect(pool.scrub().run().view().running?.whyPaused).toContain('no space for the list');
  expect(pool.run(10, 20_000).view()).toMatchObject({ verdict: 'failed', running: null });
  const codes = () => pool.findings.map(({ code }) => code);
  expect(codes()).toContain('scrub-incomplete');
  pool.problem = null;
  pool.scrub().run();
  expect(codes()).not.toContain('scrub-incomplete');
});

test('a scrub waits for an agent of another release', () => {
  const pool = new ScrubbedPool();
  pool.spec = {
    change: (report) => (report.server === 'gluster2' ? { ...report, agentVersion: '0.3.0' } : report),
  };
  pool.scrub().run(20, 12 * hourMs);
  expect(pool.orders).toEqual([]);
  expect(pool.view().running?.whyPaused).toMatch(/^mortar-agent on gluster2 must first have the release/);
});

describe('differences', () => {
  test('are a finding with paths, and the repair gets their details', () => {
    const pool = differing(['/a', '/b', '/c', '/d']);
    expect(pool.differs?.sentence).toBe('the copies of 4 names in vol1 differ: /a, /b, /c and 1 more');
    const state = pool.state();
    const [set] = differencesOf(state, viewCluster(state, pool.now).volumes[0]!);
    expect(set?.differences).toEqual(pool.finds.differences);
    expect(pool.ask(acceptUnproved)).toContain('mortar repair copies-differ vol1');
  });

  test('of fragments say what cannot be named', () => {
    const pool = new ScrubbedPool(clusterWith({ kind: 'disperse', redundancy: 1 }));
    pool.finds = { differences: [difference('/a', { outliers: [] })] };
    expect(pool.scrub(true).run().differs).toMatchObject({
      sentence: expect.stringContaining('the wrong fragment cannot be named with redundancy 1'),
      cause: expect.stringContaining('only with a redundancy of 2'),
    });
  });

  test('of content are not ended by a scrub of metadata, which looks at them again', () => {
    const pool = differing().scrub(false).run();
    expect(pool.orders.map(({ scope }) => scope?.readsContent)).not.toContain(false);
    expect(pool.tasks()).toEqual(['list 2', 'compare 2']);
    expect(pool.differs).toBeDefined();
  });

  test('outlast the lists on the bricks, a cancelled scrub and a replaced brick', () => {
    const pool = differing();
    pool.isSlow = true;
    pool.scrub(true).run().ask(cancelScrub);
    expect(pool.run().view()).toMatchObject({ differing: 1, differences: [] });
    pool.cluster = clusterWith({ bricks: threeBricks('vol1').with(2, 'gluster3:b2/vol1') });
    expect(pool.run().differs).toBeDefined();
    Object.assign(pool, { isSlow: false, finds: {} });
    pool.parts.clear();
    expect(pool.run(8, 30_000).differs).toBeUndefined();
    expect(pool.orders.findLast(({ scope }) => scope)?.scope?.readsContent).toBe(true);
  });

  test.each([
    ['copies-differ', 'level-copies'],
    ['brick-tampered', 'repair-files'],
  ])('are compared again after each repair of %s, until none is left', (code, kind) => {
    const pool = differing();
    const repair = (status: string, stepStatus: string): void => {
      const { id: volumeId, name: volume } = viewCluster(pool.state(), pool.now).volumes[0]!.volume;
      const goal = { kind: 'repair', code, subject: volume, volumes: [{ volume, volumeId }] };
      const steps = [{ status: stepStatus, attempts: 1, endedAt: pool.now }];
      const record = {
        plan: { id: 'plan', goal, steps: [{ kind, changes: [], sharded: [], names: [], files: [] }] },
        status,
        steps,
        endedAt: pool.now,
        startedAt: 0,
      };
      pool.spec = { rest: { plans: new Map([['plan', record]]) as unknown as Map<never, PlanRecord> } };
    };
    pool.finds = { differences: [difference('/next')] };
    repair('done', 'done');
    expect(pool.run().tasks()).toEqual(['list 2', 'compare 2']);
    expect(pool.differs?.sentence).toContain('/next');
    pool.finds = {};
    repair('failed', 'failed');
    expect(pool.run().tasks()).toEqual(['list 3', 'compare 3', 'close']);
    expect(pool.view()).toMatchObject({ verdict: 'equal', proved: { contentAt: expect.any(Number) } });
    expect(pool.differs).toBeUndefined();
  });

  test.each(['busy', 'healing', 'unreadable'])('stay while their name is %s', (kind) => {
    const pool = differing();
    pool.finds = { [kind]: { count: 1, examples: ['/a'] }, unconfirmed: 1 };
    expect(pool.scrub().run().differs?.sentence).toContain('are not yet proved equal: /a');
    pool.finds = {};
    expect(pool.run(12, 10_000).differs).toBeUndefined();
  });

  test('end although another file is always busy, but without a proof', () => {
    const pool = new ScrubbedPool();
    const busy = { count: 1, examples: ['/log'] };
    pool.finds = { busy, differences: [difference('/a')] };
    pool.scrub(true).run().finds = { busy };
    expect(pool.scrub().run().view()).toMatchObject({ verdict: 'unproved', proved: { metadataAt: null } });
    expect(pool.differs).toBeUndefined();
  });

  test.each([
    ['another look', false, { unconfirmed: 1 }],
    ['a new scrub', true, {}],
  ])('stay if %s finds them busy under another name', (_, isNew, counted) => {
    const pool = new ScrubbedPool();
    pool.finds = { busy: { count: 1, examples: ['/log'] }, differences: [difference('/a')] };
    pool.scrub(true).run().finds = { busy: { count: 1, examples: ['/renamed'] }, ...counted };
    expect(pool.scrub(isNew).run().differs).toBeDefined();
    expect(pool.run(12, 10_000).differs).toBeDefined();
    pool.finds = {};
    expect(pool.run(12, 60_000).differs).toBeUndefined();
  });

  test('that a new scrub finds busy outlast the others that it finds', () => {
    const pool = differing();
    const busy = { count: 1, examples: ['/a'] };
    pool.finds = { busy, differences: [difference('/b')] };
    pool.scrub(true).run().finds = { busy };
    expect(pool.scrub().run().differs).toBeDefined();
  });

  test('end by a new scrub that only finds busy what was busy before', () => {
    const pool = new ScrubbedPool();
    const busy = { count: 1, examples: ['/log'] };
    pool.finds = { busy, differences: [difference('/a')] };
    pool.scrub(true).run().finds = { busy };
    expect(pool.scrub(true).run().differs).toBeUndefined();
  });

  test('that stay are looked at ever more rarely', () => {
    const looks = differing()
      .run(200, hourMs / 2)
      .tasks()
      .filter((task) => task.startsWith('compare'));
    expect(looks.length).toBeGreaterThan(3);
    expect(looks.length).toBeLessThan(9);
  });
});

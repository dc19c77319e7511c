// After a crash, only a comparison or an operator ends it.
import { expect, test } from 'vitest';
import { acceptUnproved, cancelScrub } from '../../../../coordinator/core/scrubs/request-scrub.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith, difference } from '../../../support/reports/scrub-results.ts';
import { healing } from '../../../support/reports/section-changes.ts';
import { ScrubbedPool } from './scrubbed-pool.ts';

test.each(['off', 'plan', 'auto'] as const)('equal recent files settle it with mode=%s', (mode) => {
  const pool = new ScrubbedPool().crash('a');
  pool.spec = { policies: { vol1: { mode } } };
  expect(pool.run().orders[0]?.scope).toMatchObject({ readsContent: true, since: morning - 960_000 });
  expect([pool.crashed, pool.parts.size]).toEqual([[], 0]);
  expect(pool.view()).toMatchObject({
    proved: { metadataAt: expect.any(Number), contentAt: null },
    unknowns: [expect.stringContaining('even equal copies can lack the same writes')],
  });
});

test('differences keep it open until they are gone', () => {
  const pool = new ScrubbedPool().crash('a');
  pool.finds = { differences: [difference('/a')] };
  expect(pool.run(20).differs).toBeDefined();
  expect(pool.ask(acceptUnproved)).toContain('differ');
  expect(pool.crashed).toHaveLength(3);
  pool.finds = {};
  expect(pool.scrub().run(10).tasks()).toEqual(['list 1', 'compare 1', 'list 2', 'compare 2', 'close']);
  expect([pool.crashed, pool.differs]).toEqual([[], undefined]);
});

test('it waits for the last server', () => {
  const pool = new ScrubbedPool().crash('a', ['gluster1', 'gluster2']);
  pool.spec = { silentMs: { gluster3: 60_000 } };
  expect(pool.run().orders).toEqual([]);
  expect(pool.ask(acceptUnproved)).toContain('has not finished');
  pool.spec = {};
  expect(pool.crash('a').run().crashed).toEqual([]);
});

test('a second crash voids the comparison of the first', () => {
  const pool = new ScrubbedPool().crash('a').run(2);
  pool.isSlow = true;
  expect(pool.crash('b').run(20).crashed).toHaveLength(3);
  expect(new Set(pool.orders.map(({ scrub }) => scrub)).size).toBe(2);
  expect(pool.ask(cancelScrub)).toContain('cannot be cancelled');
});

test('a scrub from before the crash is no proof', () => {
  const pool = new ScrubbedPool().scrub(true).run(2);
  pool.isSlow = true;
  expect(pool.crash('a').run().crashed).toHaveLength(3);
  expect(pool.view().running?.reason).toBe('crash');
});

test('a fenced brick is left to its repair, and a scrub waits for it', () => {
  const pool = new ScrubbedPool().crash('a', ['gluster3']).scrub(true).fence('gluster3').run();
  expect([pool.orders, pool.crashed]).toEqual([[], ['gluster3']]);
  expect(pool.view().running?.whyPaused).toContain('must be up');
});

test('heals that never end delay it by a minute', () => {
  const pool = new ScrubbedPool().crash('a');
  pool.spec = { change: healing('vol1') };
  expect(pool.run(5, 10_000).orders).toEqual([]);
  expect(pool.run(5, 10_000).orders).not.toEqual([]);
});

test('names that cannot be judged keep it open, until an operator accepts them', () => {
  const pool = new ScrubbedPool().crash('a');
  pool.finds = { busy: { count: 1, examples: ['/log'] } };
  expect(pool.run(20, 5000).tasks()).toContain('compare 3');
  expect(pool.crashed).toHaveLength(3);
  expect(pool.view()).toMatchObject({ verdict: 'unproved', canAccept: true });
  expect(pool.ask(acceptUnproved)).toBeNull();
  expect([pool.run().crashed, pool.parts.size]).toEqual([[], 0]);
});

test('the finding says what is unknown, and what an operator has to do', () => {
  const pool = new ScrubbedPool().crash('a');
  const finding = () => pool.findings.find(({ code }) => code === 'brick-crashed');
  pool.run(1);
  expect(finding()).toMatchObject({
    isAutomatic: true,
    sentence: expect.stringContaining('even equal copies'),
  });
  pool.finds = { unreadable: { count: 1, examples: ['/a'] } };
  pool.run();
  expect(finding()?.command?.text).toBe('mortar volume scrub vol1 --accept');
  pool.finds = { differences: [difference('/a')] };
  pool.run(6, 10_000);
  expect(finding()?.remedy).toContain('copies-differ');
});

test('survivors with known differences heal a crashed brick only after an approval', () => {
  const pool = new ScrubbedPool();
  pool.finds = { differences: [difference('/a')] };
  const { findings } = pool.scrub(true).run().crash('a', ['gluster1']).fence('gluster1').run();
  expect(findings.find(({ code }) => code === 'brick-crashed')).toMatchObject({
    sentence: expect.stringContaining('the copies differed before'),
    actions: [{ kind: 'repair' }],
  });
});

test('an equal window does not end older differences', () => {
  const pool = new ScrubbedPool();
  pool.finds = { differences: [difference('/old')] };
  pool.scrub(true).run().crash('a').finds = {};
  while (pool.crashed.length > 0) pool.run(1);
  expect(pool.differs).toBeDefined();
  pool.finds = { differences: [difference('/old')] };
  expect(pool.run().view().differences).toMatchObject([{ path: '/old' }]);
});

test('without copies, it says what is unknown, and ends after an hour or when accepted', () => {
  const create = () =>
    new ScrubbedPool(clusterWith({ kind: 'distribute', members: 1 })).crash('a', ['gluster2']).run();
  const pool = create();
  expect(pool.crashed).toEqual(['gluster2']);
  expect(pool.run(2, hourMs / 2).crashed).toEqual([]);
  expect(pool.view().unknowns).toEqual([
    expect.stringMatching(/^vol1 has no copies, .* 2026-11-21 09:44:00Z/),
  ]);
  const accepted = create();
  expect(accepted.ask(acceptUnproved)).toBeNull();
  expect([accepted.run().crashed, accepted.orders]).toEqual([[], []]);
});

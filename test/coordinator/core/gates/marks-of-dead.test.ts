// Which marks on gluster1 hold back the replacement of the dead brick of gluster3, or the end of its heal.
import { expect, test } from 'vitest';
import { alikeServers, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { bricksOn, data, preview, replica, third } from '../../../support/plans/replacement-cases.ts';
import { run, started } from '../../../support/plans/running-replacement.ts';

const withDeadProcess = replica({ ...alikeServers(2, data), gluster3: { b1: { isDown: true }, b2: {} } });

function marked(blamed: string, { isNameless = false, count = 1, ageMs = 60_000 } = {}): StateSpec {
  const gfid = 'ab12cd34-0000-4000-8000-000000000001';
  const copy = {
    gfid,
    type: 'file',
    isNameless,
    blames: { data: [`${blamed}:/bricks/b1/vol1-1`], metadata: [], names: [] },
  };
  const since = morning - ageMs;
  const entry = {
    gfid,
    path: null,
    isSampled: true,
    markedSince: since,
    copy,
    atPath: null,
    parent: null,
    sameSince: { copy: since, path: since },
  };
  const heals = { startedAt: morning, earlier: { at: since, count }, entries: [entry] };
  return bricksOn('gluster1', { pendingHeals: count, lingeringHeals: count, heals });
}

test.each([
  ['a mark for the dead brick', 'proposed', marked('gluster3')],
  ['a mark of a file without a name', 'proposed', marked('gluster2', { isNameless: true })],
  ['a mark for a living brick', 'blocked', marked('gluster2')],
  ['marks that were not all inspected', 'blocked', marked('gluster3', { count: 100 })],
])('with %s, the replacement is %s', (_, kind, spec) => {
  expect(preview(withDeadProcess, third, spec).decision.kind).toBe(kind);
});

test.each([
  ['a file without a name', 'done', marked('gluster3', { isNameless: true })],
  ['a file that has just lost its name', 'running', marked('gluster3', { isNameless: true, ageMs: 0 })],
  ['a file with a name', 'running', marked('gluster3')],
  ['such a file and another one', 'running', marked('gluster3', { isNameless: true, count: 2 })],
])('with the mark of %s, the plan is %s', (_, status, spec) => {
  const pool = started(withDeadProcess);
  run(pool, 2);
  expect(run(pool, 10, spec).status).toBe(status);
});

// `mortar saved` and its routes, up to the orders. test/lab/remedies/saved-copies.test.ts carries them out.
import { expect, onTestFinished, test } from 'vitest';
import { savedCopies } from '../../../coordinator/core/cluster/saved-copies.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { startPlan, whyNotStarted } from '../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import { savedFindings } from '../../../coordinator/core/health/findings/saved-findings.ts';
import type { Preview } from '../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { AccessRole } from '../../../shared/model/access-roles.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import type { SavedPart } from '../../../shared/model/report/saved-part.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
} from '../../support/clusters/cluster-builder.ts';
import { createPool, runToEnd } from '../../support/plans/simulated-pool.ts';
import { savedPart, withSaved } from '../../support/reports/saved-parts.ts';
import { serveGuarded } from '../api/holders.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

/** Subvolume 1 is on gluster1 to gluster3, and subvolume 2 on the others. */
const cluster: ClusterSpec = {
  servers: alikeServers(6, { b1: {} }),
  volumes: {
    films: { kind: 'arbiter', members: 3, bricks: [1, 2, 3, 4, 5, 6].map((n) => `gluster${n}:b1/films`) },
  },
};
type Parts = Record<number, SavedPart[]>;

function specOf(parts: Parts): StateSpec {
  return {
    change: withSaved(Object.fromEntries([1, 2, 3, 4, 5, 6].map((n) => [`gluster${n}`, parts[n] ?? []]))),
  };
}
const stateOf = (parts: Parts, spec: StateSpec = {}): State =>
  buildState(cluster, { ...specOf(parts), ...spec });
const copiesIn = (state: State) => savedCopies(viewCluster(state, morning));
const recordOf = (state: State, request: PlanRequest) =>
  proposePlan((previewRequest(state, request, morning) as Preview).plan!, 'ann');
const restoring = (state: State): PlanRequest => ({
  ...{ kind: 'restore-saved', copy: copiesIn(state)[0]!.id, to: null },
  ...{ isBeside: false, isReplacing: false, isPartial: false },
});

const file = savedPart('a/b.txt');
const directory = savedPart('tree', { type: 'directory' });
const ofGroup = (subvolume: number, more: Partial<SavedPart>) =>
  savedPart('vm.img', {
    group: { id: 'a'.repeat(16), subvolume, subvolumes: 2 },
    name: `${more.holds}`,
    ...more,
  });
const firstShards = [ofGroup(0, { holds: 'first-shard' }), ofGroup(0, { holds: 'shard-list' })];
const spread = { 1: [directory], 2: [directory], 3: [directory], 4: [{ ...directory, storedBytes: GiB }] };

const states = {
  file: stateOf({ 1: [file] }),
  old: stateOf({ 1: [{ ...file, savedAt: 0 }] }),
  offline: stateOf({ 1: [file] }, { silentMs: { gluster1: 600_000 } }),
  'with a brick offline': stateOf({ 1: [file] }, { silentMs: { gluster2: 600_000 } }),
  spread: stateOf(spread),
  'spread, partly unread': stateOf({}, { change: withSaved({ gluster1: [directory] }) }),
  sharded: stateOf({ 1: firstShards, 4: [ofGroup(1, { holds: 'shard-list' })] }),
  'sharded in part': stateOf({ 1: firstShards }),
  'one block': stateOf({ 1: [{ ...file, holds: 'first-shard' }] }),
  attributes: stateOf({ 1: [{ ...file, holds: 'attributes' }] }),
  fragment: stateOf({ 1: [{ ...file, holds: 'fragment' }] }),
  'of an arbiter': stateOf({ 3: [{ ...file, sizeBytes: 0 }] }),
  'written on an arbiter': stateOf({ 3: [{ ...file, gfid: null }] }),
  'of a former brick': stateOf({ 1: [{ ...file, source: '/bricks/b1/films2/a' }] }),
  'of glusterd': stateOf({ 1: [{ ...file, folder: 'glusterd' }] }),
  'of a deleted volume': stateOf({ 1: [{ ...file, folder: 'gone' }] }),
};

test.each<[line: string, state: keyof typeof states, code: number, words: RegExp]>([
  ['', 'file', 0, /ID films .* file 4(\.0)? KiB .* gluster1 \/a\/b\.txt/],
  ['films', 'spread', 0, /directory .* gluster1, gluster2, gluster3, gluster4 \/tree/],
  ['', 'spread, partly unread', 0, /may be incomplete for gluster2, gluster3/],
  ['gone', 'of a deleted volume', 0, /ID gone/],
  ['flims', 'file', 1, /films/],
  ['restore ID --dry-run', 'file', 0, /as \/a\/b\.txt in films/],
  ['restore ID --beside --dry-run', 'file', 0, /as \/a\/b\.txt\.restored-ID/],
  ['restore ID --to /c --dry-run', 'file', 0, /as \/c in films/],
  ['restore ID --to ../etc/passwd', 'file', 1, /invalid path/],
  ['restore ID --to a\\057..\\057..', 'file', 1, /invalid path/],
  ['restore ID --to .glusterfs/a', 'file', 2, /is reserved/],
  ['restore ID --to c --beside', 'file', 1, /cannot be used with/],
  ['restore ID --replace', 'file', 1, /\.replaced-ID.*not confirmed/],
  ['restore 0123456789', 'file', 1, /there is no saved copy 0123456789/],
  ['restore b.txt', 'file', 1, /invalid ID/],
  ['restore ID', 'offline', 2, /no recent data from gluster1/],
  ['restore ID --dry-run', 'with a brick offline', 2, /gluster2:\S+ is not up/],
  ['restore ID', 'spread, partly unread', 2, /gluster2 does not report .* --partial/],
  ['restore ID --dry-run', 'sharded', 0, /copy 1 saved part from gluster4/],
  ['restore ID', 'sharded in part', 2, /its part of subvolume 2; .* --partial/],
  ['restore ID', 'one block', 2, /only one block/],
  ['restore ID --partial --dry-run', 'one block', 0, /may be incomplete/],
  ['restore ID', 'attributes', 2, /use --replace/],
  [
    'restore ID --replace',
    'attributes',
    1,
    /attributes of \/a\/b\.txt of films are overwritten.*not confirmed/,
  ],
  ['restore ID --partial', 'fragment', 2, /fragment of a dispersed file/],
  ['restore ID', 'of an arbiter', 2, /has no content/],
  ['restore ID --dry-run', 'written on an arbiter', 0, /as \/a\/b\.txt/],
  ['restore ID', 'of a former brick', 2, /choose one with --to/],
  ['restore ID', 'of glusterd', 2, /configuration of glusterd/],
  ['restore ID', 'of a deleted volume', 2, /there is no volume gone/],
  ['delete ID', 'file', 1, /\/a\/b\.txt of films .* may exist nowhere else.*not confirmed/],
  ['delete ID --dry-run', 'spread', 0, /(delete 1 saved part on gluster\d.*){4}/],
  ['delete ID --yes', 'offline', 2, /no recent data from gluster1/],
  ['delete --older-than 30d', 'old', 1, /lost for good.*not confirmed/],
  ['delete --older-than 3000d', 'file', 0, /No saved copy is older/],
  ['delete --older-than soon', 'file', 1, /--older-than/],
  ['delete', 'file', 1, /name either/],
  ['delete ID --volume films', 'file', 1, /needs --older-than/],
])('mortar saved %s, %s, exits with %i', async (line, name, expected, words) => {
  const { served, url } = await serveOnPort(states[name]);
  onTestFinished(() => served.api.close());
  const { id } = copiesIn(states[name])[0]!;
  const typed = `saved ${line}`.replace('ID', id).trim().split(' ');
  const { code, stdout, stderr } = await runMortar(typed, { url, answer: 'no' });
  expect((stdout + stderr).replaceAll(id, 'ID').replaceAll(/\s+/g, ' ')).toMatch(words);
  expect(code).toBe(expected);
});

test('a directory that was saved twice is two copies', () => {
  const again = (afterMs: number) => ({ ...directory, name: 'again', savedAt: directory.savedAt + afterMs });
  expect(copiesIn(stateOf({ 1: [directory, again(1_000)] }))).toHaveLength(2);
  expect(copiesIn(stateOf({ 1: [directory], 4: [again(2 * dayMs)] }))).toHaveLength(2);
  expect(copiesIn(stateOf({ 1: [directory], 4: [again(1_000)] }))).toHaveLength(1);
});

test('a restore reads all data bricks of a directory, because each may have missed files', () => {
  const { steps } = recordOf(states.spread, restoring(states.spread)).plan;
  expect(steps.map(({ kind, server }) => `${kind} ${server}`)).toEqual([
    'stage-saved gluster1',
    'stage-saved gluster2',
    'restore-saved gluster4',
    'clear-restore gluster4',
  ]);
});

test('replicas do not add to the size of a directory', () => {
  expect(copiesIn(states.spread)[0]?.sizeBytes).toBe(2 * directory.sizeBytes);
});

test('a restore reads the fullest list of shards of each subvolume', () => {
  const list = (storedBytes: number) => [ofGroup(1, { holds: 'shard-list', storedBytes })];
  const [copy] = copiesIn(stateOf({ 1: firstShards, 4: list(4_096), 5: list(GiB) }));
  expect(copy?.chosen.map(({ server }) => server).sort()).toEqual(['gluster1', 'gluster1', 'gluster5']);
});

test.each(['stage-saved', 'restore-saved'])('a restore that fails in %s deletes its directory', (kind) => {
  const pool = createPool(cluster);
  const record = startPlan(recordOf(states.spread, restoring(states.spread)), 'ann', morning);
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
  pool.interfere = ({ step }) => (step.kind === kind ? 'failed' : undefined);
  expect(runToEnd(pool, specOf(spread)).status).toBe('failed');
  expect(pool.orders.at(-1)?.step.kind).toBe('clear-restore');
});

test('a deletion is not approved if the copy has got another part, or is being restored', () => {
  const first = stateOf({ 1: [directory] });
  const record = recordOf(first, { kind: 'delete-saved', copies: [copiesIn(first)[0]!.id] });
  const why = (state: State) => whyNotStarted(state, viewCluster(state, morning), record);
  const restore = {
    ...startPlan(recordOf(first, restoring(first)), 'ann', morning),
    status: 'paused' as const,
  };
  expect(why(first)).toBeNull();
  expect(why(states.spread)).toContain('other parts');
  expect(why({ ...first, plans: new Map([[restore.plan.id, restore]]) })).toContain('may need them');
});

test('a viewer lists, an operator restores, and only an admin deletes', async () => {
  const { served, tokens } = await serveGuarded(states.file);
  const ask = (role: AccessRole, url: string, payload?: object) =>
    served.api.inject({
      url,
      headers: { authorization: `Bearer ${tokens[role]}` },
      ...(payload && { method: 'POST', payload }),
    });
  const [{ id: copy }] = (await ask('viewer', '/v1/saved-copies')).json().items;
  expect((await ask('viewer', `/v1/saved-copies/${copy}/plans`, {})).statusCode).toBe(403);
  expect((await ask('operator', `/v1/saved-copies/${copy}/plans`, {})).statusCode).toBe(200);
  const body = { ids: [copy], propose: true };
  expect((await ask('operator', '/v1/saved-copies/plans', body)).statusCode).toBe(403);
  const { id, hash } = (await ask('admin', '/v1/saved-copies/plans', body)).json().proposed;
  expect((await ask('operator', `/v1/plans/${id}/approve`, { hash })).statusCode).toBe(403);
  expect((await ask('admin', `/v1/plans/${id}/approve`, { hash })).statusCode).toBe(200);
});

test.each([
  { storedGiB: 9, freeGiB: 50, unlisted: 0, count: 0 },
  { storedGiB: 10, freeGiB: 50, unlisted: 0, count: 1 },
  { storedGiB: 3, freeGiB: 12, unlisted: 0, count: 1 },
  { storedGiB: 0.5, freeGiB: 1, unlisted: 0, count: 0 },
  { storedGiB: 0.5, freeGiB: 50, unlisted: 1, count: 1 },
])('$storedGiB GiB beside $freeGiB free ones and $unlisted unlisted are $count findings', (each) => {
  const disk = { sizeBytes: 100 * GiB, freeBytes: each.freeGiB * GiB };
  const change = withSaved(
    { gluster1: [file] },
    { storedBytes: each.storedGiB * GiB, unlisted: each.unlisted, disk },
  );
  const reports = [...stateOf({}, { change }).servers.values()].map(({ report }) => report);
  expect(reports.flatMap(savedFindings)).toHaveLength(each.count);
});

// The risks of a plan are data in the API, and stand right above each way to approve it.

import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { findMatters } from '../../../coordinator/core/notifications/find-matters.ts';
import { textOf } from '../../../coordinator/core/notifications/write-text.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Notification } from '../../../shared/model/findings/notification.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import { alikeServers, buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { onVolumes, snapshotFrom } from '../../support/clusters/volume-snapshots.ts';
import { recordOf } from '../../support/plans/plan-in-flight.ts';
import { uneven } from '../../support/plans/rebalance-in-flight.ts';
import { removalApproved, wide } from '../../support/plans/removal-in-flight.ts';
import { quiet } from '../../support/plans/replacement-cases.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const codesOf = ({ risks }: Pick<Plan, 'risks'>) => risks?.map(({ code }) => code);
const above = (approval: string) =>
  new RegExp(`last moment of its move[^]*names\\s+the\\s+file\\.\\n+${approval}`);

const { plan } = recordOf(removalApproved());
const older = { ...plan, risks: [], reasons: ['as it was written'] };
const holding = (stored: Plan) => ({
  ...quiet,
  rest: { plans: new Map([[plan.id, proposePlan(stored, 'ann')]]) },
});

async function serve(state: State) {
  const { served, url } = await serveOnPort(state);
  onTestFinished(() => served.api.close());
  const mortar = (...args: string[]) => runMortar(args, { url });
  const json = async (...args: string[]) => JSON.parse((await mortar(...args, '--json')).stdout);
  return { served, mortar, json };
}

test('a move of files has none, and says once what stays possible', async () => {
  const { mortar, json } = await serve(buildState(wide, quiet));
  const shown = (await json('volume', 'shrink', 'vol1', '--dry-run')).plan;
  expect(codesOf(shown)).toEqual([]);
  expect(shown.reasons.join()).not.toContain('GlusterFS can');
  const { stdout } = await mortar('volume', 'shrink', 'vol1');
  expect(stdout).toMatch(above('Created plan .* To approve it'));
  expect(stdout.match(/can lose/g)).toHaveLength(1);
  expect((await mortar('rebalance', 'vol1', '--layout-only')).stdout).not.toMatch(/Risks|can lose/);
});

test('--move-busy adds the risk of busy files', async () => {
  const { json } = await serve(buildState(wide, quiet));
  const shown = (await json('volume', 'shrink', 'vol1', '--move-busy', '--dry-run')).plan;
  expect(codesOf(shown)).toEqual(['busy-files-moved']);
});

test('a proposal that was stored without them gets them, and keeps its texts and its hash', async () => {
  const { mortar, json } = await serve(buildState(wide, holding(older)));
  expect((await json('plans')).items).toMatchObject([
    { reasons: older.reasons, hash: plan.hash, risks: plan.risks },
  ]);
  expect((await mortar('plan', 'show', plan.id)).stdout).toMatch(above('approved: not yet; to approve it'));
  expect(await mortar('plan', 'approve', plan.id, '--hash', plan.hash)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(above('$')),
  });
});

test('a risk that appears while a proposal waits is shown, and recorded by the approval', async () => {
  const change = onVolumes(() => ({ snapshots: [snapshotFrom(1)] }));
  const { served, json } = await serve(buildState(wide, { ...holding(plan), change }));
  const codes = ['snapshots-fill-pool', 'restore-reverts-bricks'];
  expect(codesOf(await json('plan', 'show', plan.id))).toEqual(codes);
  await json('plan', 'approve', plan.id);
  expect(codesOf(served.store.load().plans.get(plan.id)!.plan)).toEqual(codes);
});

test('a volume names each disk that its proposal formats', async () => {
  const servers = alikeServers(2, { b1: { freePercent: 8 }, b2: { freePercent: 8 }, b3: { isBlank: true } });
  const { mortar } = await serve(
    buildState({ ...uneven, servers }, { policies: { vol1: { mode: 'plan' } } }),
  );
  expect((await mortar('volumes', 'vol1')).stdout).toMatch(
    /Risks:\n( {2}- \/dev\/\S+ on gluster\d .* will be formatted for \/bricks\/b3.*\n){2}To approve it/,
  );
});

const risk = { code: 'busy-files-moved', sentence: 'harm' } as const;

test.each<[string, Plan, RegExp]>([
  ['names what a move leaves possible', plan, /last moment of its move.*\nRemedy: See it/],
  ['has them', { ...plan, risks: [risk] }, /\nRisk: harm\nRemedy: See it/],
  [
    'says if there are more',
    { ...plan, risks: Array(12).fill(risk) },
    /^.*\n(Risk: .*\n){10}Remedy: See all its 12 risks/,
  ],
])('a notification %s', (_name, stored, text) => {
  const news = findMatters({ findings: [], plans: [proposePlan(stored)], silent: [] }, morning + hourMs).map(
    (each) => each.news,
  );
  expect(textOf({ news, more: 0 } as Notification, null)).toMatch(text);
});

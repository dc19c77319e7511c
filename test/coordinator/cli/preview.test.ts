// What a person sees of a wanted that cannot be fulfilled now: alike for all goals, proposed or only looked at.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { renderCandidates } from '../../../coordinator/cli/candidates.ts';
import { fold } from '../../../coordinator/cli/fold.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const volumes = {
  vol1: {
    kind: 'replicate' as const,
    members: 3,
    options: { 'cluster.lookup-optimize': 'off' },
    bricks: [1, 2].flatMap((set) => [1, 2, 3].map((n) => `gluster${n}:b${set}/vol1-${set}`)),
  },
};
const state = buildState(
  { servers: alikeServers(4, { b1: { freePercent: 80 }, b2: { freePercent: 80 }, b3: {} }), volumes },
  { rest: { intent: { ...defaultClusterIntent, isFrozen: true, freezeReason: 'moving the rack' } } },
);
let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

test.each([
  [['grow', 'vol1']],
  [['replace-brick', 'vol1', 'gluster1:/bricks/b1/vol1-1']],
  [['shrink', 'vol1']],
  [['rebalance', 'vol1', '--layout-only']],
  [['retire', 'gluster1']],
])('%j ends with 2 and says why, asked for or only looked at', async (args) => {
  const asked = await runMortar(args, { url });
  expect(asked).toEqual(await runMortar([...args, '--dry-run'], { url }));
  expect([asked.code, asked.stderr]).toEqual([2, '']);
  expect(asked.stdout).toMatch(/^blocked: .* now: the cluster is frozen: moving the rack\n/);
  expect(asked.stdout).toMatch(/\nNothing was changed\. This plan cannot run now\.\n$/);
  expect(served.store.load().plans.size).toBe(0);
});

test('slots are counted, with each reason once, and listed on request', () => {
  const candidates = Array.from({ length: 100 }, (_, number): Candidate => {
    const verdict = number === 99 ? 'chosen' : number < 40 ? 'refused' : 'possible';
    const slot = { server: `gluster${number}` as ServerName, slot: '/bricks/b1' as AbsolutePath };
    return { ...slot, verdict, reason: 'it is full', freeBytes: 1, sizeBytes: 2, expectedFillPercent: null };
  });
  expect(fold(renderCandidates(candidates, false), 100)).toBe(
    `100 slots considered: 1 chosen, 59 possible, 40 refused (to list them: -o wide)
  - refused gluster0:/bricks/b1 (and 39 more): it is full\n`,
  );
  expect(renderCandidates(candidates, true).match(/^gluster\d+ .* it is full$/gm)).toHaveLength(100);
});

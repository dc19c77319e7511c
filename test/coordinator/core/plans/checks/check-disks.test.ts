// Law 4, judged without the code that placed the brick: a plan that formats a disk passes as it was written, and not when
// anything about the disk is otherwise.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../../coordinator/core/decisions/approve-plan.ts';
import { hashPlan } from '../../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { Plan } from '../../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../../shared/model/plan/step.ts';
import type { Slot } from '../../../../../shared/model/report/slot.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../../support/clusters/disk-spec.ts';
import { previewGrowthAt } from '../../../../support/plans/preview-growth-at.ts';

const cluster = (disk: DiskSpec = { isBlank: true }): ClusterSpec => ({
  servers: alikeServers(2, { b1: { freePercent: 12 }, b2: disk }),
  volumes: {
    vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] },
  },
});

const good = (() => {
  const state = buildState(cluster(), { policies: { vol1: autoPolicy } });
  const plan = previewGrowthAt(state, 'vol1' as VolumeName, morning)?.plan;
  if (plan == null) throw new Error('no plan');
  return plan;
})();

const check = (plan: Plan, spec: StateSpec = {}, described = cluster()) =>
  checkPlan(plan, viewCluster(buildState(described, spec), morning), () => autoPolicy);

function withSteps(change: (steps: Step[]) => Step[]): Plan {
  const steps = change(good.steps);
  return { ...good, steps, hash: hashPlan({ goal: good.goal, steps }) };
}

const withFormat = (change: Partial<StepOf<'format-disk'>>): Plan =>
  withSteps((steps) => steps.map((step) => (step.kind === 'format-disk' ? { ...step, ...change } : step)));

/** gluster1 reports its disk changed. */
const withDisk = (change: Partial<NonNullable<Slot['disk']>>): StateSpec => ({
  change: onServer('gluster1', ({ slots }) => ({
    slots: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(slots).map((slot) =>
        slot.disk ? { ...slot, disk: { ...slot.disk, ...change } } : slot,
      ),
    },
  })),
});

test('a plan that formats two blank disks breaks nothing', () => {
  expect(check(good)).toEqual([]);
});

test.each<[string, () => ReturnType<typeof check>, 3 | 4 | 5 | 6 | 'form', RegExp]>([
  [
    'a disk that is not blank any more',
    () => check(good, withDisk({ state: 'refused', sentence: 'it has ext4 “data”' })),
    4,
    /the disk of gluster1:\/bricks\/b2 is not blank: it has ext4 “data”/,
  ],
  [
    'another device',
    () => check(good, withDisk({ serial: 'S2' })),
    4,
    /not the one that the plan was written for/,
  ],
  [
    'another size',
    () => check(withFormat({ sizeBytes: 1e12 })),
    4,
    /not the one that the plan was written for/,
  ],
  [
    'a disk that is mounted by now',
    () => check(good, {}, cluster({ isBlank: false })),
    4,
    /a filesystem is mounted on gluster1:\/bricks\/b2/,
  ],
  [
    'a disk that is not declared',
    () => check(good, {}, cluster({})),
    6,
    /no recent data about the disk of gluster1/,
  ],
  [
    'a silent server',
    () => check(good, { silentMs: { gluster1: 3_600_000 } }),
    6,
    /no recent data about the disk of gluster1/,
  ],
  [
    'a disk that no step formats',
    () => check(withSteps((steps) => steps.filter((step) => step.kind !== 'format-disk'))),
    'form',
    /no step formats the blank disk that gluster1:\/bricks\/b2\/vol1-2 is to lie on/,
  ],
  [
    'a disk that is formatted when a directory is on it',
    () =>
      check(
        withSteps((steps) => {
          const isFormat = (step: Step) => step.kind === 'format-disk';
          const at = steps.findIndex((step) => step.kind === 'add-brick');
          const others = steps.slice(0, at).filter((step) => !isFormat(step));
          return [...others, ...steps.filter(isFormat), ...steps.slice(at)];
        }),
      ),
    'form',
    /a directory is made on the disk of gluster1:\/bricks\/b2 before it is formatted/,
  ],
  [
    'a disk that is formatted twice',
    () => check(withSteps((steps) => [...steps.slice(0, 1), ...steps])),
    'form',
    /a disk is formatted twice/,
  ],
  [
    'a disk that is formatted for no brick',
    () =>
      check(
        withSteps((steps) =>
          steps.map((step) =>
            step.kind === 'format-disk' && step.server === 'gluster1'
              ? {
                  ...step,
                  server: 'gluster2' as typeof step.server,
                  mountPoint: '/bricks/b1' as typeof step.mountPoint,
                }
              : step,
          ),
        ),
      ),
    6,
    /no recent data about the disk of gluster2:\/bricks\/b1/,
  ],
])('%s is found', (_, violations, law, sentence) => {
  expect(violations()).toContainEqual({ law, sentence: expect.stringMatching(sentence) });
});

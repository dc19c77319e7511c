// Another place for one brick: what is proposed, what stands in the way, and what the judge says of a spoilt plan.
import { describe, expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { type NewBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import {
  brick,
  bricksOn,
  data,
  dead,
  healthy,
  newBrickOf,
  planFor,
  preview,
  rejecting,
  replica,
  third,
  withDeadDisk,
  withoutPeer,
} from '../../../support/plans/replacement-cases.ts';

describe('a preview', () => {
  test('of a brick on a dead disk puts it on another disk, also of the same server', () => {
    const { decision, plan } = preview(withDeadDisk, third);
    expect(decision.kind).toBe('proposed');
    expect(plan?.steps.map(({ kind }) => kind)).toEqual(['make-brick-directory', 'replace-brick', 'heal']);
    expect(plan && newBrickOf(plan)).toEqual([brick('gluster3', '/bricks/b2/vol1-1')]);
    expect(plan?.reasons[0]).toBe('gluster3:/bricks/b1/vol1-1 is down');
    expect(decision.candidates).toHaveLength(6);
    expect(decision.candidates.every(({ reason }) => reason.length > 5)).toBe(true);
  });

  test('of a living brick of a replica of three is for moving it', () => {
    const { decision, plan } = preview(healthy, third);
    expect(decision.kind).toBe('proposed');
    expect(plan && newBrickOf(plan).map(({ host }) => host)).not.toContain('gluster1');
  });

  test('keeps to the place that is asked for, and says so of every other slot', () => {
    const onto = { server: 'gluster4' as ServerName, slot: '/bricks/b2' as AbsolutePath };
    const { plan, decision } = preview(healthy, third, {}, onto);
    expect(plan && newBrickOf(plan)).toEqual([brick('gluster4', '/bricks/b2/vol1-1')]);
    const other = decision.candidates.find(
      ({ slot, server }) => server === 'gluster3' && slot === '/bricks/b2',
    );
    expect(other?.reason).toBe('the brick is to go to gluster4:/bricks/b2');
  });

  test('of a brick on a server that is gone leaves that server out of it', () => {
    const spec = { silentMs: { gluster3: 600_000 }, ...rejecting(withoutPeer('gluster3')) };
    const { decision, plan } = preview(healthy, third, spec);
    expect(decision.sentence).toMatch(/can be replaced/);
    expect(plan && newBrickOf(plan)).toEqual([brick('gluster4', '/bricks/b2/vol1-1')]);
    expect(plan?.reasons[0]).toBe('gluster3 is offline, and its glusterd is not connected to any peer');
  });

  test('of a brick on a dead server that was alone in its zone may go to another zone', () => {
    const zones = { gluster1: 'rack1', gluster2: 'rack2', gluster3: 'rack3', gluster4: 'rack1' };
    const spec = { silentMs: { gluster3: 600_000 }, ...rejecting(withoutPeer('gluster3')) };
    const { plan } = preview({ ...healthy, zones }, third, spec);
    expect(plan && newBrickOf(plan)).toEqual([brick('gluster4', '/bricks/b2/vol1-1')]);
  });

  test('without room says what is missing', () => {
    const full = replica({
      ...alikeServers(2, { b1: {} }),
      gluster3: { b1: { isMounted: false, isDown: true } },
    });
    const { decision, plan } = preview(full, third);
    expect([decision.kind, plan]).toEqual(['no-room', null]);
    expect(decision.sentence).toMatch(/needs a usable slot on a server without its other bricks/);
  });

  test.each([
    ['volume', { volume: 'vol9', brick: third }, /no server reports a volume called vol9/],
    ['brick', { volume: 'vol1', brick: brick('gluster4') }, /vol1 has no brick gluster4:/],
  ])('of a %s that there is not is none', (_, { volume, brick: of }, sentence) => {
    const request = { kind: 'replace-brick', volume: volume as VolumeName, brick: of, onto: null } as const;
    expect(previewRequest(buildState(withDeadDisk), request, morning)).toEqual({
      notFound: expect.stringMatching(sentence),
    });
  });
});

/** Every other server has lost sight of this one. */

const twoDead = replica({ gluster1: data, gluster2: dead, gluster3: dead, gluster4: data });
const disperse: ClusterSpec = {
  servers: alikeServers(4, data),
  volumes: {
    vol1: {
      kind: 'disperse',
      members: 3,
      redundancy: 1,
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'],
    },
  },
};
const distribute: ClusterSpec = {
  servers: alikeServers(3, data),
  volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1-1', 'gluster3:b1/vol1-1'] } },
};

test.each<[string, ClusterSpec, StateSpec, RegExp]>([
  [
    'the volume has no copies',
    distribute,
    {},
    /no other brick has the files of gluster3:\S+, because vol1 is a distribute volume\. To move them to other bricks: mortar volume shrink vol1 --subvolume 2\./,
  ],
  ['another brick is down', twoDead, {}, /gluster2:\/bricks\/b1\/vol1-1 is down/],
  [
    'a living brick would leave one copy',
    replica({ gluster1: data, gluster3: data, gluster4: data }, 2),
    {},
    /is up, and vol1 has too few copies to replace a brick that is up/,
  ],
  ['a living brick would leave no redundancy', disperse, {}, /is up, and vol1 has too few copies/],
  [
    'it may be the source of what waits to be healed',
    healthy,
    bricksOn('gluster3', { pendingHeals: 3 }),
    /pending heals/,
  ],
  [
    'its process has ended, and only it has some of the data',
    replica({ ...healthy.servers, gluster3: { ...data, b1: { ...data.b1, isDown: true } } }),
    bricksOn('gluster3', { pendingHeals: 300 }),
    /gluster3:\S+ has pending heals: the other bricks may lack this data/,
  ],
  [
    'another brick has a backlog of its own',
    withDeadDisk,
    bricksOn('gluster1', { pendingHeals: 300 }),
    /gluster1:\S+ has pending heals/,
  ],
  [
    'it is unknown whether it is up',
    healthy,
    bricksOn('gluster3', { isUp: null }),
    /the state of gluster3:\S+ is unknown/,
  ],
  [
    'its agent alone is silent',
    healthy,
    { silentMs: { gluster3: 60_000 } },
    /gluster3 sends no data, but 3 peers still see its glusterd as connected/,
  ],
  [
    'another server is silent',
    withDeadDisk,
    { silentMs: { gluster1: 60_000 } },
    /no recent data from gluster1/,
  ],
  [
    'a rebalance runs',
    {
      ...healthy,
      volumes: { vol1: { ...healthy.volumes.vol1, rebalance: { taskId: 't', status: 'started' } } },
    },
    {},
    /a rebalance of vol1 is running/,
  ],
  [
    'the cluster is frozen',
    withDeadDisk,
    { rest: { intent: { defaults: defaultPolicy, isFrozen: true, freezeReason: 'audit', changedAt: 1 } } },
    /frozen: audit/,
  ],
])('it is blocked when %s', (_, cluster, spec, sentence) => {
  const { decision } = preview(cluster, third, spec);
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons.join('\n')).toMatch(sentence);
});

test('entries that all others have for the dead brick alike are no obstacle', () => {
  const { decision } = preview(withDeadDisk, third, {
    change: (report) =>
      ['gluster1', 'gluster2'].reduce(
        (changed, name) => bricksOn(name, { pendingHeals: 900 }).change?.(changed) ?? changed,
        report,
      ),
  });
  expect(decision.kind).toBe('proposed');
});

test('an arbiter may be moved, since both copies stay', () => {
  expect(preview(replica(alikeServers(4, data), 3, 'arbiter'), third).decision.kind).toBe('proposed');
});

describe('the judge', () => {
  const good = planFor(withDeadDisk, third);
  const spoilt = (change: (steps: Step[]) => Step[]): Plan => {
    const steps = change(structuredClone(good.steps));
    return { ...good, steps, hash: hashPlan({ goal: good.goal, steps }) };
  };
  const withNew = (name: NewBrick): Plan =>
    spoilt((steps) =>
      steps.map((step) => {
        const mountPoint = name.path.slice(0, name.path.lastIndexOf('/')) as AbsolutePath;
        if (step.kind === 'make-brick-directory')
          return { ...step, server: placeOf(name).host, path: name.path, mountPoint };
        if (step.kind === 'replace-brick')
          return { ...step, server: placeOf(name).host, new: name, mountPoint };
        return step.kind === 'heal' ? { ...step, brick: name } : step;
      }),
    );
  const judge = (plan: Plan, cluster: ClusterSpec = withDeadDisk) =>
    checkPlan(plan, viewCluster(buildState(cluster), morning), () => defaultPolicy).map(
      ({ law, sentence }) => `${law} ${sentence}`,
    );

  test('finds nothing in a plan as it was written', () => {
    expect(judge(good)).toEqual([]);
  });

  test.each<[string, () => string[], RegExp]>([
    [
      'a place beside another member',
      () => judge(withNew(brick('gluster1', '/bricks/b2/vol1-1'))),
      /^3 .*on the server of gluster1/,
    ],
    [
      'a place outside of any slot',
      () => judge(withNew(brick('gluster3', '/srv/x/vol1'))),
      /^6 .*does not lie directly in a slot/,
    ],
    ['a heal before the replacement', () => judge(spoilt(([a, b, c]) => [a!, c!, b!])), /^form/],
    ['a plan without a heal', () => judge(spoilt((steps) => steps.slice(0, 2))), /^form/],
    [
      'a directory that is not needed',
      () =>
        judge(spoilt((steps) => [{ ...steps[0]!, path: '/etc/evil', mountPoint: '/' } as Step, ...steps])),
      /^form/,
    ],
    [
      'another volume by name',
      () =>
        judge(
          spoilt((steps) =>
            steps.map((step) => ('volume' in step ? { ...step, volume: 'other' as never } : step)),
          ),
        ),
      /^form .*not in the goal/,
    ],
    [
      'a place that what is healed does not fit on',
      () => {
        const full = { b1: {}, b2: { freePercent: 1 } };
        return judge(
          good,
          replica({ gluster1: data, gluster2: data, gluster3: { ...dead, ...full }, gluster4: full }),
        );
      },
      /^placement .*too full from the start/,
    ],
    ['another hash', () => judge({ ...good, hash: '0'.repeat(64) }), /^5/],
    [
      'a set without the files',
      () =>
        judge(
          good,
          replica({
            gluster1: { ...data, b1: { isDown: true } },
            gluster2: { ...data, b1: { isDown: true } },
            gluster3: dead,
          }),
        ),
      /^10/,
    ],
    [
      'a brick that is gone',
      () => judge(good, replica({ gluster1: data, gluster2: data, gluster4: data, gluster3: dead })),
      /^6 .*is not a brick of vol1/,
    ],
  ])('finds %s', (_, ask, sentence) => {
    expect(ask().join('\n')).toMatch(new RegExp(sentence.source, 'm'));
  });
});

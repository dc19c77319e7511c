// What single settings of the policy change in the decision, from the setting to the plan: forecast, window, inodes.
import { describe, expect, test } from 'vitest';
import type { GrowthConclusion } from '../../../../coordinator/core/cluster/conclusion.ts';
import { subvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { decideGrowth } from '../../../../coordinator/core/decisions/decide-growth.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { answering } from '../../../../shared/model/report/filesystem.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type PolicyChange,
  policyWith,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';

const minuteMs = 60_000;
const sizeBytes = 100 * GiB;

function cluster(freePercent: number, bricks = ['gluster1:b1/vol1']): ClusterSpec {
  return {
    servers: { gluster1: { b1: { freePercent }, b2: {}, b3: {}, b4: {}, b5: {} } },
    volumes: { vol1: { kind: 'distribute', bricks } },
  };
}

/** Decides at `morning`; the first subvolume has grown by `giBPerDay` for two days. */
function decide(of: ClusterSpec, policy: Policy, giBPerDay = 0, spec: StateSpec = {}): GrowthConclusion {
  const state = buildState(of, { ...spec, policies: { vol1: policy } });
  const view = viewCluster(state, spec.now ?? morning);
  const volume = view.volumes[0]!;
  const subvolume = volume.subvolumes[0]!;
  const used = sizeBytes - (subvolume.freeBytes ?? 0);
  const samples = Array.from({ length: 49 }, (_, index) => ({
    at: view.now - (48 - index) * hourMs,
    usedBytes: Math.max(0, Math.round(used - (giBPerDay * GiB * (48 - index)) / 24)),
    sizeBytes,
  }));
  const histories = new Map([[subvolumeKey(volume.volume.id, subvolume), historyOf(samples)]]);
  return decideGrowth({ ...state, histories }, view, volume);
}

const added = ({ plan }: GrowthConclusion): number =>
  plan === null ? 0 : plan.after.subvolumes - plan.before.subvolumes;

describe('forecast', () => {
  const policy = (change: PolicyChange = {}) => policyWith(change);

  test('calls for a growth above the level, and none of it does so', () => {
    expect(decide(cluster(30), policy(), 20).decision.sentence).toMatch(
      /within the lead time of 3d; the plan to expand it is pending approval: grow-vol1-/,
    );
    expect(decide(cluster(30), policy({ forecast: null }), 20).decision.kind).toBe('nothing-to-do');
  });

  test('makes a growth as large as the lead time needs, where the target alone asks for less', () => {
    const grown = decide(cluster(15), policy(), 40);
    expect(added(decide(cluster(15), policy({ forecast: null }), 40))).toBe(1);
    expect(added(grown)).toBe(2);
    expect(grown.decision.reasons).toContainEqual(
      expect.stringMatching(/^at 40(\.\d)? GiB a day, the whole volume is full in 5d 3h instead of 9h$/),
    );
  });

  test('waits for the lead time that is set, and for the history', () => {
    const leadTimeHours = (hours: number) =>
      policy({ forecast: { leadTimeHours: hours, minHistoryHours: 24 } });
    expect(decide(cluster(30), leadTimeHours(24), 20).decision.kind).toBe('nothing-to-do');
    expect(decide(cluster(30), leadTimeHours(48), 20).decision.kind).toBe('proposed');
    const patient = policy({ forecast: { leadTimeHours: 48, minHistoryHours: 50 } });
    expect(decide(cluster(30), patient, 20).decision.kind).toBe('nothing-to-do');
  });
});

describe('window', () => {
  // The morning is a Saturday at ten.
  const auto = (window: Policy['window']): Policy => ({ ...autoPolicy, window });

  test.each<[string, Policy['window'], number | null]>([
    ['open all the day', { days: ['sat'], from: '00:00', to: '23:59' }, null],
    ['that began yesterday and has not ended', { days: ['fri'], from: '22:00', to: '10:01' }, null],
    ['that ended this minute', { days: ['fri', 'sat'], from: '22:00', to: '10:00' }, 12 * hourMs],
    ['of another day', { days: ['sun'], from: '09:00', to: '11:00' }, 23 * hourMs],
    ['that opens in a minute', { days: ['sat'], from: '10:01', to: '11:00' }, minuteMs],
  ])('%s decides whether a growth may start automatically', (_, window, opensInMs) => {
    const { decision, plan, wakeAt } = decide(cluster(15), auto(window));
    expect(decision.kind).toBe(opensInMs === null ? 'growing' : 'waiting');
    expect(plan === null).toBe(opensInMs !== null);
    expect(wakeAt).toBe(opensInMs === null ? null : morning + opensInMs);
  });

  test('holds back what a forecast calls for too, and lets it start when it opens', () => {
    const policy = auto({ days: ['sat'], from: '12:00', to: '13:00' });
    const early = decide(cluster(30), policy, 20);
    expect(early.decision.sentence).toMatch(
      /within the lead time of 3d; waiting for its maintenance window, which opens at 2026-11-21 12:00:00Z$/,
    );
    expect(decide(cluster(30), policy, 20, { now: early.wakeAt ?? 0 }).decision.kind).toBe('growing');
  });
});

describe('level.freeBytes', () => {
  const two = cluster(25, ['gluster1:b1/vol1', 'gluster1:b2/vol1']);
  const withSecond = (freePercent: number): ClusterSpec => ({
    ...two,
    servers: { gluster1: { ...two.servers.gluster1, b2: { freePercent } } },
  });

  test('calls for a growth of several subvolumes too, although none is below the percentage', () => {
    const { decision } = decide(withSecond(25), policyWith({ level: { freeBytes: 40 * GiB } }));
    expect(decision.sentence).toMatch(
      /^vol1 has 25 GiB free in subvolume 1, below 40 GiB; the plan to expand it is pending approval: grow-vol1-/,
    );
  });

  test('does not while they have enough on average', () => {
    const { decision } = decide(withSecond(55), policyWith({ level: { freeBytes: 40 * GiB } }));
    expect(decision).toMatchObject({
      kind: 'nothing-to-do',
      sentence: expect.stringMatching(/^vol1 has enough space: its subvolumes have 40 GiB free on average/),
    });
  });

  test('makes a growth as large as it needs, or the growth would call for the next', () => {
    const policy = policyWith({ level: { freeBytes: 65 * GiB } });
    const grown = decide(withSecond(25), policy);
    expect(added(grown)).toBe(3);
    expect(grown.decision.reasons).toContainEqual(
      expect.stringMatching(/; the target is 40%, and 65 GiB a subvolume on average$/),
    );
  });
});

describe('a level that the volume as a whole has not crossed hides no other', () => {
  const full = (freePercent: number): ClusterSpec => ({
    ...cluster(12, ['gluster1:b1/vol1', 'gluster1:b2/vol1']),
    servers: {
      gluster1: {
        b1: { freePercent: 12, freeInodesPercent: 5 },
        b2: { freePercent, freeInodesPercent: 5 },
        b3: {},
      },
    },
  });

  test.each<[string, NonNullable<PolicyChange['level']>, RegExp]>([
    [
      'in inodes',
      {},
      /^vol1 has 5\.0% of its inodes free in .*, below 10%; the plan to expand it is pending approval: grow-vol1-/,
    ],
    [
      'in bytes',
      { freeInodesPercent: 0, freeBytes: 40 * GiB },
      /^vol1 has 12 GiB free in .*, below 40 GiB; the plan to expand it is pending approval: grow-vol1-/,
    ],
    ['none', { freeInodesPercent: 0 }, /^vol1 has enough space: its subvolumes together have 36\.0% free/],
  ])('%s', (_, level, sentence) => {
    expect(decide(full(60), policyWith({ level })).decision.sentence).toMatch(sentence);
  });
});

describe('a new brick is not below a level from the start, or the growth would call for the next', () => {
  const reasonsWith = (b2: DiskSpec, level: NonNullable<PolicyChange['level']> = {}): string[] => {
    const spec = cluster(15);
    const servers = { gluster1: { b1: { freePercent: 15 }, b2, b3: {} } };
    const { decision } = decide({ ...spec, servers }, policyWith({ level }));
    return decision.candidates.map(({ verdict, reason }) => `${verdict}: ${reason}`);
  };

  test('of inodes', () => {
    expect(reasonsWith({ freeInodesPercent: 9 })).toEqual([
      expect.any(String),
      'refused: it has only 9.0% of its inodes free, below the threshold of 10%',
      expect.stringMatching(/^chosen/),
    ]);
    expect(reasonsWith({ freeInodesPercent: 10 })[1]).toMatch(/^chosen/);
  });

  test('of bytes', () => {
    const level = { freeBytes: 60 * GiB };
    expect(reasonsWith({ sizeGiB: 62 }, level)).toEqual([
      expect.any(String),
      'refused: it has only 59 GiB free, and the threshold is 60 GiB on a data brick',
      expect.stringMatching(/^chosen/),
    ]);
  });

  test('but what is free on an arbiter’s filesystem is no space of the volume', () => {
    const servers = {
      ...alikeServers(2, { b1: { freePercent: 15 }, b2: {} }),
      gluster3: { b1: { sizeGiB: 10 }, b2: { sizeGiB: 10 } },
    };
    const bricks = ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'];
    const spec: ClusterSpec = { servers, volumes: { vol1: { kind: 'arbiter', members: 3, bricks } } };
    const { decision } = decide(spec, policyWith({ level: { freeBytes: 60 * GiB } }));
    expect(decision.kind).toBe('proposed');
  });
});

describe('level.freeInodesPercent', () => {
  /** Leaves so many percent of the inodes of each disk, in the order of their names. */
  const inodes = (...free: number[]): StateSpec => ({
    change: (report) => {
      const { filesystems } = report.sections;
      if (filesystems.kind === 'failed') return report;
      const value = answering(filesystems.value).map((filesystem, index) => ({
        ...filesystem,
        inodesFree: (filesystem.inodes * (free[index] ?? 90)) / 100,
      }));
      return { ...report, sections: { ...report.sections, filesystems: { ...filesystems, value } } };
    },
  });
  const two = cluster(60, ['gluster1:b1/vol1', 'gluster1:b2/vol1']);

  test('calls for a growth while there are bytes enough', () => {
    expect(decide(cluster(60), policyWith({}), 0, inodes(9)).decision).toMatchObject({
      kind: 'proposed',
      sentence: expect.stringMatching(
        /^vol1 has 9\.0% of its inodes free in subvolume 1, below 10%; the plan to expand it is pending approval: grow-vol1-/,
      ),
    });
    expect(decide(cluster(60), policyWith({}), 0, inodes(10)).decision.kind).toBe('nothing-to-do');
  });

  test.each([
    [4, {}, true],
    [5, {}, false],
    [4, { level: { freeInodesPercent: 3 } }, false],
    [0, { emergency: { freePercent: 0 } }, false],
  ])('%i percent free with %j is an emergency: %s', (free, change, isEmergency) => {
    const { emergencySince } = decide(cluster(60), policyWith(change), 0, inodes(free));
    expect(emergencySince !== null).toBe(isEmergency);
  });

  test('does not while the other subvolumes have enough of them', () => {
    expect(decide(two, policyWith({}), 0, inodes(9, 90)).decision.sentence).toMatch(
      /below 10%, but its subvolumes have 49\.5% of their inodes free on average$/,
    );
    expect(decide(two, policyWith({}), 0, inodes(9, 15)).decision.kind).toBe('proposed');
  });

  test('asks for no more than there can be, however high it is', () => {
    const policy = policyWith({ level: { freeInodesPercent: 60 } });
    expect(decide(two, policy, 0, inodes(50, 96)).decision.kind).toBe('proposed');
    expect(
      decide(cluster(60, ['gluster1:b1/vol1', 'gluster1:b2/vol1']), policy, 0, inodes(50, 141)).decision
        .sentence,
    ).toMatch(/but its subvolumes have 95\.5% of their inodes free on average$/);
  });

  test('looks at what is set', () => {
    expect(
      decide(cluster(60), policyWith({ level: { freeInodesPercent: 5 } }), 0, inodes(9)).decision.kind,
    ).toBe('nothing-to-do');
  });
});

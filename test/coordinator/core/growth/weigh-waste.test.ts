// Space and inodes that no file holds: when they are counted, that they cause no expansion, and their repair.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { withSpared } from '../../../../coordinator/core/execution/rules/waste-rules.ts';
import { ruleOf } from '../../../../coordinator/core/execution/step-rules.ts';
import { areInodesEven } from '../../../../coordinator/core/gates/spread-evenly.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { unrequestedLosses } from '../../../../shared/model/plan/unrequested-losses.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import type { BrickWaste, WasteKind } from '../../../../shared/model/report/waste.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { cluster, decideIn, uneven } from '../../../support/plans/decided-growth.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

const gfid = 'aaaaaaaa-bbbb-4ccc-8ddd-eeeeeeeeeeee';
const clean = (askedAt: number): BrickWaste => counted(0, 0, 'orphans', askedAt);

const fewInodes: ClusterSpec = {
  ...cluster(90),
  servers: alikeServers(2, { b1: { freePercent: 90, freeInodesPercent: 7 }, b2: { freePercent: 70 } }),
};
const lowFinding = (state: State) =>
  reconcile(state, morning).findings.find(({ code }) => code === 'volume-low-on-space');

describe('the decision', () => {
  test.each([
    ['space', cluster(12), counted(60), '60 GiB and 4 inodes'],
    ['inodes', fewInodes, counted(0, 65_000, 'directories'), '0 B and 65000 inodes'],
  ])('is to free the %s instead of expanding', (_, of, waste, amount) => {
    const state = stateOf(of, { waste });
    const { decision, plan } = decideIn(state);
    expect(plan).toBeNull();
    expect(decision.sentence.replace(/\.0|,(?=000)/g, '')).toContain(
      `${amount} that no file holds. To free them`,
    );
    expect(lowFinding(state)).toMatchObject({
      sentence: expect.stringContaining('that no file holds'),
      remedy: expect.stringContaining('mortar repair volume-low-on-space vol1'),
    });
  });

  test('is to expand if the files alone fill the volume', () => {
    const { plan } = decideIn(stateOf(cluster(12), { waste: counted(3) }));
    expect(plan?.reasons.join()).toContain('mortar repair space-wasted vol1');
  });

  test('names the other volume whose waste fills the disks', () => {
    const { servers, volumes } = cluster(12);
    const other = { ...volumes.vol1!, bricks: ['gluster1:b1/other', 'gluster2:b1/other'] };
    const state = stateOf({ servers, volumes: { ...volumes, zother: other } }, ({ volume }) => ({
      waste: volume === 'vol1' ? clean(morning) : counted(60),
    }));
    expect(decideIn(state).decision.sentence).toContain('mortar repair space-wasted zother');
    expect(lowFinding(state)?.remedy).toContain('mortar findings space-wasted zother');
  });

  test('expands in an emergency, but only once', () => {
    const { plan } = decideIn(stateOf(cluster(3), { waste: counted(90) }));
    const proposed = proposePlan(plan!);
    const steps = proposed.steps.map((step) => ({ ...step, status: 'done' as const }));
    const times = { startedAt: morning - 90_000_000, endedAt: morning - 89_000_000 };
    const plans = new Map([
      [plan!.id, { ...proposed, ...times, steps, status: 'done', approvedBy: 'policy' } as PlanRecord],
    ]);
    const again = decideIn(stateOf(uneven(3, 3), { waste: counted(90) }, { plans }));
    expect(again.plan).toBeNull();
    expect(again.decision.sentence).toContain(`${plan!.id} has already expanded it once`);
    expect(decideIn(stateOf(uneven(3, 3), { waste: counted(30) }, { plans })).decision.kind).toBe('growing');
  });

  test('takes the orphans of the walk while the count lasts', () => {
    const amounts = { namedBytes: 0, linkedBytes: 0, files: 0, diskBytes: 0, filesystemBytes: 0 };
    const lists = { directories: [], hasMoreDirectories: false, largestFiles: [] };
    const walkWith = (bytes: number) => ({
      ...{ passedFrom: morning, entries: 1, tampered: [], hasMore: false },
      usage: { ...amounts, ...lists, orphans: { count: 1, bytes } },
    });
    const kindWith = (second: number) =>
      decideIn(
        stateOf(cluster(12), (_, server) => ({
          waste: { isCounting: true },
          walk: walkWith((server === 'gluster1' ? 60 : second) * GiB),
        })),
      ).decision.kind;
    expect([kindWith(60), kindWith(0)]).toEqual(['waiting', 'growing']);
  });
});

describe('an expansion', () => {
  /** Runs an activation at each of `seconds`, with the reports that `wasteAt` gives for it. */
  function live(
    seconds: readonly number[],
    wasteAt: (second: number) => BrickWaste | undefined,
    mode: 'auto' | 'plan' = 'auto',
  ) {
    let rest: Partial<State> = {};
    return seconds.map((second) => {
      const [now, waste] = [morning + second * 1000, wasteAt(second)];
      const { plans, chores, volumeTurns } = reconcile(
        stateOf(cluster(12), waste ? { waste } : {}, rest, now, mode),
        now,
      );
      rest = { ...(chores && { chores }), ...(volumeTurns && { volumeTurns }) };
      const counts = [...(chores?.values() ?? [])].filter(({ order }) => order.issuedAt === now);
      if (plans.some(({ status }) => status === 'running')) return 'starts';
      if (plans.some(({ plan }) => plan.goal.kind === 'grow')) return 'proposes';
      return counts.some(({ order }) => order.step.kind === 'count-waste') ? 'counts' : 'waits';
    });
  }
  const old = clean(morning - 60_000);

  test('starts right after a fresh count', () => {
    expect(live([0, 1, 2], (second) => (second < 2 ? old : clean(morning + 1000)))).toEqual([
      'waits',
      'counts',
      'starts',
    ]);
  });

  test('does not start if that count finds waste', () => {
    const found = counted(60, 4, 'orphans', morning + 1000);
    expect(live([0, 1, 2, 60], (second) => (second < 2 ? old : found))).not.toContain('starts');
  });

  test('is only proposed after a fresh count, too', () => {
    const livesWith = (fresh: BrickWaste) => live([0, 1, 2], (second) => (second < 2 ? old : fresh), 'plan');
    expect(livesWith(clean(morning + 1000))).toEqual(['waits', 'counts', 'proposes']);
    expect(livesWith(counted(60, 4, 'shards', morning + 1000))).toEqual(['waits', 'counts', 'waits']);
  });

  test('waits longer for a brick whose count takes a minute', () => {
    const slow = { count: { ...old.count!, tookMs: 60_000 } };
    expect(live([0, 1, 134, 135], (second) => ({ ...slow, isCounting: second > 1 }))).toEqual([
      'waits',
      'counts',
      'waits',
      'starts',
    ]);
  });

  test('says so if it has no fresh count', () => {
    const reasonsWith = (waste: BrickWaste) => decideIn(stateOf(cluster(12), { waste })).plan?.reasons.join();
    expect(reasonsWith(old)).not.toContain('--refresh');
    for (const waste of [{}, clean(morning - 600_000)])
      expect(reasonsWith(waste)).toContain(
        'not counted in the last 5m. To count it: mortar volume usage vol1 --refresh',
      );
    const outdated = counted(3, 4, 'shards', morning - 600_000);
    expect(reasonsWith(outdated)).toMatch(/not counted in the last 5m; an earlier count found 3.*--refresh/);
  });

  test('waits 15 seconds at most', () => {
    expect(live([0, 14, 15], () => ({ isCounting: true }))).toEqual(['waits', 'waits', 'starts']);
  });

  test('waits neither for a slow brick nor for an agent that does not count', () => {
    expect(live([0], () => ({ count: { ...old.count!, tookMs: 600_000 } }))).toEqual(['starts']);
    expect(live([0], () => undefined)).toEqual(['starts']);
  });
});

describe('the repair', () => {
  const state = stateOf(cluster(12), { waste: counted(60) });
  const preview = previewRepair(state, 'space-wasted', 'vol1');
  const free = preview.plan?.steps.at(-1) as StepOf<'free-waste'>;

  test('checks all bricks first, and its losses need a choice', () => {
    const { plan } = approveRepair(state, preview);
    expect(plan.steps.map(({ kind }) => kind)).toEqual([
      'check-waste',
      'check-waste',
      'free-waste',
      'free-waste',
    ]);
    expect(unrequestedLosses('repair', plan.stakes)).toMatchObject(
      ['gluster1', 'gluster2'].map((server) => ({
        name: `${server}:/bricks/b1/vol1-1`,
        files: 4,
        bytes: 60 * GiB,
      })),
    );
  });

  test('warns of the loss, and of the removal of directories', () => {
    const risksOf = (kind: WasteKind) =>
      previewRepair(stateOf(cluster(12), { waste: counted(60, 4, kind) }), 'space-wasted', 'vol1').plan
        ?.risks;
    const loss = { code: 'only-copy-lost', sentence: expect.stringContaining('nothing is saved') };
    expect(risksOf('orphans')).toEqual([loss, loss]);
    expect(risksOf('directories')).toMatchObject([{ code: 'create-fails' }]);
  });

  test('waits for the check of each brick, and spares what another one has open', () => {
    const viewWith = (checking: readonly string[]) =>
      viewCluster(
        stateOf(cluster(12), (_, server) => {
          const checked = { repair: free.repair, spared: server === 'gluster1' ? [gfid] : [] };
          return { waste: { ...counted(60), ...(checking.includes(server) && { checked }) } };
        }),
        morning,
      );
    expect(ruleOf(free).whyNotYet(free, viewWith(['gluster2']))).toMatch(/in use on .*gluster1/);
    const both = viewWith(['gluster1', 'gluster2']);
    expect([ruleOf(free).whyNotYet(free, both), withSpared(free, both).spared]).toEqual([null, [gfid]]);
  });

  test('ends if the agent has another list', () => {
    const restarted = stateOf(cluster(12), { waste: {} });
    expect(ruleOf(free).whyAbandoned?.(free, viewCluster(restarted, morning), restarted)).toMatch(
      /no longer has the list/,
    );
  });

  test.each<[string, Partial<Brick>, RegExp]>([
    ['an agent that does not count', {}, /leave brick_walk on/],
    ['a brick without a count', { waste: {} }, /not counted yet/],
    ['a count that has failed', { waste: { hasFailed: true } }, /has failed; see journalctl/],
    ['a brick that is down', { waste: counted(60), isUp: false }, /is down/],
  ])('is refused with %s', (_, second, why) => {
    const mixed = stateOf(cluster(12), (_, server) =>
      server === 'gluster1' ? { waste: counted(60) } : second,
    );
    expect(previewRepair(mixed, 'space-wasted', 'vol1').decision).toMatchObject({
      kind: 'blocked',
      sentence: expect.stringMatching(why),
    });
  });

  test('follows from files that were removed on all bricks', () => {
    const path = `.glusterfs/aa/aa/${gfid}`;
    const tampered = [{ kind: 'removed' as const, count: 1, examples: [path] }];
    const walk = {
      passedFrom: morning,
      entries: 1,
      tampered,
      damaged: [{ sign: 'removed' as const, path }],
      hasMore: false,
    };
    const { plan } = previewRepair(
      stateOf(cluster(90), { waste: counted(1), walk }),
      'brick-tampered',
      'gluster1:/bricks/b1/vol1-1',
    );
    expect(plan?.steps.at(-1)?.kind).toBe('free-waste');
  });
});

describe('an expansion for inodes', () => {
  test('claims no rise of a share that falls', () => {
    expect(decideIn(stateOf(fewInodes, {})).plan?.reasons.join()).toMatch(
      /raises the free space of the whole volume from \S+ GiB to \S+ GiB, which is/,
    );
  });

  test('is not repeated beside a filesystem without a limit', () => {
    const servers = alikeServers(2, { b1: { freePercent: 90, freeInodesPercent: 1 }, b2: {}, b3: {} });
    const change = (report: Report): Report => {
      const section = report.sections.filesystems;
      if (section.kind !== 'seen') return report;
      const value = section.value.map((each) =>
        each.mountPoint === '/bricks/b2' ? { ...each, inodes: 0, inodesFree: 0 } : each,
      );
      return { ...report, sections: { ...report.sections, filesystems: { ...section, value } } };
    };
    const state = buildState(
      { ...uneven(90, 90), servers },
      { change, policies: { vol1: { ...autoPolicy, holdSeconds: 0 } } },
    );
    expect(areInodesEven(viewCluster(state, morning).volumes[0]!.subvolumes)).toBe(false);
    expect(decideIn(state).plan?.goal.kind).not.toBe('grow');
  });
});

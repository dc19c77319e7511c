// The judge of a plan that another program wrote, with a hash that is right: each step is accounted for by the goal, each
// place can take its brick, and the space that is stated is the one that will be.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type PolicyChange,
  policyWith,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';

const options = { 'cluster.lookup-optimize': 'off' };
const three = ['gluster1', 'gluster2', 'gluster3'].map((name) => `${name}:b1/vol1-1`);

/** Three servers with a volume that is full, and three with one slot each. */
function clusterWith(disk: DiskSpec = {}): ClusterSpec {
  return {
    servers: {
      ...alikeServers(3, { b1: { freePercent: 10 } }),
      ...Object.fromEntries([4, 5, 6].map((n) => [`gluster${n}`, { b2: disk }])),
    },
    volumes: { vol1: { kind: 'replicate', members: 3, bricks: three, options } },
  };
}

/** The same with two slots for data, and one that is large enough for an arbiter alone. */
const withArbiter: ClusterSpec = {
  servers: { ...clusterWith().servers, gluster6: { b2: { sizeGiB: 2 } } },
  volumes: { vol1: { kind: 'arbiter', members: 3, bricks: three } },
};

const onBlank = clusterWith({ isBlank: true });

function judge(
  change: (plan: Plan) => unknown,
  {
    seen = clusterWith(),
    written = seen,
    policy = {},
    state = {},
  }: { seen?: ClusterSpec; written?: ClusterSpec; policy?: PolicyChange; state?: StateSpec } = {},
): string[] {
  const preview = previewGrowthAt(
    buildState(written, { policies: { vol1: {} } }),
    'vol1' as VolumeName,
    morning,
  );
  if (preview?.plan == null) throw new Error('no plan');
  const plan = structuredClone(preview.plan);
  change(plan);
  plan.hash = hashPlan(plan);
  return checkPlan(plan, viewCluster(buildState(seen, state), morning), () => policyWith(policy)).map(
    ({ law, sentence }) => `${law} ${sentence}`,
  );
}

const nothing = (): void => {};
const adding = (plan: Plan) => {
  const step = plan.steps.find(({ kind }) => kind === 'add-brick');
  if (step?.kind !== 'add-brick') throw new Error('no add-brick');
  return step;
};
const directory = (path: string, mountPoint: string): Step => ({
  kind: 'make-brick-directory',
  server: 'gluster4' as ServerName,
  mountPoint: mountPoint as AbsolutePath,
  path: path as AbsolutePath,
});
const moveFirst = (path: string) => (plan: Plan) => {
  plan.steps[0] = directory(path, '/bricks/b2');
  adding(plan).bricks[0] = { host: 'gluster4' as ServerName, path: path as AbsolutePath };
};
const onDisk = (disk: DiskSpec) => judge(nothing, { seen: clusterWith(disk), written: clusterWith() });

test.each<[string, string[]]>([
  ['as it was written', judge(nothing)],
  ['with an arbiter on the small slot', judge(nothing, { seen: withArbiter })],
  ['with blank disks', judge(nothing, { seen: onBlank })],
])('a plan %s breaks nothing', (_, found) => {
  expect(found).toEqual([]);
});

const manySizes = { maxBricks: null, maxSizeBytes: 1, maxGrowthsPerDay: 4 };
const other = 'other' as VolumeName;
/** What the others say of gluster4, and it of them: that it is cut off, or nothing at all. */
const peers = (change: 'cut off' | 'gone'): StateSpec => ({
  change: (report) => {
    const { gluster } = report.sections;
    const value = seenValue(gluster);
    const isLost = ({ hostNames }: (typeof value.peers)[number]) => hostNames[0] === 'gluster4';
    const left =
      change === 'gone'
        ? value.peers.filter((peer) => report.server !== 'gluster4' && !isLost(peer))
        : value.peers.map((peer) => (isLost(peer) ? { ...peer, isConnected: false } : peer));
    const volumes = change === 'gone' && report.server === 'gluster4' ? [] : value.volumes;
    const changed = { ...gluster, value: { ...value, peers: left, volumes } } as typeof gluster;
    return { ...report, sections: { ...report.sections, gluster: changed } };
  },
});

test.each<[string, string[], RegExp]>([
  ['no steps', judge((plan) => plan.steps.splice(0)), /^form the plan has no steps/],
  [
    'an add-brick without bricks',
    judge((plan) => adding(plan).bricks.splice(0)),
    /^form the plan has no steps, or invalid/,
  ],
  [
    'a stray directory',
    judge((plan) => plan.steps.unshift(directory('/etc/evil', '/'))),
    /^form gluster4:\/etc\/evil is made, and no brick/,
  ],
  ['a directory twice', judge((plan) => plan.steps.unshift(plan.steps[0]!)), /^form .* is made twice/],
  [
    'another mount point',
    judge((plan) => plan.steps.splice(0, 1, directory('/bricks/b2/vol1-2', '/'))),
    /^form .* lies below \/bricks\/b2, and the step says \//,
  ],
  ['a path that leaves its slot', judge(moveFirst('/bricks/b2/..')), /^form/],
  ['a path that is its slot', judge(moveFirst('/bricks/b2/')), /^form/],
  ['a directory further down', judge(moveFirst('/bricks/b2/x/y')), /^6 .*does not lie directly in a slot/],
  [
    'a step of another goal',
    judge((plan) => plan.steps.push({ ...plan.steps.at(-1)!, kind: 'rebalance-stop' } as Step)),
    /^form rebalance-stop is not a step/,
  ],
  [
    'a step with another volume’s name',
    judge((plan) => {
      adding(plan).volume = other;
    }),
    /^form a step changes a volume that is not in the goal/,
  ],
  [
    'a goal with another volume’s name',
    judge((plan) => {
      if (plan.goal.kind === 'grow') plan.goal.volume = other;
    }),
    /^form the volume other of the goal is now called vol1/,
  ],
  [
    'a server outside of the pool',
    judge((plan) => {
      adding(plan).server = 'nowhere' as ServerName;
    }),
    /^6 nowhere is not in the pool/,
  ],
  [
    'fix-layout twice',
    judge((plan) => plan.steps.splice(-1, 0, plan.steps.at(-2)!)),
    /^form .*ends with fix-layout and fix-layout/,
  ],
  [
    'fix-layout and a rebalance',
    judge((plan) => plan.steps.splice(-1, 0, { ...plan.steps.at(-2)!, kind: 'rebalance' } as Step)),
    /^form .*ends with fix-layout and rebalance/,
  ],
  [
    'a rebalance that the policy does not want',
    judge((plan) => plan.steps.splice(-2, 1, { ...plan.steps.at(-2)!, kind: 'rebalance' } as Step)),
    /^form .*"layout", and the plan ends with rebalance/,
  ],
  ['no fix-layout', judge((plan) => plan.steps.splice(-2, 1)), /^form .*ends with add-brick/],
  [
    'a fix-layout where files are to move',
    judge(nothing, { policy: { rebalance: 'data' } }),
    /^form .*"data"/,
  ],
  [
    'a task that was there before',
    judge((plan) => Object.assign(plan.steps.at(-1)!, { taskIdBefore: 'x' })),
    /^form a step has a task ID/,
  ],
  [
    'a data brick on the slot of the arbiter, and another space than stated',
    judge((plan) => adding(plan).bricks.reverse(), { seen: withArbiter }),
    /^5 vol1 would have/,
  ],
  [
    'a data brick on the slot of the arbiter, whatever is stated',
    judge((plan) => adding(plan).bricks.reverse(), { seen: withArbiter }),
    /^placement .*gluster6\S+ has 2 GiB, and must have at least 50 GiB/,
  ],
  ['a full slot', onDisk({ freePercent: 0 }), /^placement .*too full from the start/],
  ['a slot of 1 MiB', onDisk({ sizeGiB: 1 / 1024 }), /^placement .*must have at least/],
  ['a slot of no size', onDisk({ sizeGiB: 0 }), /^6 the size of the filesystem of \S+ is unknown/],
  [
    'a slot whose size is no number',
    onDisk({ sizeGiB: Number.NaN }),
    /^6 the size of the filesystem of \S+ is unknown/,
  ],
  ['a directory that is there', onDisk({ entries: ['vol1-2'] }), /^6 \S+ exists now/],
  ['a slot that could not be read', onDisk({ entries: null }), /^6 it is not known whether \S+ is there/],
  [
    'a slot with more than is listed',
    onDisk({ entries: Array.from({ length: 1000 }, String) }),
    /^6 it is not known whether/,
  ],
  [
    'a server that is cut off',
    judge(nothing, { state: peers('cut off') }),
    /^6 \S+ would be on a server that is cut off/,
  ],
  [
    'a server that is in no pool',
    judge(nothing, { state: peers('gone') }),
    /^6 \S+ would be on a server that is not in the pool/,
  ],
  [
    'less space than there is',
    judge((plan) => {
      plan.before.sizeBytes = 1;
    }),
    /^5 vol1 has 1 subvolume of 3 bricks with 100 GiB/,
  ],
  [
    'no space afterwards',
    judge((plan) => {
      plan.after.sizeBytes = 0;
    }),
    /^5 vol1 would have/,
  ],
  [
    'a limit passed by what it states',
    judge(
      (plan) => {
        plan.after.sizeBytes = 0;
      },
      { policy: { limits: manySizes } },
    ),
    /^limits .*maxSizeBytes is 1/,
  ],
  [
    'a space that is no number',
    judge((plan) => {
      plan.after.sizeBytes = Number.NaN;
    }),
    /^form/,
  ],
  [
    'a disk that no brick is on',
    judge(
      (plan) => {
        plan.steps = plan.steps.filter(
          (step) => step.kind !== 'make-brick-directory' || step.server !== 'gluster4',
        );
      },
      { seen: onBlank },
    ),
    /^form no step makes gluster4/,
  ],
])('%s is found', (_, found, sentence) => {
  expect(found.join('\n')).toMatch(new RegExp(sentence.source, 'm'));
});

const grownDevices: ClusterSpec = {
  ...clusterWith(),
  servers: alikeServers(3, { b1: { freePercent: 10, deviceGiB: 200 } }),
};
const inPlace = (change: (plan: Plan) => unknown, policy: PolicyChange = {}): string =>
  judge(change, { seen: grownDevices, policy }).join('\n');

test.each<[string, string, RegExp]>([
  ['nothing in it as it was written', inPlace(nothing), /^$/],
  ['a filesystem twice', inPlace((plan) => plan.steps.push(plan.steps[0]!)), /^form .* is grown twice/m],
  [
    'a device of another size',
    inPlace((plan) => Object.assign(plan.steps[0]!, { deviceBytes: 1 })),
    /^6 .*is not the one that the plan was written for/m,
  ],
  [
    'a directory beside it',
    inPlace((plan) => plan.steps.push(directory('/etc/evil', '/'))),
    /^form a growth has exactly one add-brick step/m,
  ],
  [
    'less space than it will make',
    inPlace((plan) => Object.assign(plan.after, { sizeBytes: plan.before.sizeBytes + 1 })),
    /^5 the plan does not state the space that vol1 has and will have/m,
  ],
  [
    'more space than the devices have',
    inPlace((plan) => Object.assign(plan.after, { sizeBytes: plan.after.sizeBytes * 2 })),
    /^5 the plan does not state/m,
  ],
  ['more bytes than the limit', inPlace(nothing, { limits: manySizes }), /^limits .*maxSizeBytes is 1/m],
])('a growth in place is judged: %s', (_, found, sentence) => {
  expect(found).toMatch(sentence);
});

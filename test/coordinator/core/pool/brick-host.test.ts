// New bricks are named as those of their volume are, so that clients that find these find them too.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { brickHost } from '../../../../coordinator/core/pool/brick-host.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { BrickName } from '../../../../shared/model/plan/brick-name.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { createPool, runToEnd } from '../../../support/plans/simulated-pool.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

const volume = 'vol1' as VolumeName;
const byAddress = { gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' };

/** A volume on three of four servers, which calls them by `hosts`. */
function clusterWith(hosts: Record<string, string>): ClusterSpec {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'];
  const b1 = { freePercent: 12 };
  return {
    servers: { ...alikeServers(4, { b1, b2: { sizeGiB: 1000 } }), gluster1: { b1 } },
    volumes: { vol1: { kind: 'replicate', members: 3, bricks, hosts } },
  };
}

/** What the fourth server is known by to its peers beside its name. */
const knownAs = (...more: string[]): StateSpec => ({
  change: (report) => {
    const change = gluster(({ peers }) => ({
      peers: peers.map((peer) =>
        peer.hostNames[0] === 'gluster4' ? { ...peer, hostNames: [...peer.hostNames, ...more] } : peer,
      ),
    }));
    return { ...report, sections: { ...report.sections, ...change(report.sections) } };
  },
});

const inDomain = (domain: string) =>
  Object.fromEntries(Object.keys(byAddress).map((name) => [name, `${name}.${domain}`]));

test.each<[string, Record<string, string>, string, StateSpec, string]>([
  ['a server that is named there keeps its name', byAddress, 'gluster2', {}, '10.0.0.2'],
  ['even if the others are named otherwise', { gluster2: '10.0.0.2' }, 'gluster2', {}, '10.0.0.2'],
  ['beside short names', {}, 'gluster4', {}, 'gluster4'],
  [
    'beside names of servers that have nothing in common',
    { gluster3: 'storage' },
    'gluster4',
    {},
    'gluster4',
  ],
  [
    'beside other short names: the one that differs only in its number',
    { gluster1: 'g1', gluster2: 'g2', gluster3: 'g3' },
    'gluster4',
    knownAs('archive', 'g4'),
    'g4',
  ],
  [
    'beside names with two numbers: the one in their network',
    { gluster1: 'g1-10g', gluster2: 'g2-10g', gluster3: 'g3-10g' },
    'gluster4',
    knownAs('g4-1g', 'g4-10g'),
    'g4-10g',
  ],
  ['beside addresses: what its name resolves to', byAddress, 'gluster4', {}, '10.0.0.4'],
  [
    'beside addresses: of several the one in their network',
    byAddress,
    'gluster4',
    knownAs('192.168.7.4', '10.0.0.44'),
    '10.0.0.44',
  ],
  [
    'beside addresses of IPv6: one of these',
    { gluster1: 'fd00::1', gluster2: 'fd00::2', gluster3: 'fd00::3' },
    'gluster4',
    knownAs('fd00:1::4', 'fd00::4'),
    'fd00::4',
  ],
  [
    'beside one name among addresses: a name',
    { gluster1: '10.0.0.1', gluster2: '10.0.0.2' },
    'gluster4',
    {},
    'gluster4',
  ],
  [
    'beside full names: the full one of their domain',
    inDomain('storage.lan'),
    'gluster4',
    knownAs('gluster4.lan', 'gluster4.storage.lan'),
    'gluster4.storage.lan',
  ],
  [
    'beside full names: the one whose domain has the same number',
    { gluster1: 'g1.net2.lan', gluster2: 'g2.net2.lan', gluster3: 'g3.net2.lan' },
    'gluster4',
    knownAs('g4.net1.lan', 'g4.net2.lan'),
    'g4.net2.lan',
  ],
  [
    'beside full names and one short name: a full one',
    { gluster1: 'gluster1.lan', gluster2: 'gluster2.lan' },
    'gluster4',
    knownAs('gluster4.lan'),
    'gluster4.lan',
  ],
  [
    'beside full names: else any full one',
    inDomain('storage.lan'),
    'gluster4',
    knownAs('gluster4.lan'),
    'gluster4.lan',
  ],
])('%s', (_, hosts, server, spec, host) => {
  const cluster = viewCluster(buildState(clusterWith(hosts), spec), morning);
  const found = brickHost(cluster, present(cluster.volumes[0], 'vol1').volume, server as ServerName);
  expect(found).toEqual({ host, note: null });
});

test('beside names without a common part, the name that other volumes use comes before its own', () => {
  const { servers, volumes } = clusterWith({ gluster1: 'ape', gluster2: 'bear', gluster3: 'cat' });
  const scratch = {
    kind: 'distribute' as const,
    bricks: ['gluster4:b1/scratch'],
    hosts: { gluster4: 'dog' },
  };
  const hostIn = (spec: ClusterSpec) => {
    const cluster = viewCluster(buildState(spec), morning);
    const vol1 = present(
      cluster.volumes.find((each) => each.volume.name === volume),
      'vol1',
    );
    return brickHost(cluster, vol1.volume, 'gluster4' as ServerName);
  };
  expect(hostIn({ servers, volumes: { ...volumes, scratch } })).toEqual({ host: 'dog', note: null });
  expect(hostIn({ servers, volumes })).toMatchObject({
    host: 'gluster4',
    note: expect.stringContaining('named like ape'),
  });
});

test('where no name of the form is known, the plan says what is used and why', () => {
  const state = buildState(clusterWith(inDomain('lan')), { policies: { vol1: autoPolicy } });
  const found = previewRequest(state, { kind: 'grow', volume }, morning);
  const plan = present('plan' in found ? found.plan : null, 'a plan');
  const servers = plan.steps.flatMap((step) => (step.kind === 'make-brick-directory' ? [step.server] : []));
  expect(servers).toContain('gluster4');
  expect(plan.reasons).toContain(
    'the bricks of vol1 are named like gluster1.lan, and no such name of gluster4 is known: its brick is named gluster4, which every client must be able to resolve',
  );
});

const specsOf = (steps: readonly Step[]) =>
  steps.flatMap((step) =>
    step.kind === 'add-brick' ? step.bricks : step.kind === 'replace-brick' ? [step.new] : [],
  );

test('a volume that names its bricks by address grows by addresses, and its bricks are joined with their servers', () => {
  const pool = createPool(clusterWith(byAddress));
  const { status, plan } = runToEnd(pool, { policies: { vol1: autoPolicy } });
  expect([status, specsOf(plan.steps).every(({ host }) => host.startsWith('10.0.0.'))]).toEqual([
    'done',
    true,
  ]);
  const cluster = viewCluster(buildState(pool.cluster), morning);
  const bricks = cluster.volumes[0]?.subvolumes.flatMap((set) => set.bricks) ?? [];
  expect(bricks.length).toBeGreaterThan(3);
  for (const { brick, server } of bricks) expect(brick.host).toBe(`10.0.0.${server?.name.slice(-1)}`);
});

test('a replacement brick is named by address too', () => {
  const { servers, ...rest } = clusterWith(byAddress);
  const dead = { ...rest, servers: { ...servers, gluster3: { b1: { isDown: true } } } };
  const brick = { host: '10.0.0.3', path: '/bricks/b1/vol1-1' } as BrickName;
  const replaced = previewRequest(
    buildState(dead),
    { kind: 'replace-brick', volume, brick, onto: null },
    morning,
  );
  const retired = previewRequest(
    buildState({ ...rest, servers }),
    { kind: 'retire', server: 'gluster3' as ServerName },
    morning,
  );
  for (const found of [replaced, retired]) {
    const plan = present('plan' in found ? found.plan : null, 'a plan');
    expect(specsOf(plan.steps)).toMatchObject([{ host: '10.0.0.4', server: 'gluster4' }]);
    expect(plan.steps.find(({ kind }) => kind === 'heal')).toMatchObject({ brick: { host: '10.0.0.4' } });
    expect('decision' in found && found.decision).toMatchObject({ kind: 'proposed' });
  }
});

test('a proposal of an earlier version, which named them by the names of servers, is written again', () => {
  const ask = (spec: ClusterSpec, rest: StateSpec['rest'] = {}) => {
    const found = previewRequest(buildState(spec, { rest }), { kind: 'grow', volume }, morning);
    return present('plan' in found ? found.plan : null, 'a plan');
  };
  const old = ask(clusterWith({}));
  const plans = new Map([[old.id, proposePlan(old, 'a test')]]);
  expect(ask(clusterWith({}), { plans }).hash).toBe(old.hash);
  const { hash, steps } = ask(clusterWith(byAddress), { plans });
  expect(hash).not.toBe(old.hash);
  expect(specsOf(steps).map(({ host }) => host)).not.toContain('gluster1');
});

test.each([
  ['10.3', 'fd00::4'],
  ['11.1', 'gluster4'],
])('beside IPv6 addresses, a server with GlusterFS %s is called %s', (version, host) => {
  const spec = clusterWith({ gluster1: 'fd00::1', gluster2: 'fd00::2', gluster3: 'fd00::3' });
  const withVersion = onServer(
    'gluster4',
    gluster(() => ({ version })),
  );
  const state = buildState(spec, { change: (report) => withVersion(knownAs('fd00::4').change!(report)) });
  const cluster = viewCluster(state, morning);
  expect(brickHost(cluster, cluster.volumes[0]!.volume, 'gluster4' as ServerName).host).toBe(host);
});

// Declared volumes on servers without slots: the provider creates their disks, as the dry run has shown, and within its limits.

import { expect, test } from 'vitest';
import type { DiskSupply } from '../../../../coordinator/core/cluster/disks/disk-supply.ts';
import { consentsIn, previewDeclared } from '../../../../coordinator/core/declared/preview-declared.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../../shared/model/declared/declared-volumes.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { ProvidedDisk } from '../../../../shared/model/plan/provided-disk.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';

const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
const whole: ClusterSpec = { servers: alikeServers(2, {}), volumes: {}, pools: [['gluster1', 'gluster2']] };
const bare: ClusterSpec = { ...whole, pools: [], withoutGlusterd: ['gluster1', 'gluster2'] };
const noVolume = 'there is no volume vol1 yet: replica 2, 1 subvolume';
const twoDisks = 'with 2 new disks of 100 GiB on gluster1 and gluster2, it can be created';

function declaration(...sizes: Partial<DeclaredVolume>[]): DeclaredCluster {
  const volumes = sizes.map((size, at) => ({
    name: `vol${at + 1}` as VolumeName,
    type: 'replica 2',
    tags: [],
    options: {},
    ...size,
  }));
  return { ...machines, volumes };
}
const one = declaration({ subvolumes: 1 });

function supplied({ rest, ...spec }: StateSpec, supply: Partial<DiskSupply> = {}): StateSpec {
  return { ...spec, rest: { ...rest, diskSupply: { ...diskSupply, ...supply } } };
}

function preview(declared: DeclaredCluster, cluster = whole, supply: Partial<DiskSupply> = {}) {
  return atOnce(previewDeclared(buildState(cluster, supplied(declaring(declared), supply)), morning));
}

/** Applies `declared` after the dry run `shown`. A disk appears on its server 40 seconds after the provider has created it. */
function createWorld(declared: DeclaredCluster, cluster: ClusterSpec, shown = preview(declared, cluster)) {
  const pool = createPool(cluster);
  const consents = consentsIn(shown);
  const providedDisks = new Map<string, ProvidedDisk>();
  function run(seconds: number, changedAt = 0): string[] {
    let sentences: string[] = [];
    for (let turn = 0; turn < seconds; turn += 2, pool.now += 2000) {
      const { rest, ...spec } = supplied(declaring(declared, changedAt, consents));
      const { orders, findings } = activate(pool, { ...spec, rest: { ...rest, providedDisks } });
      sentences = findings.map(({ sentence }) => sentence);
      for (const { id, step } of orders) {
        if (step.kind !== 'provide-disk' || pool.memory.outcomes.get(id)?.kind !== 'done') continue;
        const found = { sizeBytes: step.sizeBytes ?? 0, device: null, serial: step.name };
        providedDisks.set(step.name, { ...step, ...found, state: 'attached', changedAt: pool.now });
      }
      for (const { server, mountPoint, changedAt: at } of providedDisks.values()) {
        if (pool.now < at + 40_000) continue;
        const { servers } = pool.cluster;
        servers[server] = { [mountPoint.slice('/bricks/'.length)]: { isBlank: true }, ...servers[server] };
      }
    }
    return sentences;
  }
  const plans = () =>
    [...pool.memory.plans.values()].map(({ plan, status }) => `${plan.goal.kind} ${status}`);
  return { pool, providedDisks, run, plans };
}

test('the dry run shows the disks and their cost, and the same plan runs', () => {
  const { pieces, problems } = preview(one);
  expect(problems).toEqual([]);
  const cost =
    'this costs 20.00 EUR a month, and all disks created by Mortar 20.00 EUR; only the servers may mount vol1; to admit another host: mortar volume allow vol1 ADDRESS';
  expect(pieces).toMatchObject([{ sentence: `${noVolume}; ${twoDisks}; ${cost}`, waitsFor: [] }]);
  expect(pieces[0]?.plan?.steps.map(describeStep)).toEqual([
    expect.stringMatching(/^provide gluster1 with the disk mortar-gluster1-[0-9a-f]{8}-1 of 100 GiB$/),
    expect.stringMatching(/^provide gluster2 with the disk mortar-gluster2-[0-9a-f]{8}-1 of 100 GiB$/),
  ]);
  const { pool, run } = createWorld(one, whole);
  run(2);
  expect([...pool.memory.plans.values()]).toMatchObject([
    { plan: { hash: pieces[0]?.plan?.hash }, status: 'running' },
  ]);
});

test('bare servers get a pool, disks and the volume', () => {
  const [, piece] = preview(one, bare).pieces;
  expect(piece).toMatchObject({ sentence: expect.stringContaining(twoDisks), plan: null });
  const { pool, providedDisks, run, plans } = createWorld(one, bare);
  expect(run(200)).toEqual(['vol1 has two copies of each file and no arbiter']);
  expect(plans()).toEqual(['form-pool done', 'add-disks done', 'create-volume done']);
  expect(providedDisks.size).toBe(2);
  expect(pool.cluster.volumes.vol1).toMatchObject({
    status: 'started',
    bricks: ['gluster1:mortar-1/vol1-1', 'gluster2:mortar-1/vol1-1'],
  });
});

test('later volumes use the disks of earlier ones, and get only those that they need besides', () => {
  const declared = declaration({ size: '10GiB' }, { size: '10GiB' }, { size: '120GiB' });
  const { pieces, problems } = preview(declared);
  expect(problems).toEqual([]);
  expect(pieces.map(({ sentence }) => /Mortar (\S+) EUR; only/.exec(sentence)?.[1])).toEqual([
    '20.00',
    undefined,
    '40.00',
  ]);
  expect(pieces.slice(1)).toMatchObject(
    Array(2).fill({ plan: null, waitsFor: ['the disks of vol1 come first'] }),
  );
  const { pool, providedDisks, run } = createWorld(declared, whole);
  run(300);
  expect(Object.keys(pool.cluster.volumes)).toEqual(['vol1', 'vol2', 'vol3']);
  expect(providedDisks.size).toBe(4);
});

test('disks of different sizes are named with each size', () => {
  const [name, disk] = providedDisk('gluster1', 1, { state: 'requested' });
  const listed = { disks: [{ ...disk, sizeBytes: 90 * GiB, isReady: false }], price: null };
  const { rest, ...spec } = supplied(declaring(one), { listed });
  const state = buildState(whole, { ...spec, rest: { ...rest, providedDisks: new Map([[name, disk]]) } });
  expect(atOnce(previewDeclared(state, morning)).pieces[0]?.sentence).toContain(
    'with 1 new disk of 90 GiB on gluster1, and 1 new disk of 100 GiB on gluster2, it can be created',
  );
});

test.each([
  ['350GiB', 2],
  ['390GiB', 4],
])('a volume of %s needs %i disks of 500 GiB, to keep its threshold free', (size, count) => {
  const { pieces } = preview(declaration({ size }), whole, { sizeBytes: 500 * GiB });
  expect(pieces[0]?.plan?.steps).toHaveLength(count);
});

test('a server with a free slot gets no disk', () => {
  const { pieces } = preview(one, { ...whole, servers: { gluster1: { b1: {} }, gluster2: {} } });
  expect(pieces[0]?.plan?.steps.map(({ server }) => server)).toEqual(['gluster2']);
});

test.each<[string, DeclaredCluster, Partial<DiskSupply>, string]>([
  [
    'too many disks',
    declaration({ size: '1TiB' }),
    {},
    'more disks of 100 GiB are needed than the limit disks.per_server allows, which is 4',
  ],
  [
    'more disks than any limit allows',
    declaration({ size: '100TiB' }),
    {},
    'new disks of 100 GiB would not help: ',
  ],
  ['too much money', one, { monthlyCost: 15 }, 'all disks created by Mortar would cost 20.00 EUR a month'],
  [
    'too much money for all volumes together',
    declaration({ size: '10GiB' }, { size: '120GiB' }),
    { monthlyCost: 30 },
    'all disks created by Mortar would cost 40.00 EUR a month',
  ],
  ['a provider that fails', one, { problem: 'no license' }, 'the disk provider failed: no license'],
])('a declaration that needs %s is refused', (_, declared, supply, why) => {
  expect(preview(declared, whole, supply).problems).toMatchObject([
    { sentence: expect.stringContaining(`; no disk is created: ${why}`) },
  ]);
});

test('no disk is created while a declared server is offline, which may have slots', () => {
  const three = { ...one, servers: [...one.servers, ...declare({ gluster3: '10.0.0.3' }).servers] };
  expect(preview(three).problems).toEqual([]);
  const { run, plans } = createWorld(three, whole, preview(one));
  expect(run(20).join()).toContain('no disk is created: no data from gluster3 about its slots');
  expect(plans()).toEqual([]);
});

test('disks that failed are tried again only when the declaration is applied again', () => {
  const { pool, run, plans } = createWorld(one, whole);
  pool.interfere = () => 'failed';
  expect(run(120).join()).toMatch(/disks-vol1-\w+ failed: .*To try again, apply the declaration again/);
  expect(plans()).toEqual(['add-disks failed']);
  pool.interfere = () => undefined;
  run(200, pool.now);
  expect(plans()).toEqual(['add-disks failed', 'add-disks done', 'create-volume done']);
});

test.each<[string, ClusterSpec, Partial<DiskSupply>, string]>([
  ['no disks', whole, { listed: null }, 'the dry run showed no disks for it'],
  ['another plan', whole, { sizeBytes: 200 * GiB }, 'other disks are needed now'],
  ['smaller disks, and no plan yet', bare, { sizeBytes: 50 * GiB }, 'other disks are needed now'],
])('no disk is created if the dry run showed %s', (_, cluster, supply, why) => {
  const { run, plans } = createWorld(one, cluster, preview(one, cluster, supply));
  expect(run(60).join()).toMatch(new RegExp(`${why}.*apply the declaration again`));
  expect(plans()).not.toContainEqual(expect.stringContaining('add-disks'));
});

test('the hash of the dry run covers disks that have no plan yet', () => {
  expect(preview(one, bare, { sizeBytes: 50 * GiB }).hash).not.toBe(preview(one, bare).hash);
});

test('a later volume does not order the failed disks of an earlier one', () => {
  const { pool, run, plans } = createWorld(declaration({ size: '10GiB' }, { size: '10GiB' }), whole);
  pool.interfere = () => 'failed';
  run(60);
  expect(plans()).toEqual(['add-disks failed']);
});

test('disks are created only once, even if they turn out to be useless', () => {
  const { pool, run, plans } = createWorld(one, bare);
  const full = { 'mortar-1': { freePercent: 0 } };
  for (let turn = 0; turn < 50 && !plans().includes('add-disks done'); turn += 1) run(2);
  Object.assign(pool.cluster.servers, { gluster1: full, gluster2: full });
  expect(run(120).join()).toMatch(/disks-vol1-\w+ has created its disks.*apply the declaration again/);
  expect(plans()).toEqual(['form-pool done', 'add-disks done']);
});

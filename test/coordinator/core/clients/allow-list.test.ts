// auth.allow: all servers are named in it before a brick is replaced, and values that glusterd has made differ are made alike.
import { describe, expect, test } from 'vitest';
import { allowListToSet, withPeerNames } from '../../../../coordinator/core/clients/allow-list.ts';
import type { Cluster, ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { stepAsOrdered } from '../../../../coordinator/core/execution/step-as-ordered.ts';
import { compareVolume } from '../../../../coordinator/core/goals/compare-volume.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { assess } from '../../../../coordinator/core/hazards/assess.ts';
import { assessSteps } from '../../../../coordinator/core/plans/risks/step-hazards.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { BrickName } from '../../../../shared/model/plan/brick-name.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

const addresses = '10.0.0.1,10.0.0.2,10.0.0.3';
const whole = `${addresses},gluster1,gluster2,gluster3`;
const spec = (value?: string): ClusterSpec => ({
  servers: alikeServers(3, { b1: {}, b2: {} }),
  volumes: {
    vol1: {
      ...{ kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/x`) },
      ...(value === undefined ? {} : { options: { 'auth.allow': value } }),
    },
  },
});

/** What a replaced brick leaves: each server has the names of its peers in its value, and what it was in memory. */
const afterReplacement =
  (remembers = ['gluster1', 'gluster2', 'gluster3']): NonNullable<StateSpec['change']> =>
  (report: Report) => {
    const others = ['gluster1', 'gluster2', 'gluster3'].filter((name) => name !== report.server);
    const change = gluster(({ volumes }) => ({
      volumes: volumes.map((volume) => ({
        ...volume,
        checksum: Number(report.server.at(-1)),
        options: {
          'auth.allow': [addresses, ...others].join(','),
          ...(remembers.includes(report.server) ? { 'old.auth.allow': addresses } : {}),
        },
      })),
    }));
    return { ...report, sections: { ...report.sections, ...change(report.sections) } };
  };

function look(value?: string, rest: StateSpec = {}): [Cluster, ClusterVolume] {
  const cluster = viewCluster(buildState(spec(value), rest), morning);
  return [cluster, present(cluster.volumes[0], 'vol1')];
}

test.each([
  ['addresses', addresses, whole],
  ['a value that has them all', whole, whole],
  ['every server', '*', '*,gluster1,gluster2,gluster3'],
  [
    'directories',
    '/(10.0.0.*),/sub(10.0.0.9|web)',
    '/(10.0.0.*|gluster1|gluster2|gluster3),/sub(10.0.0.9|web)',
  ],
  ['one directory alone', '/sub(web)', '/sub(web),/(gluster1|gluster2|gluster3)'],
  [
    'directories and what glusterd has added to them',
    '/(10.0.0.*),/sub(web),gluster2,gluster3',
    '/(10.0.0.*|gluster2|gluster3|gluster1),/sub(web)',
  ],
])('the names of the pool are put beside %s', (_, value, expected) => {
  expect(withPeerNames(...look(value), value)).toBe(expected);
});

test.each([
  '*',
  addresses,
  '/(10.0.0.*),/sub(10.0.0.9|web)',
  '/(*|gluster1),/shares/photos(10.0.0.9),/sub(web)',
])('%s stays as it is when an export is applied', (value) => {
  const [cluster, volume] = look(value);
  const exported = exportCluster(null, cluster).cluster;
  const declared = present(exported.volumes[0], 'vol1');
  expect(declared.options['auth.allow']).not.toContain('/shares/');
  expect(
    compareVolume({ state: { declaration: { cluster: exported, changedAt: 0 } }, cluster, volume }, declared)
      .options,
  ).toEqual([]);
});

test('a name in capitals is there as glusterd writes it too', () => {
  const change = gluster(({ peers }) => ({
    peers: peers.map((peer) => ({ ...peer, writtenAs: 'GLUSTER' })),
  }));
  const capitals = (report: Report) => ({
    ...report,
    sections: { ...report.sections, ...change(report.sections) },
  });
  expect(withPeerNames(...look(whole, { change: capitals }), whole)).toBe(`${whole},GLUSTER`);
});

describe('after a replacement', () => {
  test.each([
    ['with every glusterd as it was', afterReplacement()],
    ['with one that was restarted since', afterReplacement(['gluster1', 'gluster2'])],
  ])('%s a finding has the command that makes the servers alike', (_, change) => {
    const { findings } = reconcile(buildState(spec(addresses), { change }), morning);
    expect(findings.map(({ code, sentence }) => [code, sentence])).toEqual([
      [
        'allow-lists-differ',
        `auth.allow of vol1 differs between the servers: the peers will reject the next server on which glusterd restarts. Run first: gluster volume set vol1 auth.allow '${addresses},gluster2,gluster3,gluster1'`,
      ],
    ]);
  });

  test('a further difference between the servers is listed as a consequence', () => {
    const other = gluster(({ volumes }) => ({
      volumes: volumes.map((volume) => ({ ...volume, options: { ...volume.options, 'nfs.disable': 'on' } })),
    }));
    const change = (report: Report) => onServer('gluster1', other)(afterReplacement()(report));
    const { findings } = reconcile(buildState(spec(addresses), { change }), morning);
    expect(findings.find(({ code }) => code === 'volume-diverged')?.causedBy).toEqual([
      { code: 'allow-lists-differ', subject: 'vol1' },
    ]);
  });

  test('nothing is found once the value has all names, although glusterd remembers the old one', () => {
    const change = gluster(({ volumes }) => ({
      volumes: volumes.map((volume) => ({
        ...volume,
        options: { 'auth.allow': whole, 'old.auth.allow': addresses },
      })),
    }));
    const repaired = (report: Report) => ({
      ...report,
      sections: { ...report.sections, ...change(report.sections) },
    });
    expect(allowListToSet(...look(addresses, { change: repaired }))).toBeNull();
    expect(whyNotAdded(...look(addresses, { change: repaired }))).toBeNull();
  });

  test('a volume does not grow while some glusterds remember the old value and others do not', () => {
    expect(whyNotAdded(...look(addresses, { change: afterReplacement(['gluster2']) }))).toBe(
      'glusterd on gluster2 has an older auth.allow of vol1 in memory, which is not the same on all servers, and adding bricks would bring it back: restart glusterd there first, one server at a time (systemctl reset-failed glusterd; systemctl restart glusterd). Its bricks stop for a moment',
    );
  });

  test('a declared volume is repaired automatically', () => {
    const machines = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
    const volume = {
      name: 'vol1' as VolumeName,
      type: 'replica 3',
      subvolumes: 1,
      tags: [],
      options: {},
      allow: [],
    };
    const declared: DeclaredCluster = { ...machines, volumes: [volume] };
    const pool = createPool(spec(addresses));
    const kept = whole.replace('gluster1', '127.0.0.1,gluster1');
    const { change: told = (same: Report) => same, ...rest } = declaring(declared);
    const change = (report: Report) => {
      const isSet = pool.cluster.volumes.vol1?.options?.['auth.allow'] === kept;
      return told(isSet ? report : afterReplacement()(report));
    };
    for (let turn = 0; turn < 10; turn += 1) {
      activate(pool, { ...rest, change });
      pool.now += 1000;
    }
    expect(pool.orders.map(({ step }) => step)).toMatchObject([
      { kind: 'set-option', option: 'auth.allow', value: kept },
      { kind: 'set-option', option: 'user.mortar-hosts', value: kept },
    ]);
    expect([...pool.memory.plans.values()].map(({ status }) => status)).toEqual(['done']);
    expect(activate(pool, { ...rest, change }).findings).toEqual([]);
  });
});

test('no brick is replaced before all servers are named', () => {
  const brick = { host: 'gluster3', path: '/bricks/b1/x' } as BrickName;
  const request = { kind: 'replace-brick', volume: 'vol1' as VolumeName, brick, onto: null } as const;
  const reasonsFor = (value?: string) => {
    const found = previewRequest(buildState(spec(value)), request, morning);
    return 'decision' in found
      ? found.decision.reasons.filter((reason) => reason.includes('auth.allow'))
      : [];
  };
  expect(reasonsFor(addresses)).toEqual([
    `auth.allow of vol1 does not list all servers, so it would differ between them after the replacement. To list them: gluster volume set vol1 auth.allow '${whole}'`,
  ]);
  expect([reasonsFor(whole), reasonsFor()]).toEqual([[], []]);
});

test.each([
  ['/a(web1),/(*)', true],
  ['/(gluster1|gluster2)', true],
  ['/a(web1),/(gluster1|gluster2|gluster3)', false],
  ['10.0.0.0/24', false],
])('with %s, an add-brick is refused in a preview and in a running plan: %s', (value, isRefused) => {
  const [cluster, { volume }] = look(value);
  const state = buildState(spec(value));
  const preview = previewRequest(state, { kind: 'grow', volume: volume.name }, morning);
  const step = {
    kind: 'add-brick',
    server: 'gluster1',
    volume: volume.name,
    volumeId: volume.id,
    bricks: [],
  };
  for (const answer of [preview, assessSteps([step as never], { state, cluster }).refusals()])
    expect(JSON.stringify(answer).includes('would crash')).toBe(isRefused);
});

test('the value that was set for a share counts, although a server has joined since', () => {
  const value = '/(*|gluster1|gluster2),/shares/photos(web1)';
  const [cluster, { volume }] = look(value);
  const step = { kind: 'set-option', option: 'auth.allow', value } as never;
  const record = { plan: { goal: { kind: 'set-shares', volumeId: volume.id }, steps: [step] } } as never;
  const state = { ...buildState(spec(value)), orders: new Map([['sent', { step } as never]]) };
  const after = (orderId: string | null) => stepAsOrdered(step, { orderId } as never, record, state, cluster);
  expect(after('sent')).toMatchObject({ value });
  expect(after(null)).toMatchObject({ value: expect.stringContaining('gluster3') });
});

function whyNotAdded(cluster: Cluster, volume: ClusterVolume): string | null {
  return assess({ state: { declaration: null, shares: [] }, cluster, volume }).refusals('add')[0] ?? null;
}

// The heal of a dispersed volume fills the holes of sparse files, so a new brick needs more space than the others use.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import {
  bricksOn,
  data,
  healthy,
  planFor,
  preview,
  replica,
  third,
} from '../../../support/plans/replacement-cases.ts';
import { riskSentences } from '../../../support/plans/risk-sentences.ts';
import { dispersed, half, run, started } from '../../../support/plans/running-replacement.ts';

const { servers, volumes } = replica(alikeServers(6, data), 6);
/** Each brick holds 40 GiB, and the spare disks have 100 GiB. */
const allUp: ClusterSpec = {
  servers,
  volumes: { vol1: { ...volumes.vol1, kind: 'disperse', redundancy: 2 } },
};

const oneHealed = { ...allUp, servers: { ...servers, gluster2: { b1: { freePercent: 20 } } } };

const withHoles = (gibibytes: number) =>
  bricksOn('gluster1', {
    walk: { passedFrom: 0, entries: 1, tampered: [], hasMore: false, holeBytes: gibibytes * 1024 ** 3 },
  });

test.each<[string, ClusterSpec, number, string, RegExp]>([
  ['no known holes', allUp, 0, 'proposed', /40 GiB .* healed.*may not include/],
  ['holes that fit', allUp, 30, 'proposed', /70 GiB .* healed.*30 GiB of holes/],
  ['holes that another brick has filled', oneHealed, 40, 'proposed', /80 GiB .* healed/],
  ['too many holes', allUp, 70, 'no-room', /70 GiB of holes/],
  ['too many holes, while it is down', dispersed, 70, 'proposed', /70 GiB of holes.*no slot has room/],
  [
    'replicas, which keep their holes',
    healthy,
    70,
    'proposed',
    /40 GiB of vol1 will be healed to the new brick$/,
  ],
])('a brick with %s', (_, cluster, holes, kind, reasons) => {
  const { decision, plan } = preview(cluster, third, withHoles(holes));
  expect(decision.kind).toBe(kind);
  expect([...decision.reasons, ...riskSentences(plan)].join('; ')).toMatch(reasons);
});

test('a proposal from before the scan cannot run', () => {
  const cluster = viewCluster(buildState(allUp, withHoles(70)), morning);
  expect(checkPlan(planFor(allUp, third), cluster, () => defaultPolicy)).toMatchObject([
    { sentence: expect.stringMatching(/too full/) },
  ]);
});

test.each([{ freePercent: 0 }, { freeInodesPercent: 0 }])(
  'a heal onto a disk with %j fails if that lasts',
  (full) => {
    const pool = started(dispersed);
    run(pool, 20, half);
    const disks = pool.cluster.servers.gluster3!;
    pool.cluster.servers.gluster3 = { ...disks, b2: { ...disks.b2, ...full } };
    expect(run(pool, 2, half).steps.at(-1)).toMatchObject({
      status: 'ordered',
      message: expect.stringMatching(/is full/),
    });
    expect(run(pool, 2, { ...half, silentMs: { gluster3: 10_000 } })).toMatchObject({
      status: 'failed',
      message: expect.stringMatching(/is full/),
    });
  },
);

test.each([
  [20, 'proposed'],
  [60, 'no-room'],
])('a retirement of two bricks with %i GiB of holes each onto one disk: %s', (holes, kind) => {
  const old = alikeServers(6, { b1: { freePercent: 90 }, b2: { freePercent: 90 } });
  const on = (place: string) => ({
    ...allUp.volumes.vol1!,
    bricks: Object.keys(old).map((name) => `${name}:${place}`),
  });
  const cluster = {
    servers: { ...old, gluster7: { b1: {} } },
    volumes: { vol1: on('b1/vol1'), vol2: on('b2/vol2') },
  };
  const request = { kind: 'retire', server: third.host as ServerName } as const;
  expect(previewRequest(buildState(cluster, withHoles(holes)), request, morning)).toMatchObject({
    decision: { kind },
  });
});

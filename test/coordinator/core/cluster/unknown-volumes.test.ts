// A volume that no glusterd can report still exists. Nothing may conclude that it is gone.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { whyVolumesUnknown } from '../../../../coordinator/core/cluster/unknown-volumes.ts';
import { changeShares } from '../../../../coordinator/core/declared/change-shares.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { namesStillInUse } from '../../../../coordinator/core/declared/names-in-use.ts';
import { settleShares } from '../../../../coordinator/core/declared/share-work.ts';
import { whyDiskNeeded } from '../../../../coordinator/core/gates/unused-disk.ts';
import { previewRequest, whyObsolete } from '../../../../coordinator/core/goals/goal-rules.ts';
import { goneSubvolumes, takeSamples } from '../../../../coordinator/core/growth/take-samples.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { DeletedShare } from '../../../../shared/model/share/share-intents.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { failed, gluster } from '../../../support/reports/section-changes.ts';

/** gluster2 responds, but is in another pool. */
const apart: ClusterSpec = {
  servers: alikeServers(2, { b1: {}, b2: {} }),
  volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1-1'] } },
  pools: [['gluster1']],
};
const share = { name: 'docs', volume: 'vol1', deletedAt: morning, deletesFiles: true } as DeletedShare;
const withoutGlusterd = onServer('gluster1', () => ({ gluster: failed }));
const withoutRoot = onServer('gluster1', () => ({ gluster: failed, bricks: failed }));
const withoutStore = (message: string, code = 'bad-output') =>
  onServer('gluster1', () => ({ gluster: failed, bricks: { ...failed, code, message } }));

function look(pool: ClusterSpec, spec: StateSpec) {
  const state = buildState(pool, {
    ...spec,
    rest: { shareChanges: { adopted: [], deleted: [share], changedAt: morning } },
  });
  const cluster = viewCluster(state, morning);
  return { state, cluster, first: present(cluster.servers[0], 'gluster1') };
}

function proposed(state: State, request: PlanRequest) {
  const preview = previewRequest(state, request, morning);
  return present('plan' in preview ? preview.plan : null, 'a plan');
}

const noGlusterd = 'no glusterd reports the volumes of gluster1 (to see why: mortar servers gluster1)';
const unread = gluster(() => ({
  volumes: [],
  unread: [{ kind: 'volume', name: 'vol1', id: null, problem: 'no type' }],
}));

describe.each([
  ['glusterd is down', withoutGlusterd, noGlusterd],
  ['the privileged process is down', withoutRoot, noGlusterd],
  ['the files of glusterd are unreadable', withoutStore('input/output error'), noGlusterd],
  ['the volume is unreadable', onServer('gluster1', unread), 'gluster1 cannot read the volume vol1: no type'],
])('while %s', (_, change, why) => {
  const { state, cluster, first } = look(apart, { change });

  test('the deletion of a share stays pending', () => {
    expect(settleShares(state, cluster)).toBeUndefined();
  });

  test('the unmounted disk of its brick is not removed', () => {
    const unmounted = look({ ...apart, servers: alikeServers(2, { b1: { isMounted: false } }) }, { change });
    expect(
      whyDiskNeeded(unmounted.cluster, { server: first.name, mountPoint: '/bricks/b1' as AbsolutePath }),
    ).not.toBeNull();
  });

  test('a disk that looks blank is not formatted', () => {
    const damaged = look({ ...apart, servers: alikeServers(2, { b1: { isBlank: true } }) }, { change });
    const request = {
      kind: 'prepare-disk',
      server: first.name,
      mountPoint: '/bricks/b1' as AbsolutePath,
    } as const;
    expect(previewRequest(damaged.state, request, morning)).toMatchObject({
      decision: { kind: 'blocked', reasons: expect.arrayContaining([expect.stringContaining(why)]) },
    });
  });

  test('its history stays', () => {
    const keys = takeSamples(look(apart, {}).cluster).samples.map(({ key }) => key);
    expect(keys).toHaveLength(1);
    expect(goneSubvolumes(cluster, keys)).toEqual([]);
  });

  test('its proposals stay', () => {
    const plan = proposed(look(apart, {}).state, { kind: 'grow', volume: share.volume });
    expect(whyObsolete(state, cluster, plan)).toBeNull();
  });

  test('a share is not made smaller', () => {
    const { name, volume } = share;
    const shares = [{ name, volume, size: 10 * GiB, allow: ['10.1.0.1'], nfs: false, rootSquash: false }];
    const shareChanges = { adopted: [name], deleted: [], changedAt: morning };
    expect(
      changeShares({ ...state, shares, shareChanges }, cluster, { kind: 'change', name, size: GiB }),
    ).toMatchObject({
      sentence: expect.stringContaining('the used space of docs is unknown'),
    });
  });

  test('the server is not safe to shut down', () => {
    expect(foreseeOutage(state, cluster, first).obstacles).toEqual([why]);
  });

  test('its name stays in the declaration', () => {
    expect(namesStillInUse(declare({ gluster1: '10.0.0.1' }), declare({}), cluster)).toEqual([
      `gluster1 cannot be removed: GlusterFS may use it, and ${why}`,
    ]);
  });

  test('the export says that it is incomplete', () => {
    expect(exportCluster(null, cluster).omissions).toEqual([`volumes may be left out: ${why}`]);
  });
});

test.each([
  ['glusterd', withoutGlusterd],
  ['the privileged process', withoutRoot],
])('the deletion of a share stays pending after a shutdown that stopped %s first', (_, change) => {
  const { state, cluster } = look(apart, { change, silentMs: { gluster1: hourMs } });
  expect(settleShares(state, cluster)).toBeUndefined();
});

const together = { ...apart, pools: [['gluster1', 'gluster2']] };
const neverRun = withoutStore('glusterd has never run', 'never-started');

test.each([
  ['a peer reports them instead of its glusterd', together, withoutGlusterd],
  ['a peer reports them instead of its privileged process', together, withoutRoot],
  ['it has no bricks, and a peer responds', { ...together, volumes: {} }, withoutRoot],
  ['its glusterd has never run', { ...apart, volumes: {} }, neverRun],
])('the volumes of a server are known if %s', (_, pool, change) => {
  const { cluster, first } = look(pool, { change });
  expect(whyVolumesUnknown(cluster, first)).toBeNull();
});

test.each([
  ['a new server', { ...apart, volumes: {} }, false],
  ['a member of the pool', together, true],
])('a glusterd without files on %s', (_, pool, isReported) => {
  const { findings } = reconcile(look(pool, { change: neverRun }).state, morning);
  expect(findings.some(({ code }) => code === 'section-failed')).toBe(isReported);
});

test('the deletion of a share ends with its volume only when all servers have had time to report', () => {
  const { state, cluster } = look({ ...apart, volumes: {} }, {});
  expect(settleShares({ ...state, steadySince: morning }, cluster)).toBeUndefined();
  expect(settleShares(state, cluster)?.changes.deleted).toEqual([]);
});

test.each<[PlanRequest, ClusterSpec]>([
  [{ kind: 'retire', server: 'gluster2' as ServerName }, together],
  [{ kind: 'form-pool' }, apart],
])('the proposal for %j stays while the other server is offline', (request, pool) => {
  const spec = declaring(declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' }));
  const plan = proposed(buildState(pool, spec), request);
  const state = buildState(pool, { ...spec, silentMs: { gluster1: hourMs } });
  expect(whyObsolete(state, viewCluster(state, morning), plan)).toBeNull();
});

test('a proposal ends when its volume and all its servers have left the cluster', () => {
  const plan = proposed(look(apart, {}).state, { kind: 'grow', volume: share.volume });
  const { state, cluster } = look({ servers: { gluster9: {} }, volumes: {} }, {});
  expect(whyObsolete({ ...state, steadySince: morning }, cluster, plan)).toBeNull();
  expect(whyObsolete(state, cluster, plan)).toBe('the volume vol1 no longer exists');
});

// A repair of waste asks the hosts that mount the volume for their open files, and is refused while it cannot ask one.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { withSpared } from '../../../../coordinator/core/execution/rules/waste-rules.ts';
import { ruleOf } from '../../../../coordinator/core/execution/step-rules.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { OpenFiles } from '../../../../shared/model/report/waste.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { photos } from '../../../support/clusters/shared-volume.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

/** gluster3 has no brick, and mounts the volume. */
function mounting(openFiles?: OpenFiles, repair = '', hasMount = true): State {
  const of = { ...cluster(12), servers: alikeServers(3, { b1: { freePercent: 12 } }) };
  const state = stateOf(of, { waste: { ...counted(60), checked: { repair, spared: [] } } });
  const mount = {
    ...{ mountPoint: '/mnt', source: 'gluster1:/vol1', volume: 'vol1', isOwn: false, isReadOnly: false },
    ...{ answer: 'answers', error: null, since: 0, mended: null, ...(openFiles && { openFiles }) },
  };
  const servers = [...state.servers].map(([name, server]) => {
    const { sections } = server.report;
    const mounts = { ...sections.bricks, value: name === 'gluster3' && hasMount ? [mount] : [] };
    return [name, { ...server, report: { ...server.report, sections: { ...sections, mounts } } }] as const;
  });
  return { ...state, servers: new Map(servers) as State['servers'] };
}

test('nothing is deleted before a host without bricks has answered, and its files are spared', () => {
  const state = mounting({});
  const { plan } = approveRepair(state, previewRepair(state, 'space-wasted', 'vol1'));
  expect(plan.steps[0]).toMatchObject({ kind: 'check-open-files', server: 'gluster3' });

  const free = plan.steps.at(-1) as StepOf<'free-waste'>;
  const after = (repair: string) =>
    viewCluster(mounting({ checked: { repair, inodes: ['9223372036854775809'] } }, free.repair), morning);
  expect(ruleOf(free).whyNotYet(free, after('another'))).toMatch(/in use on gluster3$/);
  expect(ruleOf(free).whyNotYet(free, after(free.repair))).toBeNull();
  expect(withSpared(free, after(free.repair)).open).toEqual(['9223372036854775809']);
});

test('a server of the pool without bricks or mounts is asked too, because it may use libgfapi', () => {
  const state = stateOf(
    { ...cluster(12), servers: alikeServers(3, { b1: { freePercent: 12 } }) },
    { waste: counted(60) },
  );
  const { plan } = previewRepair(state, 'space-wasted', 'vol1');
  expect(plan?.steps[0]).toMatchObject({ kind: 'check-open-files', server: 'gluster3' });
});

test('the deletion does not wait for the open files of a server without a mount', () => {
  const state = mounting({}, '', false);
  const free = previewRepair(state, 'space-wasted', 'vol1').plan?.steps.at(-1) as StepOf<'free-waste'>;
  expect(free.hosts).toEqual(['gluster3']);
  expect(ruleOf(free).whyNotYet(free, viewCluster(mounting({}, free.repair, false), morning))).toBeNull();
});

test('a host with an older kernel prevents the repair, and is named', () => {
  const preview = previewRepair(mounting(), 'space-wasted', 'vol1');
  expect(preview.plan).toBeNull();
  expect(JSON.stringify(preview)).toMatch(/cannot check gluster3.*Unmount/);
});

test('NFS gateways prevent the repair of a volume that they export', () => {
  const nfs = { gateways: ['gluster4' as ServerName] };
  const { declaration } = buildState(cluster(12), declaring({ ...declare({}), nfs }));
  const planWith = (volume: string) => {
    const shares = [{ ...photos, volume: volume as VolumeName, nfs: true }];
    return previewRepair({ ...mounting({}), declaration, shares }, 'space-wasted', 'vol1');
  };
  expect(planWith('other').plan).not.toBeNull();
  expect(JSON.stringify(planWith('vol1'))).toContain('which files the NFS gateways have open');
});

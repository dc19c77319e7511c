// The command at the end of a remedy: it names the server and the disk that are meant, and is there only where it helps.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { findingCatalogue } from '../../../../shared/model/findings/finding.ts';
import type { Gluster, Unread } from '../../../../shared/model/report/gluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { listsBricks } from '../../../support/reports/section-changes.ts';
import { all, bricks, type Change } from './cause-states.ts';
import { configured } from './configuration-cases.ts';
import { clusterWith, seen } from './finding-cases.ts';

const glusterOn = (server: string, change: (gluster: Gluster) => Partial<Gluster>): Change =>
  onServer(server, ({ gluster }) => ({
    gluster: seen({ ...seenValue(gluster), ...change(seenValue(gluster)) }),
  }));

/** glusterd of gluster3 has the UUID of gluster1. */
const cloned = glusterOn('gluster3', () => ({ uuid: uuidOf('gluster1'), peers: [], volumes: [] }));

function uuidOf(server: string): Gluster['uuid'] {
  const state = buildState(clusterWith()).servers;
  const found = [...state.values()].find(({ name }) => name === server);
  if (found === undefined) throw new Error(`no ${server}`);
  return seenValue(found.report.sections.gluster).uuid;
}

/** A volume that cannot be read on that server. */
const unreadOn = (server: string): Change =>
  glusterOn(server, () => {
    const entry: Unread = { kind: 'volume', name: 'vol1', id: null, problem: 'a file is missing' };
    return { volumes: [], unread: [entry] };
  });

const newer =
  (server: string): Change =>
  (report: Report) =>
    report.server === server ? { ...report, agentVersion: '99.0.0' } : report;

function readOnly(type: string): State {
  const { servers, volumes } = clusterWith();
  const gluster2 = { b1: { freePercent: 50, isReadOnly: true }, b2: {} };
  const change = onServer('gluster2', ({ filesystems }) => ({
    filesystems: seen(seenValue(filesystems).map((each) => ({ ...each, type }))),
  }));
  return buildState({ servers: { ...servers, gluster2 }, volumes }, { change });
}

function healingWith(options: Record<string, string>): State {
  const { servers, volumes } = clusterWith();
  const change = bricks('gluster1', { pendingHeals: 7 });
  return buildState({ servers, volumes: { vol1: { ...volumes.vol1!, options } } }, { change });
}

test.each<[string, string, State, string | null]>([
  [
    'the self-heal daemon is turned off',
    'heals-waiting',
    healingWith({ 'cluster.self-heal-daemon': 'disable' }),
    'Run: mortar repair heals-waiting vol1',
  ],
  [
    'a read-only disk with XFS',
    'disk-read-only',
    readOnly('xfs'),
    'On gluster2: umount /bricks/b1 && xfs_repair /dev/vd0 && systemctl start "$(systemd-escape --path --suffix=mount /bricks/b1)" && gluster volume start vol1 force',
  ],
  ['a read-only disk with another filesystem', 'disk-read-only', readOnly('ext4'), null],
  [
    'a clone that no peer knows by its name',
    'cloned-glusterd',
    buildState(clusterWith(), { change: cloned }),
    'On gluster3: systemctl reset-failed glusterd; systemctl stop glusterd && mv /var/lib/glusterd/glusterd.info /var/lib/glusterd/peers /var/lib/glusterd/vols "$(mktemp -d -p /var/backups)" && systemctl start glusterd && gluster system:: uuid get',
  ],
  [
    'two of one identity that no peer knows',
    'cloned-glusterd',
    buildState(clusterWith(), {
      change: all(
        cloned,
        glusterOn('gluster2', () => ({ peers: [] })),
      ),
    }),
    null,
  ],
  [
    'half-added bricks on two of three servers',
    'bricks-half-added',
    buildState(clusterWith(), { change: all(listsBricks('gluster2', 6), listsBricks('gluster3', 6)) }),
    'On gluster2: systemctl reset-failed glusterd; systemctl restart glusterd',
  ],
  [
    'half-added bricks that one server has stored',
    'bricks-half-added',
    buildState(clusterWith(), {
      change: all(
        listsBricks('gluster2', 6),
        glusterOn('gluster2', ({ volumes }) => ({
          volumes: volumes.map((volume) => ({ ...volume, checksum: 7 })),
        })),
      ),
    }),
    null,
  ],
  [
    'half-added bricks on all servers',
    'bricks-half-added',
    buildState(clusterWith(), { change: all(...[1, 2, 3].map((at) => listsBricks(`gluster${at}`, 6))) }),
    'Run: gluster volume set vol1 user.rewritten yes',
  ],
  [
    'half-added bricks while the list of a server is unknown',
    'bricks-half-added',
    buildState(clusterWith(), {
      change: all(unreadOn('gluster1'), listsBricks('gluster2', 6), listsBricks('gluster3', 6)),
    }),
    null,
  ],
  [
    'a volume that one server cannot read',
    'volume-unreadable',
    buildState(clusterWith(), { change: unreadOn('gluster2') }),
    'On gluster2: systemctl reset-failed glusterd; systemctl stop glusterd && mv /var/lib/glusterd/vols/vol1 "$(mktemp -d -p /var/backups)" && sed -i s/^state=.*/state=3/ /var/lib/glusterd/peers/* && systemctl start glusterd',
  ],
  [
    'a volume that one server cannot read, in a pool with GlusterFS 10 and 11',
    'volume-unreadable',
    buildState(clusterWith(), {
      change: all(
        unreadOn('gluster2'),
        glusterOn('gluster3', () => ({ version: '11.1' })),
      ),
    }),
    null,
  ],
  [
    'a volume that two servers cannot read',
    'volume-unreadable',
    buildState(clusterWith(), { change: all(unreadOn('gluster2'), unreadOn('gluster3')) }),
    null,
  ],
  [
    'a volume that only the newest agent cannot read',
    'volume-unreadable',
    buildState(clusterWith(), { change: all(unreadOn('gluster2'), newer('gluster2')) }),
    null,
  ],
])('%s', (_, code, state, command) => {
  const finding = reconcile(state, morning).findings.find((each) => each.code === code);
  const said = finding?.command ?? null;
  expect(said && `${said.where} ${said.text}`).toBe(command);
});

test.each([{ kind: 'replicate' }, { kind: 'disperse', redundancy: 1 }] as const)(
  'pending heals are listed and requested: %j',
  (shape) => {
    const { servers, volumes } = clusterWith();
    const change = bricks('gluster1', { pendingHeals: 7, lingeringHeals: 7 });
    const state = buildState({ servers, volumes: { vol1: { ...volumes.vol1!, ...shape } } }, { change });
    const remedy = reconcile(state, morning).findings.find(({ code }) => code === 'heals-waiting')?.remedy;
    expect(remedy).toMatch(/Run: mortar repair heals-waiting vol1$/);
    expect(remedy).toContain('mortar volume heals vol1');
  },
);

test('an edit that was put back asks for nothing', () => {
  const state = configured({ repaired: { at: morning - 60_000, difference: ['+ 10.9.9.9 x'] } });
  const { findings } = reconcile(state, morning);
  expect(findings.find(({ code }) => code === 'configuration-drift')?.remedy).toMatch(/^No action required/);
});

test('no remedy stops a glusterd that systemd may refuse to start again', () => {
  expect(JSON.stringify(findingCatalogue)).not.toMatch(
    /(?<!reset-failed glusterd; )systemctl (stop|restart) glusterd/,
  );
});

test('the remedy for a read-only ext4 names its device and its brick', () => {
  const finding = reconcile(readOnly('ext4'), morning).findings.find(({ code }) => code === 'disk-read-only');
  expect(finding?.remedy).toMatch(/fsck \/dev\/.*replace-brick vol1 gluster2:\/bricks\/b1\/vol1-1/);
});

test('the commands for a brick and for auth.allow are held back while bricks are half-added', () => {
  const withList = glusterOn('gluster1', ({ volumes }) => ({
    volumes: volumes.map((volume) => ({
      ...volume,
      options: { 'auth.allow': 'web1,gluster2', 'old.auth.allow': 'web1' },
    })),
  }));
  const { servers, volumes } = clusterWith();
  const vol1 = { ...volumes.vol1!, options: { 'auth.allow': 'web1' } };
  const change = all(withList, listsBricks('gluster2', 6), bricks('gluster3', { isUp: false }));
  const { findings } = reconcile(buildState({ servers, volumes: { vol1 } }, { change }), morning);
  const byCode = new Map(findings.map((finding) => [finding.code, finding]));
  expect(byCode.get('brick-down')?.causedBy).toEqual([{ code: 'bricks-half-added', subject: 'vol1' }]);
  expect(byCode.has('allow-lists-differ')).toBe(false);
});

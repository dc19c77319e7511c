// Declared disks and slots beside what the servers say of them, and as they are written into a declaration.
import { expect, test } from 'vitest';
import { contentFor } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import { compareWithReality } from '../../../../coordinator/core/declared/compare-with-reality.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import type { DeclaredCluster, DeclaredServer } from '../../../../shared/model/declared/declared-cluster.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { SlotDisk } from '../../../../shared/model/report/disk.ts';
import type { Slot } from '../../../../shared/model/report/slot.ts';
import { buildState, morning, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

type WithSlots = Pick<DeclaredServer, 'slots' | 'disks'>;

const mount = '/bricks/b2' as AbsolutePath;
const declared = { disks: [{ serial: 'S2', mount }] };
const foundDisk: SlotDisk = {
  ...{
    device: '/dev/sdb' as AbsolutePath,
    hasPartition: false,
    state: 'mounted',
    sentence: '/dev/sdb is mounted',
  },
  ...{ deviceNumber: '8:16', sizeBytes: 1e12, serial: 'S2' },
};

const hosts = { state: 'applied' as const, problem: null, difference: [], repaired: null, conflicts: [] };

/** gluster1 with `slots` declared, whose agent has taken that and reports the slot b2 as `found`; null when it reports none. */
function stateWith(slots: WithSlots, found: Partial<Slot> | null) {
  const [server, ...rest] = declare({ gluster1: '10.0.0.1' }).servers;
  const cluster: DeclaredCluster = { ...declare({}), servers: [{ ...server!, ...slots }, ...rest] };
  const { hash } = contentFor(cluster, 'gluster1');
  return buildState(
    { servers: { gluster1: { b1: {} } }, volumes: {} },
    {
      change: (report) => {
        const known = seenValue(report.sections.slots);
        const more = found === null ? [] : [{ ...known[0]!, path: mount, mountPoint: mount, ...found }];
        return {
          ...report,
          sections: {
            ...report.sections,
            configuration: {
              kind: 'seen',
              seenAt: morning,
              value: { generation: 1, hash, parts: { hosts } },
            },
            slots: { kind: 'seen', seenAt: morning, value: [...known, ...more] },
          },
        };
      },
      rest: {
        declaration: { cluster, changedAt: morning },
        configurations: new Map([[server!.name, { server: server!.name, generation: 1, hash }]]),
      },
    },
  );
}

const differences = (slots: WithSlots, found: Partial<Slot> | null) => {
  const state = stateWith(slots, found);
  const cluster = viewCluster(state, morning);
  return compareWithReality(state, cluster, reconcile(state, morning).findings).map(
    ({ sentence }) => sentence,
  );
};
const withDisk = (over: Partial<SlotDisk>, problem: Slot['problem'] = null) =>
  ({ disk: { ...foundDisk, ...over }, problem }) as const;

test.each<[string, WithSlots, Partial<Slot> | null, RegExp[]]>([
  ['a declared disk that is mounted is none', declared, withDisk({}), []],
  [
    'one that is not offered',
    declared,
    null,
    [/^gluster1:\/bricks\/b2 is declared, and the server does not offer it/],
  ],
  [
    'a blank one',
    declared,
    withDisk({ state: 'blank', sentence: 'nothing is on /dev/sdb' }),
    [/^gluster1:\/bricks\/b2 is declared: nothing is on \/dev\/sdb$/],
  ],
  [
    'one with something on it',
    declared,
    withDisk({ state: 'refused' }, { code: 'disk-refused', sentence: '/dev/sdb is not blank: it has ext4' }),
    [/^the slot gluster1:\/bricks\/b2 cannot be used: \/dev\/sdb is not blank: it has ext4$/],
  ],
  [
    'one that has lost its mount, while a plan mounts it',
    declared,
    withDisk(
      { state: 'unmounted', sentence: 'it is not mounted' },
      { code: 'unmounted', sentence: 'it is not mounted' },
    ),
    [/^gluster1:\/bricks\/b2 is declared: it is not mounted$/],
  ],
  [
    'one that agent.toml has with a partition',
    declared,
    withDisk({ hasPartition: true }),
    [/declares another disk for it, which holds$/],
  ],
  ['one that agent.toml has as a directory', declared, {}, [/offers it without a disk, which holds$/]],
  ['a declared directory that is offered is none', { slots: [mount] }, {}, []],
  [
    'what is wrong with a slot that was not declared is none',
    {},
    withDisk({ state: 'refused' }, { code: 'disk-refused', sentence: 'it has ext4' }),
    [],
  ],
])('%s', (_, slots, found, expected) => {
  expect(differences(slots, found)).toEqual(expected.map((sentence) => expect.stringMatching(sentence)));
});

const exported = (found: Partial<Slot> | null, declaredBefore: DeclaredCluster | null = null) => {
  const { cluster, omissions } = exportCluster(declaredBefore, viewCluster(stateWith({}, found), morning));
  expect(declarationProblems(cluster)).toEqual([]);
  const [{ slots: paths, disks } = {}] = cluster.servers;
  return { slots: paths, disks, omissions };
};

test('what a server offers automatically is exported, and what was declared stays as it is', () => {
  expect(exported(withDisk({}))).toEqual({
    slots: ['/bricks/b1'],
    disks: [{ serial: 'S2', mount }],
    omissions: [],
  });
  const before = declare({ gluster1: '10.0.0.1' });
  expect(exported(withDisk({}), before)).toEqual({ slots: undefined, disks: undefined, omissions: [] });
});

test.each<[string, Partial<Slot>, object]>([
  [
    'below by-id',
    withDisk({ device: '/dev/disk/by-id/x' as AbsolutePath, hasPartition: true }),
    { device: '/dev/disk/by-id/x', partition: true, mount },
  ],
  ['without a serial number', withDisk({ serial: null }), { device: '/dev/sdb', size: 1e12, mount }],
])('a disk %s is exported by what it is known by', (_, found, disk) => {
  expect(exported(found).disks).toEqual([disk]);
});

test.each<[string, Partial<Slot>, RegExp]>([
  [
    'a blank disk',
    withDisk({ state: 'blank', sentence: 'it may be formatted' }),
    /it may be formatted, and would be as soon as it is declared$/,
  ],
  ['a refused disk', withDisk({ state: 'refused', sentence: 'it has ext4' }), /it has ext4$/],
  [
    'a directory below a mount',
    { path: '/bricks/b2/here' as AbsolutePath },
    /b2\/here is left out: its disk is mounted on \/bricks\/b2/,
  ],
])('%s is left out of the export, and told', (_, found, sentence) => {
  expect(exported(found)).toMatchObject({
    disks: undefined,
    omissions: [expect.stringMatching(sentence)],
  });
});

// Unread is not empty: in the case of every finding, each section fails in turn, and nothing is then called gone or to be removed.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { whyDiskNeeded } from '../../../../coordinator/core/gates/unused-disk.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { mostFilesystems } from '../../../../shared/model/report/filesystem.ts';
import { sectionValues } from '../../../../shared/model/report/report.ts';
import { slotProblems } from '../../../../shared/model/report/slot.ts';
import { buildState, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { failed, gluster } from '../../../support/reports/section-changes.ts';
import { statesOf } from './asked-states.ts';
import { all, type Change } from './cause-states.ts';
import { clusterWith, type findingCases, seen } from './finding-cases.ts';

/** A provider has created the disk of gluster2 on `mountPoint`. b1 has a brick. */
function withDisk(mountPoint: string, change: Change = all()): State {
  const disk = providedDisk('gluster2', 1, {
    mountPoint: mountPoint as AbsolutePath,
    changedAt: morning - dayMs,
  });
  return buildState(clusterWith(), { change, rest: { diskSupply, providedDisks: new Map([disk]) } });
}

const withProblem = (code: (typeof slotProblems)[number]): Change =>
  onServer('gluster2', ({ slots }) => ({
    slots: seen(
      seenValue(slots).map((slot) =>
        slot.path === '/bricks/b1' ? { ...slot, problem: { code, sentence: code } } : slot,
      ),
    ),
  }));

const declared = {
  ...declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' }),
  volumes: [{ name: 'vol1', type: 'replica 3', subvolumes: 1, options: {} }],
} as DeclaredCluster;

const files = readdirSync(import.meta.dirname).filter((name) => name.endsWith('-cases.ts'));
const modules: Record<string, typeof findingCases>[] = await Promise.all(
  files.map((name) => import(`${import.meta.dirname}/${name}`)),
);
const situations = [
  ...modules
    .flatMap((module) =>
      Object.entries(module).flatMap(([name, cases]) => (name.endsWith('Cases') ? cases : [])),
    )
    .flatMap(([what, ask]) => statesOf(ask).map((each) => ({ what, ...each }))),
  { what: 'a declared volume', state: buildState(clusterWith(), declaring(declared)), now: morning },
  { what: 'a provided disk with a brick', state: withDisk('/bricks/b1'), now: morning },
  { what: 'an unmounted one', state: withDisk('/bricks/b1', withProblem('unmounted')), now: morning },
];

const gone =
  /deleted|no longer exists|no volume (?!ID)|has no brick|does not have it|was replaced|not in the pool/gi;
const removal =
  /(?<!not )\b(remove|delete|wipe) \w+ \w+|disk remove|replace-brick|mortar server (retire|forget)|\b(mv|rm) \S+/gi;

function claimsOf(findings: readonly Finding[]): string[] {
  return findings.flatMap(({ code, subject, sentence, remedy }) =>
    [...(sentence.match(gone) ?? []), ...(remedy.match(removal) ?? [])].map(
      (claim) => `${code} ${subject}: ${claim}`,
    ),
  );
}

function withFailed(state: State, section: string, names: readonly string[]): State {
  const servers = [...state.servers].map(([name, server]) => {
    const report = { ...server.report, sections: { ...server.report.sections, [section]: failed } };
    return [name, names.includes(name) ? { ...server, report } : server] as const;
  });
  return { ...state, servers: new Map(servers) };
}

/** The cases at the limits of a report have thousands of bricks, and would take most of the time. */
const isSmall = ({ state }: { state: State }) => JSON.stringify([...state.servers.values()]).length < 100_000;

const known = situations.filter(isSmall).map((each) => ({
  ...each,
  claims: claimsOf(reconcile(each.state, each.now).findings),
}));

test.each(Object.keys(sectionValues))(
  'nothing is gone or to be removed because %s cannot be read',
  (section) => {
    expect(known.length).toBeGreaterThan(100);
    const added = known.flatMap(({ what, state, now, claims }) =>
      [['gluster1'], ['gluster2'], [...state.servers.keys()]].flatMap((names) =>
        claimsOf(reconcile(withFailed(state, section, names), now).findings)
          .filter((claim) => !claims.includes(claim))
          .map((claim) => `${what}, unread on ${names}: ${claim}`),
      ),
    );
    expect(added).toEqual([]);
  },
);

const remediesOf = (state: State) =>
  reconcile(state, morning)
    .findings.map(({ remedy }) => remedy)
    .join('\n');

test.each(slotProblems)('a disk with a brick is to be kept if its slot is %s', (code) => {
  const remedies = remediesOf(withDisk('/bricks/b1', withProblem(code)));
  expect(remedies).toContain('Keep the disk');
  expect(remedies).not.toMatch(/wipe|remove/);
});

test('a disk is not unused if the list of filesystems may lack it', () => {
  const full = onServer('gluster2', ({ filesystems }) => {
    const [first] = seenValue(filesystems);
    const mountPoints = Array.from({ length: mostFilesystems }, (_, at) => `/a${at}` as AbsolutePath);
    return { filesystems: seen(mountPoints.map((mountPoint) => ({ ...first!, mountPoint }))) };
  });
  expect(remediesOf(withDisk('/bricks/b2'))).toContain('disk remove');
  expect(remediesOf(withDisk('/bricks/b2', full))).not.toContain('disk remove');
});

test('a server keeps its configuration if the others cannot read their entry for it', () => {
  const unread = gluster(({ peers }) => ({
    peers: peers.filter(({ hostNames }) => hostNames[0] !== 'gluster3'),
    unread: [{ kind: 'peer', name: null, id: null, problem: 'its state is unknown' }],
  }));
  const alone = gluster(({ peers }) => ({ peers: peers.map((peer) => ({ ...peer, isConnected: false })) }));
  const change = all(onServer('gluster1', unread), onServer('gluster2', unread), onServer('gluster3', alone));
  const remedies = remediesOf(buildState(clusterWith(), { change }));
  expect(remedies).toContain('Keep the files of glusterd');
  expect(remedies).not.toContain('mv /var/lib/glusterd');
});

test('a disk that was mounted after the filesystems were read is not removed', () => {
  const mounted = onServer('gluster2', ({ slots }) => ({
    slots: seen(
      seenValue(slots).map((slot) =>
        slot.disk ? { ...slot, disk: { ...slot.disk, state: 'mounted' as const } } : slot,
      ),
    ),
  }));
  const [, disk] = providedDisk('gluster2', 1);
  const why = (change: Change) => {
    const state = buildState(clusterWith(50, { 'mortar-1': { isBlank: true } }), { change });
    return whyDiskNeeded(viewCluster(state, morning), disk);
  };
  expect(why(all())).toBeNull();
  expect(why(mounted)).toMatch(/^the disk is mounted/);
});

test('a server that cannot read a volume is not said to lack it', () => {
  const unread = gluster(() => ({
    volumes: [],
    unread: [{ kind: 'volume', name: 'vol1', id: null, problem: 'a file is missing' }],
  }));
  const other = gluster(({ volumes }) => ({
    volumes: volumes.map((volume) => ({ ...volume, checksum: 7 })),
  }));
  const change = all(onServer('gluster1', unread), onServer('gluster2', other));
  const { findings } = reconcile(buildState(clusterWith(), { change }), morning);
  const diverged = findings.filter(({ code }) => code === 'volume-diverged');
  expect(diverged).toHaveLength(1);
  expect(claimsOf(diverged)).toEqual([]);
});

test('the warning about an upgrade stays while a glusterd is down', () => {
  const newer = gluster(({ volumes }) => ({
    version: '11.1',
    volumes: volumes.map((volume) => ({ ...volume, checksum: 7 })),
  }));
  const state = withFailed(buildState(clusterWith(), { change: onServer('gluster2', newer) }), 'gluster', [
    'gluster1',
  ]);
  const diverged = reconcile(state, morning).findings.find(({ code }) => code === 'volume-diverged');
  expect(diverged?.remedy).toContain('gluster-upgrade.md');
});

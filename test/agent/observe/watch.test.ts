// Which signs make the agent look, and that nothing else does.
import { expect, test } from 'vitest';
import { createMounts } from '../../../agent/observe/mounts.ts';
import type { Mounts } from '../../../agent/observe/observer.ts';
import { createWatch, sectionsChangedBy } from '../../../agent/observe/watch.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Sections } from '../../../shared/model/report/report.ts';
import type { RebalanceStatus } from '../../../shared/model/volume/volume.ts';
import { createOneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import { agentConfig } from '../../support/agent/agent-config.ts';
import { createFakeServer, type FakeServer } from '../../support/agent/fake-server.ts';
import { sampleBeat } from '../../support/reports/sample-report.ts';
import {
  sampleBrick,
  sampleGluster,
  sampleSections,
  sampleVolume,
} from '../../support/reports/sample-sections.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const brick = (isUp: boolean) => ({ path: '/bricks/b1/vol1' as AbsolutePath, isUp });

/** As the beat does it: who cannot read them says so elsewhere. */
function readOrNothing(mounts: Mounts): void {
  try {
    mounts.read();
  } catch {
    expect(mounts.newest()).toBeNull();
  }
}

async function watched(sections: Sections = sampleSections({}), lookedAt: () => number | null = () => null) {
  const server = createFakeServer();
  for (const path of ['/var/lib/glusterd/peers', '/run/gluster/vols', '/run/gluster/vols/vol1'])
    server.directory(path);
  server.directory('/var/lib/glusterd/vols', ['vol1']);
  server.directory('/var/lib/glusterd/vols/vol1');
  server.directory('/var/lib/glusterd/vols/vol1/bricks');
  server.mount({ mountPoint: '/bricks/b1' });
  const clock = createManualClock();
  const addresses = new Set(['10.77.0.1']);
  const mounts = createMounts(server.files);
  const watch = createWatch({
    slots: () => agentConfig(['/bricks/b1', '/bricks/b2']).slots,
    files: server.files,
    mounts,
    resolver: { localAddresses: () => addresses },
    oneAtATime: createOneAtATime(clock),
    clock,
    sections: () => sections,
    lookedAt,
    isQuiet: () => false,
  });
  // The beat has always read the mounts before.
  const look = async (bricks = [brick(true)]) => {
    readOrNothing(mounts);
    return [...(await watch(sampleBeat('gluster1', { bricks })))].sort();
  };
  return { server, addresses, clock, look };
}

test('nothing is looked at while nothing changes, not even at first', async () => {
  const { look } = await watched();
  for (let second = 0; second < 3; second += 1) expect(await look()).toEqual([]);
});

test.each<[string, (server: FakeServer) => void, string[]]>([
  [
    'a disk is mounted',
    (server) => server.mount({ mountPoint: '/bricks/b3' }),
    ['bricks', 'filesystems', 'slots'],
  ],
  [
    'a slot is mounted',
    (server) => server.mount({ mountPoint: '/bricks/b2', type: 'tmpfs' }),
    ['bricks', 'filesystems', 'slots'],
  ],
  ['a disk is unmounted', (server) => server.unmount('/bricks/b1'), ['bricks', 'filesystems', 'slots']],
  [
    'the mounts cannot be read',
    (server) => server.fail('/proc/1/mountinfo', 'EACCES'),
    ['bricks', 'configuration', 'filesystems', 'mounts', 'slots', 'unmounted'],
  ],
  [
    'a volume is mounted',
    (server) => server.mount({ mountPoint: '/mnt/films', type: 'fuse.glusterfs' }),
    ['configuration', 'mounts', 'unmounted'],
  ],
  [
    'a disk is plugged in',
    (server) => server.file('/proc/partitions', '   8       16 1000000 sdb\n'),
    ['inventory', 'slots', 'thinPools'],
  ],
  [
    'a service gets its credentials',
    (server) => server.mount({ mountPoint: '/run/credentials/x', type: 'ramfs' }),
    [],
  ],
  [
    'a peer joins',
    (server) => server.directory('/var/lib/glusterd/peers'),
    ['bricks', 'gluster', 'ports', 'slots'],
  ],
  [
    'a volume is made',
    (server) => server.directory('/var/lib/glusterd/vols', ['vol1', 'vol2']),
    ['bricks', 'gluster', 'ports', 'slots'],
  ],
  [
    'a volume changes',
    (server) => server.directory('/var/lib/glusterd/vols/vol1'),
    ['bricks', 'gluster', 'ports', 'slots'],
  ],
  [
    'a brick is started',
    (server) => server.directory('/run/gluster/vols/vol1'),
    ['bricks', 'gluster', 'ports', 'slots'],
  ],
  [
    'glusterd is removed',
    (server) => server.remove('/var/lib/glusterd/vols'),
    ['bricks', 'gluster', 'ports', 'slots'],
  ],
])('when %s, what that may have changed is looked at, once', async (_, change, expected) => {
  const { server, look } = await watched();
  await look();
  change(server);
  expect(await look()).toEqual(expected);
  expect(await look()).toEqual([]);
});

test('a brick that goes down and comes back is looked at each time; one that was not seen for a second is not', async () => {
  const { look } = await watched();
  await look();
  expect(await look([])).toEqual([]);
  expect(await look([brick(true)])).toEqual([]);
  expect(await look([brick(false)])).toEqual(['bricks', 'gluster', 'ports']);
  expect(await look([brick(false)])).toEqual([]);
  expect(await look([brick(true)])).toEqual(['bricks', 'gluster', 'ports']);
});

test('when the server gets another address, its addresses and what its names lead to are looked at', async () => {
  const { addresses, look } = await watched();
  await look();
  addresses.add('10.77.0.101');
  expect(await look()).toEqual(['addresses', 'names']);
  expect(await look()).toEqual([]);
});

test('a root disk that hangs is one change, and not one each second', async () => {
  const { server, clock, look } = await watched();
  await look();
  server.hang('/var/lib/glusterd/vols');
  const during = look();
  await clock.advance(1_000);
  expect(await during).toEqual(['bricks', 'gluster', 'ports', 'slots']);
  for (let second = 0; second < 3; second += 1) {
    await clock.advance(1_000);
    expect(await look()).toEqual([]);
  }
});

test.each<[RebalanceStatus, string[]]>([
  ['started', ['gluster']],
  ['fix-layout-started', ['gluster']],
  ['completed', []],
  ['not-started', []],
  ['unknown', []],
])('while a rebalance is %s, every 2 s is looked at: %j', async (status, expected) => {
  const rebalance = { taskId: null, status, failures: 0, skipped: 0 };
  const sections = sampleSections({ gluster: sampleGluster({ volumes: [sampleVolume({ rebalance })] }) });
  let at: number | null = null;
  const { clock, look } = await watched(allSeen(sections), () => at);
  at = clock.now();
  expect(await look()).toEqual([]);
  await clock.advance(1_999);
  expect(await look()).toEqual([]);
  await clock.advance(1);
  expect(await look()).toEqual(expected);
});

const cutOff = sampleGluster({
  peers: sampleGluster().peers.map((peer) => ({ ...peer, isConnected: false })),
});

test.each<[string, Parameters<typeof sampleSections>[0], string[]]>([
  ['entries wait to be healed', { bricks: [sampleBrick({ pendingHeals: 3 })] }, ['bricks']],
  ['it is unknown how many entries wait', { bricks: [sampleBrick({ pendingHeals: null })] }, ['bricks']],
  [
    'a disk does not answer',
    { filesystems: [{ mountPoint: '/b' as AbsolutePath, device: '/dev/vdb', type: 'xfs', error: 'silent' }] },
    ['filesystems'],
  ],
  ['a peer is cut off', { gluster: cutOff }, ['gluster']],
  [
    'a server is probed',
    {
      gluster: sampleGluster({ unread: [{ kind: 'peer', name: 'gluster9', id: null, problem: 'no uuid' }] }),
    },
    ['gluster'],
  ],
  ['all is well', { bricks: [sampleBrick()], gluster: sampleGluster() }, []],
])('while %s, every 5 s is looked at: %j', async (_, values, expected) => {
  let at: number | null = null;
  const { clock, look } = await watched(allSeen(sampleSections(values)), () => at);
  at = clock.now();
  await clock.advance(4_999);
  expect(await look()).toEqual([]);
  await clock.advance(1);
  expect(await look()).toEqual(expected);
});

test('a brick that is down in its first beat, but was up when root looked, is looked at once', async () => {
  const { look } = await watched(sampleSections({ bricks: [sampleBrick()] }));
  expect(await look([brick(false)])).toEqual(['bricks', 'gluster', 'ports']);
  expect(await look([brick(false)])).toEqual([]);
});

test.each<[string, string, number, string[]]>([
  ['glusterd', 'command-failed', 9_999, []],
  ['glusterd', 'command-failed', 10_000, ['gluster']],
  ['the privileged process', 'privileged-unavailable', 999, []],
  ['the privileged process', 'privileged-unavailable', 1_000, ['gluster']],
])(
  'what failed because %s is away (%s) is looked at again: %d ms later %j',
  async (_, code, afterMs, expected) => {
    const sections = allSeen(sampleSections({}));
    sections.gluster = { kind: 'failed', failedAt: 1, code, message: 'away', lastSeenAt: null };
    let at: number | null = null;
    const { clock, look } = await watched(sections, () => at);
    at = clock.now();
    await clock.advance(afterMs);
    expect(await look()).toEqual(expected);
  },
);

/** `sections`, with nothing seen where something had failed. */
function allSeen(sections: Sections): Sections {
  const seenOrEmpty = Object.entries(sections).map(([name, section]) => [
    name,
    section.kind === 'seen' ? section : { kind: 'seen', seenAt: 1, value: [] },
  ]);
  const gluster = sections.gluster.kind === 'seen' ? sections.gluster.value : sampleGluster();
  return { ...Object.fromEntries(seenOrEmpty), gluster: { kind: 'seen', seenAt: 1, value: gluster } };
}

const running = sampleVolume({ rebalance: { taskId: 'a', status: 'started', failures: 0, skipped: 0 } });

test.each<[string, number, Parameters<typeof sampleSections>[0]]>([
  ['bricks', 8_100, { bricks: [sampleBrick({ pendingHeals: 16_000 })] }],
  ['bricks', 8_080, { bricks: Array(80).fill(sampleBrick({ pendingHeals: 2 })) }],
  [
    'gluster',
    3_000 * running.bricks.length,
    { gluster: sampleGluster({ volumes: Array(300).fill(running) }) },
  ],
])('an expensive look at %s is only repeated after %i ms', async (name, restMs, values) => {
  let at: number | null = null;
  const { look, clock } = await watched(sampleSections(values), () => at);
  at = clock.now();
  await clock.advance(restMs - 1);
  expect(await look()).toEqual([]);
  await clock.advance(1);
  expect(await look()).toEqual([name]);
});

test.each([
  ['make-brick-directory', 'done', false],
  ['make-brick-directory', 'unknown', true],
  ['add-brick', 'done', true],
] as const)('whether Gluster is read after %s is %s: %s', (step, outcome, isRead) => {
  expect(sectionsChangedBy(step, outcome).includes('gluster')).toBe(isRead);
});

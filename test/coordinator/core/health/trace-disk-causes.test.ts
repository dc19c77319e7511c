// The same for what follows from a disk, a brick or a subvolume.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import type { AbsolutePath, VolumeName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, morning, onServer, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { gluster, taskOn } from '../../../support/reports/section-changes.ts';
import { all, big, bricks, entries, films, later, servers, traced } from './cause-states.ts';
import { seen } from './finding-cases.ts';

const lowRoot = 'root-low-on-space gluster2 <- store-full gluster2';

/** The root filesystem without any room. */
function fullRoot({ filesystems }: Report['sections']) {
  const [first] = seenValue(filesystems);
  const root = { mountPoint: '/' as AbsolutePath, deviceNumber: '252:99', isRoot: true, freeBytes: 1 };
  return { filesystems: seen([...seenValue(filesystems), { ...first!, ...root }]) };
}

/** Nothing comes back from the first disk. */
function withSilentDisk({ filesystems }: Report['sections']) {
  const silent = {
    mountPoint: '/bricks/b1' as AbsolutePath,
    device: '/dev/vd0',
    type: 'xfs',
    error: 'it hangs',
  };
  return {
    filesystems: seen(
      seenValue(filesystems).map((each) => (each.mountPoint === silent.mountPoint ? silent : each)),
    ),
  };
}

const hangingMount = onServer('gluster2', () => {
  const mount = { mountPoint: '/mnt/big' as AbsolutePath, volume: 'big' as VolumeName };
  return { mounts: seen([sampleMount({ ...mount, answer: 'silent' })]) };
});

test.each<[string, () => State, string[]]>([
  [
    'a brick that its own server does not report',
    () =>
      later(
        buildState({ servers, volumes: big }, { change: onServer('gluster3', () => ({ bricks: seen([]) })) }),
      ),
    ['brick-down gluster3:/bricks/b2/big', 'subvolume-down big/2 <- brick-down gluster3:/bricks/b2/big'],
  ],
  [
    'a brick that its own server does not report yet',
    () =>
      buildState({ servers, volumes: big }, { change: onServer('gluster3', () => ({ bricks: seen([]) })) }),
    [],
  ],
  [
    'a brick of a volume that its own server cannot read',
    () =>
      later(
        buildState(
          { servers, volumes: big },
          {
            change: onServer('gluster3', ({ gluster }) => {
              const unread = [{ kind: 'volume' as const, name: 'big', id: null, problem: 'it is damaged' }];
              return { bricks: seen([]), gluster: seen({ ...seenValue(gluster), volumes: [], unread }) };
            }),
          },
        ),
      ),
    ['volume-unreadable big'],
  ],
  [
    'a brick whose process hangs on a disk that does not answer',
    () =>
      buildState(
        { servers, volumes: films },
        { change: all(bricks('gluster2', { isUp: null }), onServer('gluster2', withSilentDisk)) },
      ),
    [
      'disk-not-answering gluster2:/bricks/b1',
      'brick-unknown gluster2:/bricks/b1/films <- disk-not-answering gluster2:/bricks/b1',
    ],
  ],
  [
    'a rebalance that waits for the writes of another server',
    () =>
      buildState(
        { servers, volumes: films },
        {
          change: all(
            bricks('gluster2', { isDiskHanging: true }),
            taskOn('gluster1', { status: 'started', isProcessIdle: true }),
          ),
        },
      ),
    [
      'disk-not-answering gluster2:/bricks/b1',
      'brick-unknown gluster2:/bricks/b1/films <- disk-not-answering gluster2:/bricks/b1',
      'rebalance-idle films <- disk-not-answering gluster2:/bricks/b1',
    ],
  ],
  [
    'a killed brick whose disk still hangs',
    () =>
      buildState(
        { servers, volumes: films },
        { change: bricks('gluster2', { isDiskHanging: true, isUp: false }) },
      ),
    [
      'disk-not-answering gluster2:/bricks/b1',
      'brick-down gluster2:/bricks/b1/films <- disk-not-answering gluster2:/bricks/b1',
    ],
  ],
  [
    'a disk on which both writes and statfs hang',
    () =>
      buildState(
        { servers, volumes: films },
        { change: all(bricks('gluster2', { isDiskHanging: true }), onServer('gluster2', withSilentDisk)) },
      ),
    [
      'disk-not-answering gluster2:/bricks/b1',
      'brick-unknown gluster2:/bricks/b1/films <- disk-not-answering gluster2:/bricks/b1',
    ],
  ],
  [
    'a server that does not see its bricks',
    () => {
      const failed = {
        kind: 'failed' as const,
        failedAt: morning,
        code: 'command-timed-out',
        message: 'it hangs',
      };
      const change = onServer('gluster2', () => ({ bricks: { ...failed, lastSeenAt: null } }));
      return later(buildState({ servers, volumes: films }, { change }));
    },
    ['section-failed gluster2/bricks'],
  ],
  [
    'an agent without its process that runs as root',
    () => {
      const why = { code: 'privileged-unavailable', message: 'it does not answer', lastSeenAt: null };
      const failed = { kind: 'failed' as const, failedAt: morning, ...why };
      const change = onServer('gluster2', () => ({ bricks: failed, gluster: failed, ports: failed }));
      return buildState({ servers, volumes: films }, { change });
    },
    [
      'section-failed gluster2/bricks',
      'section-failed gluster2/gluster <- section-failed gluster2/bricks',
      'section-failed gluster2/ports <- section-failed gluster2/bricks',
    ],
  ],
  [
    'a new disk at the place of an old one',
    () =>
      buildState(
        { servers, volumes: films },
        {
          change: all(
            bricks('gluster2', { isUp: false, mountPoint: null, hasVolumeId: null, pendingHeals: null }),
            entries('gluster2', []),
          ),
        },
      ),
    [
      'disk-replaced gluster2:/bricks/b1/films',
      'brick-down gluster2:/bricks/b1/films <- disk-replaced gluster2:/bricks/b1/films',
      'brick-unmounted gluster2:/bricks/b1/films <- disk-replaced gluster2:/bricks/b1/films',
    ],
  ],
  [
    'the same after a start by force has marked it',
    () =>
      buildState(
        { servers, volumes: films },
        { change: bricks('gluster2', { isUp: false, hasVolumeId: true, pendingHeals: null, isBlank: true }) },
      ),
    [
      'disk-replaced gluster2:/bricks/b1/films',
      'brick-down gluster2:/bricks/b1/films <- disk-replaced gluster2:/bricks/b1/films',
    ],
  ],
  [
    'a volume that was created and never started',
    () =>
      buildState(
        { servers, volumes: { films: { ...films.films!, status: 'created' } } },
        { change: bricks('gluster2', { isUp: false, hasVolumeId: true, pendingHeals: null, isBlank: true }) },
      ),
    [],
  ],
  [
    'a disk that is not mounted',
    () =>
      buildState(
        { servers: { ...servers, gluster2: { b1: { isMounted: false }, b2: {} } }, volumes: films },
        { change: bricks('gluster2', { isUp: false }) },
      ),
    [
      'slot-unmounted gluster2:/bricks/b1',
      'brick-down gluster2:/bricks/b1/films <- slot-unmounted gluster2:/bricks/b1',
      'brick-unmounted gluster2:/bricks/b1/films <- slot-unmounted gluster2:/bricks/b1',
    ],
  ],
  [
    'a disk that takes no writes any more',
    () =>
      buildState({
        servers: { ...servers, gluster2: { b1: { isReadOnly: true, isDown: true }, b2: {} } },
        volumes: films,
      }),
    [
      'disk-read-only gluster2:/bricks/b1',
      'brick-down gluster2:/bricks/b1/films <- disk-read-only gluster2:/bricks/b1',
    ],
  ],
  [
    'a full disk under glusterd, which ends',
    () =>
      buildState(
        { servers, volumes: films, withoutGlusterd: ['gluster2'] },
        { change: onServer('gluster2', fullRoot) },
      ),
    ['store-full gluster2', 'glusterd-down gluster2 <- store-full gluster2', lowRoot],
  ],
  [
    'a full disk on which get-state can write nothing',
    () => {
      const stateProblem = 'ENOSPC: no space left on device';
      const change = onServer('gluster2', (sections) => ({
        ...fullRoot(sections),
        gluster: seen({ ...seenValue(sections.gluster), stateProblem }),
      }));
      return buildState({ servers, volumes: films }, { change });
    },
    ['store-full gluster2', lowRoot, 'get-state-fails gluster2 <- store-full gluster2'],
  ],
  [
    'a mount that does not reach a brick beyond a split',
    () =>
      buildState(
        { servers, volumes: big },
        {
          change: hangingMount,
          rest: {
            views: meshViews(Object.keys(servers), (from, to) =>
              from === to || (from !== 'gluster3' && to !== 'gluster3') ? {} : unreachable(),
            ),
          },
        },
      ),
    [
      'network-split gluster3',
      'mount-not-answering gluster2:/mnt/big <- network-split gluster3',
      'subvolume-down big/2 <- network-split gluster3',
    ],
  ],
  [
    'a mount that waits for the quota daemon',
    () => {
      const volumes = { big: { ...big.big!, options: { 'features.quota': 'on' } } };
      const killed = gluster(() => ({ isQuotaServed: false }));
      return buildState({ servers, volumes }, { change: all(onServer('gluster3', killed), hangingMount) });
    },
    ['mount-not-answering gluster2:/mnt/big <- quota-daemon-down gluster3', 'quota-daemon-down gluster3'],
  ],
  [
    'a mount that waits for a hanging brick',
    () =>
      buildState(
        { servers, volumes: big },
        { change: all(bricks('gluster3', { isUp: null }), hangingMount) },
      ),
    [
      'mount-not-answering gluster2:/mnt/big <- brick-unknown gluster3:/bricks/b2/big',
      'brick-unknown gluster3:/bricks/b2/big',
    ],
  ],
  [
    'a mount of a volume of which a subvolume is offline',
    () =>
      buildState(
        { servers, volumes: big },
        {
          change: all(bricks('gluster3', { isUp: false }), hangingMount),
        },
      ),
    [
      'brick-down gluster3:/bricks/b2/big',
      'mount-not-answering gluster2:/mnt/big <- brick-down gluster3:/bricks/b2/big',
      'subvolume-down big/2 <- brick-down gluster3:/bricks/b2/big',
    ],
  ],
])('%s', (_, make, expected) => {
  expect(traced(make())).toEqual(expected);
});

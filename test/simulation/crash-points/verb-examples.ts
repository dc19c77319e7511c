// One or more examples for each kind of step, with the volume and servers of crash-world.ts. The compiler reports a kind of step without an
// example, so every verb is tested with crashes.

import { present } from '../../../shared/lib/assert.ts';
import type { AbsolutePath, PeerUuid } from '../../../shared/model/names.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { leavingOption } from '../../../shared/model/volume/volume.ts';
import { choreExamples } from './chore-examples.ts';
import { copyExamples } from './copy-examples.ts';
import { blankDisk, type CrashWorld, names, self, stranger, volumeIn } from './crash-world.ts';
import { diskExamples } from './disk-examples.ts';
import { endingExamples } from './ending-examples.ts';
import { glusterdExamples } from './glusterd-examples.ts';
import { logicalVolumeExamples } from './lvm-examples.ts';
import { newVolumeExamples } from './new-volume-examples.ts';
import { sessionExamples } from './session-examples.ts';
import { shareExamples } from './share-examples.ts';
import { snapshotExamples } from './snapshot-examples.ts';
import { upkeepExamples } from './upkeep-examples.ts';
import type { VerbExample } from './verb-example.ts';

const GiB = 1024 ** 3;
const [b3, b4] = ['/bricks/b3' as AbsolutePath, '/bricks/b4' as AbsolutePath];
const oldBrick = { host: self, path: '/bricks/b1/vol1' as AbsolutePath };
const secondSet = names.map((host) => ({ host, path: '/bricks/b2/vol1' as AbsolutePath }));
const specs = secondSet.map(({ host, path: at }) => `${host}:${at}`).join(' ');
const markSecondSet = `volume set vol1 ${leavingOption} ${specs.split(' ')[0]}`;
const path = (text: string) => text as AbsolutePath;

export const verbExamples: { readonly [K in StepKind]: readonly VerbExample<K>[] } = {
  // Simulated bricks have no files. The tests of agent/privileged/brick/entries interrupt the work on real ones.
  ...{ 'repair-files': [], 'level-copies': [], 'save-copies': [], 'discard-copies': [], 'heal-entries': [] },
  ...{ 'mend-brick': [], 'approve-heal': [], 'settle-crash': [], 'resume-heals': [] },
  'prove-expansion': [],
  'scrub-brick': [],
  'grow-layers': [],
  'restore-acls': [],
  ...{ 'former-step': [], 'former-rebalance': [] },
  ...{ 'stage-saved': [], 'restore-saved': [], 'clear-restore': [], 'delete-saved': [] },
  ...{ 'count-waste': [], 'check-waste': [], 'check-open-files': [], 'free-waste': [], 'empty-trash': [] },
  'make-brick-directory': [
    {
      name: 'make a directory and the one above it',
      prepare: () => ({
        kind: 'make-brick-directory',
        server: self,
        mountPoint: b3,
        path: path(`${b3}/volumes/vol1`),
      }),
    },
    {
      name: 'make a directory again that a refused add-brick has marked',
      prepare({ pool }) {
        pool.server(self).makeDirectory(`${b3}/vol1/.glusterfs`);
        return { kind: 'make-brick-directory', server: self, mountPoint: b3, path: path(`${b3}/vol1`) };
      },
    },
  ],
  'add-brick': [
    {
      name: 'add a subvolume',
      prepare({ pool }) {
        for (const name of names) pool.server(name).makeDirectory(`${b3}/vol1`);
        return {
          kind: 'add-brick',
          server: self,
          ...volumeIn(pool),
          brickCountBefore: 6,
          bricks: names.map((host) => ({ host, path: path(`${b3}/vol1`) })),
        };
      },
    },
  ],
  'fix-layout': [
    {
      name: 'start a fix-layout',
      prepare: ({ pool }) => ({ kind: 'fix-layout', server: self, ...volumeIn(pool), taskIdBefore: null }),
    },
  ],
  // These only start and stop a job. lab/moves/guarded-cuts.test.ts kills that.
  rebalance: [],
  'stop-moves': [],
  'grow-filesystem': (['xfs', 'ext4'] as const).map((type) => ({
    name: `grow an ${type}`,
    prepare({ pool }) {
      const [mountPoint, device] = type === 'xfs' ? [b3, path('/dev/vdd')] : [b4, path('/dev/vde')];
      pool.faults.growDevice(self, device, 200 * GiB);
      return {
        kind: 'grow-filesystem',
        server: self,
        ...volumeIn(pool),
        mountPoint,
        device,
        type,
        sizeBytesBefore: 100 * GiB,
        deviceBytes: 200 * GiB,
      };
    },
  })),
  'replace-brick': [
    {
      name: 'replace a brick',
      prepare({ pool }) {
        pool.server(self).makeDirectory(`${b3}/vol1`);
        return {
          kind: 'replace-brick',
          server: self,
          ...volumeIn(pool),
          brickCount: 6,
          old: oldBrick,
          oldPeer: pool.server(self).daemon.uuid as PeerUuid,
          new: { host: self, path: path(`${b3}/vol1`) },
          mountPoint: b3,
          expectedBytes: 0,
        };
      },
    },
  ],
  heal: [
    {
      name: 'ask for a heal',
      prepare: ({ pool }) => ({ kind: 'heal', server: self, ...volumeIn(pool), brick: oldBrick }),
    },
    {
      name: 'begin a heal again',
      prepare: ({ pool }) => ({
        kind: 'heal',
        server: self,
        ...volumeIn(pool),
        brick: oldBrick,
        beginsAnew: true,
      }),
    },
  ],
  'set-throttle': [
    {
      name: 'set how fast files move',
      prepare: ({ pool }) => ({
        kind: 'set-throttle',
        server: self,
        ...volumeIn(pool),
        throttle: 'lazy',
      }),
    },
  ],
  'format-disk': [
    {
      name: 'format a blank disk and mount it',
      prepare() {
        const { mountPoint, hasPartition, serial } = blankDisk;
        const device = present(blankDisk.device, 'the path of the disk');
        return {
          kind: 'format-disk',
          server: self,
          mountPoint,
          device,
          hasPartition,
          sizeBytes: 100 * GiB,
          serial,
        };
      },
    },
  ],
  ...diskExamples,
  'provide-disk': logicalVolumeExamples,
  'remove-brick-start': [
    {
      name: 'mark a subvolume as leaving',
      prepare: ({ pool }) => ({
        kind: 'remove-brick-start',
        server: self,
        ...volumeIn(pool),
        brickCountBefore: 6,
        bricks: secondSet,
      }),
    },
  ],
  'check-emptied': [
    {
      name: 'look through a brick that was emptied',
      async prepare(world) {
        await emptySecondSet(world);
        return {
          kind: 'check-emptied',
          server: self,
          ...volumeIn(world.pool),
          path: path('/bricks/b2/vol1'),
        };
      },
    },
  ],
  'remove-brick-commit': [
    {
      name: 'take an emptied subvolume out',
      async prepare(world) {
        await emptySecondSet(world);
        return {
          kind: 'remove-brick-commit',
          server: self,
          ...volumeIn(world.pool),
          brickCountBefore: 6,
          bricks: secondSet,
        };
      },
    },
  ],
  'remove-brick-stop': (
    [
      ['give up a removal of GlusterFS', `volume remove-brick vol1 ${specs} start`],
      ['remove the mark of a subvolume', markSecondSet],
    ] as const
  ).map(([name, command]) => ({
    name,
    async prepare(world) {
      await world.gluster(command);
      return {
        kind: 'remove-brick-stop',
        server: self,
        ...volumeIn(world.pool),
        brickCountBefore: 6,
        bricks: secondSet,
      };
    },
  })),
  'rebalance-stop': [
    {
      name: 'stop a rebalance',
      async prepare(world) {
        for (const name of names) world.pool.faults.fillDisk(name, '/bricks/b2', 50 * GiB);
        await world.gluster('volume rebalance vol1 start');
        return { kind: 'rebalance-stop', server: self, ...volumeIn(world.pool) };
      },
    },
  ],
  'detach-peer': [
    {
      name: 'take a server without bricks out of the pool',
      prepare({ pool }) {
        for (const name of names) pool.server(name).daemon.volumes.clear();
        const name = present(names[2], 'a third server');
        const peer = pool.server(name).daemon.uuid as PeerUuid;
        return { kind: 'detach-peer', server: self, peer, name };
      },
    },
  ],
  'start-glusterd': [
    {
      name: 'start a glusterd that has never run',
      prepare({ pool }) {
        pool.faults.killGlusterd(self);
        pool.server(self).daemon.isEnabled = false;
        return { kind: 'start-glusterd', server: self };
      },
    },
  ],
  ...glusterdExamples,
  'add-copies': copyExamples,
  'probe-peer': [
    {
      name: 'take a server into the pool',
      prepare({ pool }) {
        const newcomer = pool.server(stranger).daemon.uuid as PeerUuid;
        return { kind: 'probe-peer', server: self, name: stranger, peer: newcomer };
      },
    },
  ],
  ...newVolumeExamples,
  'set-share': shareExamples,
  ...sessionExamples,
  ...snapshotExamples,
  ...endingExamples,
  ...choreExamples,
  ...upkeepExamples,
};

async function emptySecondSet(world: CrashWorld): Promise<void> {
  await world.gluster(`volume remove-brick vol1 ${specs} start`);
  await world.pass(100_000);
  await world.gluster(`volume remove-brick vol1 ${specs} stop`);
  await world.gluster(markSecondSet);
}

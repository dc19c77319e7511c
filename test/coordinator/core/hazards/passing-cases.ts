// The hazards that hold back no plan: how each appears, and which plans must warn of it.

import { morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { onVolumes, snapshotFrom } from '../../../support/clusters/volume-snapshots.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';
import { all } from '../health/cause-states.ts';
import {
  adds,
  brick,
  everywhere,
  type HazardCase,
  moves,
  placements,
  removals,
  replacements,
  runs,
  set,
} from './case-parts.ts';

const withSnapshot = { change: onVolumes(() => ({ snapshots: [snapshotFrom(1)] })) };

const lock = { id: 'a', words: '/db by process 7 on web1', isLasting: true };
const lockedOnLeaving = all(
  everywhere(bricks({ locks: { askedAt: morning, oldest: [] } })),
  onServer(brick.host, bricks({ locks: { askedAt: morning, oldest: [lock] } })),
);

export const passingCases: Record<string, HazardCase> = {
  'writes-lost-after-chmod': { of: 'writes-lost-after-chmod', appears: {} },
  'a volume without a thin arbiter': { of: 'thin-arbiter', appears: {} },
  'a deleted open file': {
    of: 'deleted-open-files',
    appears: { change: everywhere(bricks({ deletedFiles: { count: 1, bytes: 1 } })) },
    warns: ['deleted-open-files', removals],
  },
  'a replaced file that is open for writing': {
    of: 'deleted-open-files',
    appears: { change: everywhere(bricks({ replacedFiles: ['/log'] })) },
    warns: ['deleted-open-files', { ...placements, ...removals }],
  },
  'a snapshot and moves': {
    of: 'snapshots-fill-pool',
    appears: withSnapshot,
    warns: ['snapshots-fill-pool', moves],
  },
  'a snapshot and other bricks': {
    of: 'restore-reverts-bricks',
    appears: withSnapshot,
    warns: ['restore-reverts-bricks', { ...placements, ...removals }],
  },
  'a snapshot on GlusterFS 11': {
    of: 'original-disk-needed',
    appears: { change: (report) => withSnapshot.change(everywhere(runs('11.1'))(report)) },
  },
  locks: { of: 'locks-lost', appears: { change: lockedOnLeaving }, warns: ['locks-lost', replacements] },
  'a lock that does not work': {
    of: 'directories-reset',
    appears: {
      change: everywhere(
        gluster(({ volumes }) => ({
          directoryJobs: volumes.map(({ id }) => ({
            volumeId: id,
            status: 'failed',
            fault: 'unheld',
            message: 'no lock',
          })),
        })),
      ),
    },
    warns: ['clients-unheld', adds],
  },
  'a root with mode 000': {
    of: 'directories-reset',
    appears: { change: everywhere(bricks({ isRootLocked: true })) },
  },
  'IPv6 on GlusterFS 11': {
    of: 'bricks-need-names',
    appears: { change: all(everywhere(runs('11.1')), set({ 'transport.address-family': 'inet6' }).change) },
  },
  'a quota on GlusterFS 11': {
    of: 'quotas-unsafe',
    appears: { change: all(everywhere(runs('11.1')), set({ 'features.quota': 'on' }).change) },
  },
  'directories on new bricks': { of: 'directories-unlisted', appears: {} },
  'racing creates on a full subvolume': { of: 'new-files-unreadable', appears: {} },
  'a lookup that races with a chown': { of: 'owners-reverted', appears: {} },
  'a call during an add-brick': { of: 'calls-fail-briefly', appears: {} },
  'hard links that are removed in an outage': { of: 'names-return', appears: {} },
  'a listing before a heal': { of: 'sizes-outdated', appears: {} },
  'a crash of several fragments': { of: 'heals-never-end', appears: {} },
  'a heal onto a full disk': { of: 'fragments-torn', appears: {} },
  'a deletion that waits for a lost client': { of: 'deletions-hang', appears: {} },
  'a lookup that races with a create': { of: 'lookups-hang', appears: {} },
};

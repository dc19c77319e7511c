// What Mortar may do for a volume. Unknown fields are refused, because a misspelt limit would have no effect. The description of each field
// explains its effect and the reason for its default. A test compares them with the guide (packaging/documentation/guide/reference.md).
import { type Static, Type } from 'typebox';
import { mergePatch } from '../../lib/merge-patch.ts';
import { ServerName } from '../names.ts';
import { Tag } from '../report/slot.ts';
import { mostThinPools, ThinPoolName } from '../report/thin-pool.ts';
import { emptyIfNull, Nullable, OneOf, Strict } from '../schema.ts';
import { throttles } from '../volume/throttles.ts';
import { mostSnapshots } from '../volume/volume-snapshot.ts';
import { policyModes } from '../volume/volume-words.ts';
import { MaintenanceWindow, windowOf } from './window.ts';

const percent = (description: string) =>
  Type.Number({ minimum: 0, maximum: 100, 'x-kind': 'percent', description });
const seconds = (maximum: number, description: string) =>
  Type.Integer({ minimum: 0, maximum, 'x-kind': 'seconds', description });
const interval = (description: string) =>
  Nullable(Type.Integer({ minimum: 60, maximum: 31_536_000, 'x-kind': 'seconds', description }));

export const rebalanceKinds = ['none', 'layout', 'data'] as const;
export const outsideWindowKinds = ['wait', 'start'] as const;
/** The largest `shares.maxPercent`. */
export const mostPromisedPercent = 10_000;
export const balanceModes = ['off', 'plan', 'auto'] as const;

export const Policy = Strict({
  mode: OneOf(policyModes, {
    description:
      '`off` only monitors, `plan` creates plans that need approval, `auto` also carries them out. In every mode, an operator can request and approve plans. Reason for the default: a new installation should propose, not act',
  }),
  level: Strict({
    freePercent: percent(
      'Threshold: expand when the fullest subvolume has less free space than this. If the volume as a whole has enough free space, no bricks are added (see `balance.mode`). The expansion is postponed if at least 10% will still be free in four weeks. This forecast needs at least a week of history. Reason for the default: it leaves time to expand. Below 10% free, GlusterFS places files on other subvolumes (cluster.min-free-disk). One full brick makes mkdir fail on the whole volume',
    ),
    freeBytes: Nullable(
      Type.Integer({
        minimum: 1,
        'x-kind': 'byte-count',
        description:
          'The same threshold in bytes. Mortar acts when either threshold is crossed. If the average free space of the subvolumes is still above the threshold, no bricks are added. Otherwise, the volume is expanded until the average reaches the threshold. The disk of a new brick must have at least `level.freeBytes` free. In a dispersed volume, the disk needs only that value divided by the number of data bricks. There is no default, because the right number depends on the size of the disks',
      }),
    ),
    freeInodesPercent: percent(
      'The same threshold for inodes, including those of arbiters. Filesystems without a fixed number of inodes are ignored. New bricks are placed only on disks with at least this percentage of free inodes. Reason for the default: arbiters and ext4 bricks with many small files run out of inodes first',
    ),
  }),
  forecast: Nullable(
    Strict({
      leadTimeHours: Type.Number({
        exclusiveMinimum: 0,
        maximum: 8760,
        'x-kind': 'hours',
        description:
          'Expand when the fullest subvolume will be full within this time, even if no threshold is crossed yet. Reason for the default: a plan from Friday evening can still be approved on Monday. `forecast=none` uses only the thresholds',
      }),
      minHistoryHours: Type.Number({
        minimum: 1,
        maximum: 8760,
        'x-kind': 'hours',
        description:
          'Minimum history for a forecast. Reason for the default: it covers one nightly clean-up, so that the growth of one day is not taken for a trend',
      }),
    }),
  ),
  holdSeconds: seconds(
    604_800,
    'How long the threshold must stay crossed before a plan is created. Reason for the default: a single bad sample or a large temporary file should not cause an expansion',
  ),
  cooldownSeconds: seconds(
    2_592_000,
    'Minimum time from the end of one expansion, even a failed one, to the next. Reason for the default (6h): new files reach the new bricks before the volume is judged again. Without a cooldown, a volume can expand to its limit within minutes',
  ),
  target: Strict({
    freePercent: percent(
      'An expansion adds subvolumes until more than this is free. Maximum: 95. Reason for the default: it is twice the default threshold, so expansions stay rare',
    ),
  }),
  emergency: Strict({
    freePercent: percent(
      'Below this percentage of free space or inodes, `holdSeconds` is replaced by 10s, and one expansion may start during the cooldown. 0 disables this. Reason for the default: a volume can fill up during the cooldown, and at 0% writes fail',
    ),
  }),
  limits: Strict({
    maxBricks: Nullable(
      Type.Integer({
        minimum: 1,
        maximum: 10_000,
        description:
          'Maximum number of bricks. `mode=auto` requires this or a maximum size (`limits.maxSizeBytes`). The other modes need no limit, because an operator approves each plan',
      }),
    ),
    maxSizeBytes: Nullable(
      Type.Integer({
        minimum: 1,
        'x-kind': 'byte-count',
        description: 'Maximum size of the volume, in usable bytes',
      }),
    ),
    maxGrowthsPerDay: Nullable(
      Type.Integer({
        minimum: 0,
        maximum: 1000,
        description:
          'Maximum number of expansions started within 24 hours, including failed ones. This limit stops a plan that keeps failing, and `mode=auto` requires it. Reason for the default: four default cooldowns fill a day',
      }),
    ),
  }),
  window: Nullable(MaintenanceWindow),
  longWork: Strict({
    outsideWindow: OneOf(outsideWindowKinds, {
      description:
        'What a running plan does if its next step is long work (a fix-layout, or moving files) and the window is closed: `wait` until it opens, or `start` at once. In an emergency it starts at once. Work in progress continues when the window closes. Heals never wait, because a copy is missing until they are done. Reason for the default: long work loads all disks of the volume for hours',
    }),
    throttle: Nullable(
      OneOf(throttles, {
        description:
          'Speed at which files are moved. With `lazy`, Mortar rests after each file for twice as long as its move took. With `normal` and `aggressive`, it does not rest. Plans that move files set the volume option cluster.rebal-throttle to this value, and it stays set. `none` does not change the option, whose default in GlusterFS is `normal`',
      }),
    ),
  }),
  placement: Strict({
    allowTags: Type.Array(Tag, {
      ...emptyIfNull,
      maxItems: 32,
      description:
        'Place new bricks only on slots or servers with one of these tags. If this setting is empty, every slot may be used',
    }),
    excludeTags: Type.Array(Tag, {
      ...emptyIfNull,
      maxItems: 32,
      description:
        'Never place new bricks on slots or servers with one of these tags. If this setting is empty, no slot is excluded',
    }),
    excludeServers: Type.Array(ServerName, {
      ...emptyIfNull,
      maxItems: 1000,
      description:
        'Never place new bricks on these servers, for example before one is retired. Existing bricks stay',
    }),
  }),
  balance: Strict({
    mode: OneOf(balanceModes, {
      description:
        'Whether Mortar moves files from a full subvolume to emptier ones. `off`: Mortar plans no rebalance. `plan`: a rebalance is proposed if the files of a subvolume are about to outgrow it. It always needs approval, and is never added to an expansion. `auto`: a rebalance is planned for each subvolume below the threshold, also at the end of an expansion. With `mode=auto`, it starts without approval, and the volume has the warning `moves-unattended`. Reason for the default: a change in the last moment of a move can be lost',
    }),
    minDifferencePercent: percent(
      'Rebalance only if the fullest subvolume gains at least this many percentage points of free space. If it has less free than `emergency.freePercent`, one point is enough. Reason for the default: a rebalance reads every directory, and a smaller gain is used up soon',
    ),
    intervalSeconds: seconds(
      31_536_000,
      'Minimum time from the end of one rebalance, even a failed one, to the start of the next. The rebalance at the end of an expansion does not wait. The first rebalance after an expansion does not wait either, if the previous one succeeded. In an emergency, a rebalance may start early to relieve the fullest subvolume. Reason for the default (7d): the effect shows in a week of use, and files that cannot move are not tried again every day',
    ),
    window: Nullable(
      windowOf(
        'Days on which a rebalance may start, in any plan. With `balance.window=none`, the default, `window` applies instead',
        'When the window closes, as HH:MM in UTC. A rebalance in progress then continues. `longWork.outsideWindow` also applies to this window',
      ),
    ),
  }),
  replace: Strict({
    auto: OneOf(['off', 'on'] as const, {
      description:
        '`on` replaces the bricks of a dead disk with spare slots without approval, if the remaining copies are complete. All volumes on the disk need this setting, and a mode other than `off`. Reason for the default: a heal loads the other disks for hours, and the fault may only be a cable',
    }),
    holdSeconds: seconds(
      604_800,
      'How long such a replacement stays proposed before it starts. Reason for the default: a disk that is late after a reboot needs no replacement',
    ),
  }),
  restart: Strict({
    crashed: OneOf(['off', 'auto', 'on'] as const, {
      description:
        'Whether Mortar restarts crashed bricks and self-heal daemons without approval. `off`: never. `auto`: only with `mode=auto`. `on`: also with `mode=plan`',
    }),
  }),
  snapshots: Strict({
    intervalSeconds: Nullable(
      Type.Integer({
        minimum: 60,
        maximum: 31_536_000,
        'x-kind': 'seconds',
        description: 'Take one snapshot in each such interval. With `1d`, that is at midnight UTC',
      }),
    ),
    keep: Type.Integer({
      minimum: 1,
      // The new one is created before the oldest is deleted.
      maximum: mostSnapshots - 1,
      description: 'Number of scheduled snapshots to keep. Reason for the default: a week of daily ones',
    }),
  }),
  scrub: Strict({
    intervalSeconds: interval('Time between scrubs of metadata'),
    contentIntervalSeconds: interval('Time between scrubs of content'),
    bytesPerSecond: Nullable(
      Type.Integer({
        minimum: 65_536,
        'x-kind': 'byte-count',
        description: 'Maximum speed at which a scrub reads each brick. Each file name counts as 32 KiB',
      }),
    ),
  }),
  thinPools: Strict({
    allow: Type.Array(ThinPoolName, {
      ...emptyIfNull,
      maxItems: mostThinPools,
      description:
        'Thin pools, as GROUP/POOL, that Mortar may extend with `mode=auto`, and whose volumes an expansion may enlarge. Reason for the default: LVM cannot make a pool smaller again',
    }),
    maxSizeBytes: Nullable(
      Type.Integer({
        minimum: 1,
        'x-kind': 'byte-count',
        description: 'Size up to which each thin pool is extended',
      }),
    ),
  }),
  shares: Strict({
    maxPercent: Type.Integer({
      minimum: 1,
      maximum: mostPromisedPercent,
      'x-kind': 'percent',
      description:
        'How much of the free space of the volume may be promised to shares, in percent. Each share counts with its unused part: its size minus its usage. At 100, all shares can be filled completely. A higher value promises clients more than the volume has free. While more is promised than this setting allows, shares cannot be created or enlarged, and the volume is expanded',
    }),
  }),
  rebalance: OneOf(rebalanceKinds, {
    description:
      'Last step of an expansion. `layout`: a fix-layout, without which existing directories do not use the new bricks; files move only if `balance.mode` allows it and a subvolume needs space. `data`: a fix-layout and a rebalance. With `mode=auto`, it starts without approval, whatever `balance.mode` is. `none`: nothing. Files are never moved in sharded volumes or on GlusterFS 11.0, because a rebalance can damage them there. Before files move, and usually before a fix-layout, cluster.lookup-optimize is turned off. It stays off, because clients could otherwise miss some files',
  }),
});
export type Policy = Static<typeof Policy>;

/** The policy of volumes without their own. The reasons for the values are in the descriptions of the fields. */
export const defaultPolicy: Policy = {
  mode: 'plan',
  level: { freePercent: 20, freeBytes: null, freeInodesPercent: 10 },
  forecast: { leadTimeHours: 72, minHistoryHours: 24 },
  holdSeconds: 300,
  cooldownSeconds: 21_600,
  target: { freePercent: 40 },
  emergency: { freePercent: 5 },
  limits: { maxBricks: null, maxSizeBytes: null, maxGrowthsPerDay: 4 },
  window: null,
  longWork: { outsideWindow: 'wait', throttle: null },
  placement: { allowTags: [], excludeTags: [], excludeServers: [] },
  balance: { mode: 'plan', minDifferencePercent: 10, intervalSeconds: 604_800, window: null },
  replace: { auto: 'off', holdSeconds: 300 },
  restart: { crashed: 'auto' },
  snapshots: { intervalSeconds: null, keep: 7 },
  scrub: {
    intervalSeconds: 604_800,
    contentIntervalSeconds: 2_592_000,
    bytesPerSecond: 16 * 1024 ** 2,
  },
  thinPools: { allow: [], maxSizeBytes: null },
  shares: { maxPercent: 100 },
  rebalance: 'layout',
};

/** Returns a stored policy with defaults for missing fields. Invalid values stay unchanged, and are refused by the schema. */
export function completePolicy(stored: unknown): unknown {
  return mergePatch(defaultPolicy, stored);
}

/** Returns the window in which a rebalance of the volume may start. Null if it may start at any time. */
export function balanceWindowOf({ balance, window }: Policy): MaintenanceWindow | null {
  return balance.window ?? window;
}

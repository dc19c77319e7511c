// Known options that `gluster volume set VOLUME` refuses: cluster-wide ones, those with their own command, and those that require a volume
// that was never started or has a quota. Source: glusterd-op-sm.c of versions 6.0 to 11.1.

import { shellWord } from '../../lib/shell-word.ts';
import { leavingOption } from './volume.ts';

/** Mortar's record of the hosts that it has added to auth.allow itself. `*` if an operator has opened the volume to all. */
export const ownHostsOption = 'user.mortar-hosts';

/** Options that apply to all volumes together. */
const ofCluster: ReadonlySet<string> = new Set([
  'cluster.brick-graceful-cleanup',
  'cluster.brick-multiplex',
  'cluster.daemon-log-level',
  'cluster.enable-shared-storage',
  'cluster.localtime-logging',
  'cluster.max-bricks-per-process',
  'cluster.op-version',
  'cluster.server-quorum-ratio',
  'glusterd.vol_count_per_thread',
]);

const enableOrDisable = (value: string): string =>
  /^(on|enable|true|yes|1)$/i.test(value) ? 'enable' : 'disable';

/** The alternative commands, after `gluster volume`. */
const ownCommands: Readonly<Record<string, (volume: string, value: string) => string>> = {
  'features.bitrot': (volume, value) => `bitrot ${volume} ${enableOrDisable(value)}`,
  'features.inode-quota': (volume) => `inode-quota ${volume} enable`,
  'features.quota': (volume, value) => `quota ${volume} ${enableOrDisable(value)}`,
  'features.scrub': (volume, value) =>
    `bitrot ${volume} scrub ${/^(pause|inactive|off|false)/i.test(value) ? 'pause' : 'resume'}`,
  'features.scrub-freq': (volume, value) => `bitrot ${volume} scrub-frequency ${shellWord(value)}`,
  'features.scrub-throttle': (volume, value) => `bitrot ${volume} scrub-throttle ${shellWord(value)}`,
};

const whileStopped = (volume: string, option: string, value: string): string =>
  `gluster volume stop ${volume}, then gluster volume set ${volume} ${option} ${shellWord(value)}, then gluster volume start ${volume}`;

/** How to change these options after the first start of the volume. */
const beforeStart: Readonly<Record<string, typeof whileStopped>> = {
  'cluster.granular-entry-heal': (volume, _, value) =>
    `gluster volume heal ${volume} granular-entry-heal ${enableOrDisable(value)}`,
  'storage.linux-aio': whileStopped,
  'storage.linux-io_uring': whileStopped,
};

/**
 * Returns why the option cannot be set for any single volume, with the right command, in one sentence. Null if it can. Stored declarations
 * must not have such an option, so a further one needs a migration.
 */
export function whyNeverSet(volume: string, option: string, value: string): string | null {
  if (option === ownHostsOption)
    return `Mortar keeps ${option} itself: leave it out, and run mortar volume allow ${volume} CLIENT`;
  if (option === leavingOption)
    return `Mortar keeps ${option} itself: leave it out, and run mortar volume shrink ${volume}`;
  if (ofCluster.has(option)) {
    return `Gluster sets ${option} for all volumes together and not for one: leave it out, and run gluster volume set all ${option} ${shellWord(value)}`;
  }
  const command = ownCommands[option]?.(volume, value);
  return command === undefined
    ? null
    : `Gluster has a command of its own for ${option}: leave it out, and run gluster volume ${command}`;
}

/** Options that Gluster itself sets when it creates a volume. */
export const optionsOfGluster: ReadonlySet<string> = new Set([
  'nfs.disable',
  'transport.address-family',
  'storage.fips-mode-rchecksum',
  'cluster.granular-entry-heal',
  'performance.client-io-threads',
]);

/** Returns why the option cannot be reset, with the alternative. Null if it can. */
export function whyNeverReset(volume: string, option: string): string | null {
  if (option === 'auth.allow') return `to admit all hosts, run mortar volume allow ${volume} --all`;
  if (optionsOfGluster.has(option) || option === 'features.quota-deem-statfs')
    return `Gluster gives ${option} a value itself, so it cannot be reset: set the one that you want`;
  const ofUser = option.startsWith('user.') ? `Gluster cannot reset ${option}: set another value` : null;
  return whyNeverSet(volume, option, 'off') ?? whyNotAfterStart(volume, option, 'off') ?? ofUser;
}

/** Returns why the option cannot be set after the first start of the volume, with the alternative. Null if it can. */
export function whyNotAfterStart(volume: string, option: string, value: string): string | null {
  const commands = beforeStart[option]?.(volume, option, value);
  return commands === undefined
    ? null
    : `Gluster takes ${option} only before the first start of a volume; to change it now: ${commands}`;
}

/** Returns why the option cannot be set without a quota, with the command that enables one. Null if it can. */
export function whyNotWithoutQuota(volume: string, option: string): string | null {
  return option === 'features.quota-deem-statfs'
    ? `Gluster takes ${option} of ${volume} only while it has a quota: gluster volume quota ${volume} enable`
    : null;
}

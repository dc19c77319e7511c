// The permitted mount points and mount options for volumes and disks, PURE. They are checked in the declaration, and again by the
// privileged process before it writes anything. Options that name a file, another server or Gluster's own configuration are not permitted.
import { isWithin } from '../../lib/mount-table.ts';
import { longestUnitName, mountUnitName } from '../../lib/mount-unit-name.ts';
import { ipv6MountOption } from '../volume/ipv6.ts';

/** System directories. Nothing may be mounted on or below them. */
const systemDirectories = [
  ...['/bin', '/boot', '/dev', '/etc', '/lib', '/lib32', '/lib64', '/libx32', '/proc', '/root', '/run'],
  ...['/sbin', '/sys', '/tmp', '/usr', '/var/cache', '/var/lib/apt', '/var/lib/dpkg', '/var/lib/glusterd'],
  ...[
    '/var/lib/mortar',
    '/var/lib/nats',
    '/var/lib/systemd',
    '/var/lock',
    '/var/log',
    '/var/run',
    '/var/tmp',
  ],
];

/** Returns why no volume may be mounted on `path`, as a part of a sentence. Null if it may. */
export function whyNotMountPoint(path: string): string | null {
  const problem = whyOfTheSystem(path);
  if (problem !== null) return problem;
  const name = mountUnitName(path);
  return name.length > longestUnitName ? `its unit would have a name of ${name.length} characters` : null;
}

/** Returns why `path` must not be declared for bricks, as a part of a sentence. Null if it may. */
export function whyNoPlaceForBricks(path: string): string | null {
  if (path === '/') return 'bricks would fill the root filesystem';
  // A volume with home directories is useful, but the disk of a brick would hide them.
  return path === '/home' ? 'it would hide the homes of the users' : whyOfTheSystem(path);
}

/** Returns why Gluster does not support bricks at `path`, and the fix, as a part of a sentence. Null if it does. */
export function whyNoBrickPath(path: string): string | null {
  const [divider] = /[ :]/.exec(path) ?? [];
  if (divider === undefined) return null;
  const what = divider === ':' ? 'a colon' : 'a space';
  return `its path has ${what}, at which Gluster divides the names of bricks; mount its filesystem on a path without colons and spaces`;
}

function whyOfTheSystem(path: string): string | null {
  if (path === '/') return 'it is the root of the machine';
  if (!path.startsWith('/')) return 'it does not begin with /';
  const below = systemDirectories.find((directory) => isWithin(path, directory));
  if (below !== undefined)
    return below === path ? `${path} belongs to the system` : `${below} belongs to the system`;
  const above = systemDirectories.find((directory) => isWithin(directory, path));
  return above === undefined ? null : `it would hide ${above}, which belongs to the system`;
}

/** Whether the source of a mount is a directory of a volume, such as `alpha:/films/shorts`. */
export function namesDirectory(source: string): boolean {
  return /:\/?[^/:]+\/+[^/]/.test(source);
}

/** Returns `alpha` for `alpha:/films` and `alpha:films`, and `fd00::1` for `fd00::1:/films`. */
export function hostOfSource(source: string): string {
  return /^([^/]*):/.exec(source)?.[1] ?? '';
}

const seconds = /^\d{1,9}(\.\d{1,3})?$/;
const count = /^\d{1,9}$/;
const yesNo = /^(yes|no|on|off|enable|disable|true|false)$/;

/** Options with a value (mount.glusterfs(8)), and the valid values. */
const withValue: Readonly<Record<string, RegExp>> = {
  'attribute-timeout': seconds,
  'auto-invalidation': yesNo,
  'background-qlen': count,
  'congestion-threshold': count,
  'direct-io-mode': /^(enable|disable|auto)$/,
  'entry-timeout': seconds,
  'event-history': yesNo,
  'fetch-attempts': count,
  'fopen-keep-cache': yesNo,
  'gid-timeout': seconds,
  'invalidate-limit': count,
  'kernel-writeback-cache': yesNo,
  'log-level': /^(TRACE|DEBUG|INFO|WARNING|ERROR|CRITICAL|NONE)$/,
  'lru-limit': count,
  'negative-timeout': seconds,
  'reader-thread-count': count,
  'root-squash': yesNo,
  'use-readdirp': yesNo,
};

const withoutValue: ReadonlySet<string> = new Set([
  ...['acl', 'enable-ino32', 'localtime-logging', 'noatime', 'nodev', 'nodiratime', 'noexec', 'nosuid'],
  ...['relatime', 'resolve-gids', 'ro', 'selinux', 'worm'],
]);

/** Options in lines of fstab that change nothing, each with the permitted option that contradicts it. */
export const impliedOptions: readonly (readonly [option: string, opposite?: string])[] = [
  ...['_netdev', 'async', 'auto', 'defaults', 'nofail', 'nouser'].map((option) => [option] as const),
  ['dev', 'nodev'],
  ['exec', 'noexec'],
  ['rw', 'ro'],
  ['suid', 'nosuid'],
];

/** Options that Mortar sets itself. */
const ownOptions: ReadonlySet<string> = new Set([
  ...['_netdev', 'auto', 'noauto', 'nofail', 'backup-volfile-servers', 'backupvolfile-server'],
]);

/** Returns why `option` is not permitted, as a part of a sentence. Null if it is. */
export function whyNotMountOption(option: string): string | null {
  const [name = '', ...rest] = option.split('=');
  const value = rest.length === 0 ? null : rest.join('=');
  if (ownOptions.has(name) || option === ipv6MountOption)
    return 'Mortar sets this option itself; leave it out';
  const [implied, opposite] = impliedOptions.find(([each]) => each === name) ?? [];
  if (implied !== undefined)
    return `it applies ${opposite === undefined ? 'anyway' : `unless ${opposite} is given`}; leave it out`;
  if (withoutValue.has(name)) return value === null ? null : `${name} takes no value`;
  const pattern = Object.hasOwn(withValue, name) ? withValue[name] : undefined;
  if (pattern === undefined) {
    const known = [...withoutValue, ...Object.keys(withValue).map((each) => `${each}=…`)].sort();
    return `it must be one of ${known.join(', ')}`;
  }
  if (value === null) return `${name} needs a value: ${name}=…`;
  if (pattern.test(value)) return null;
  const other = [value.toUpperCase(), value.toLowerCase()].find((each) => pattern.test(each));
  const hint = other === undefined ? '' : `; write ${name}=${other}`;
  return `${name} cannot be ${JSON.stringify(value)}${hint}`;
}

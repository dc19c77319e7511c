// Generates the .mount unit of a volume. PURE. The first line identifies units written by Mortar.
import type { BundleMount } from '../../../../shared/model/configuration/bundle.ts';
import { ipv6MountOption } from '../../../../shared/model/volume/ipv6.ts';

const mark = '# Written by Mortar: a mount that is declared in cluster.toml. See: mortar mounts';
const isMark = /^# Written by Mortar: a mount that is declared\b/;

/** A connection to an offline server may take 127 s to fail (tcp_syn_retries of Linux) before the next server is tried. */
const timeoutSeconds = 180;

/**
 * Returns the unit of `mount`, which must have at least one server. systemd loads the FUSE module through its modprobe@. The unit is
 * ordered after glusterd but does not require it, because a mount must not start a stopped service. A lazy unmount releases a hanging
 * client, including at shutdown. If the mount may be in use, it is not unmounted through systemd.
 */
export function renderMountUnit({ volume, at, servers, options, isIpv6 }: BundleMount): string {
  const [first, ...others] = servers;
  const all = ['_netdev', ...(others.length === 0 ? [] : [`backup-volfile-servers=${others.join(':')}`])];
  if (isIpv6) all.push(ipv6MountOption);
  return `${mark}
[Unit]
Description=The volume ${volume} on ${at}
Wants=network-online.target modprobe@fuse.service
After=network-online.target modprobe@fuse.service glusterd.service

[Mount]
What=${first}:/${volume}
Where=${at}
Type=glusterfs
Options=${[...all, ...options].join(',')}
TimeoutSec=${timeoutSeconds}
LazyUnmount=yes

[Install]
WantedBy=remote-fs.target
`;
}

/** Whether Mortar wrote the unit `text`, even if it was edited since. */
export function isOwnUnit(text: string): boolean {
  return isMark.test(text);
}

/** Returns the volume that the unit `text` mounts; null if it cannot be read. */
export function volumeOfUnit(text: string): string | null {
  return /^What=[^:\n]+:\/([A-Za-z0-9_-]+)$/m.exec(text)?.[1] ?? null;
}

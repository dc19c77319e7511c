// How a native client mounts a volume, or one of its directories.
import { hostInUrl } from '../../../shared/lib/ip-address.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { familyOptions } from '../../../shared/model/volume/ipv6.ts';
import { lockMountPoint } from '../../../shared/model/volume/lock-mount-point.ts';
import { withWholeFiles } from '../../../shared/model/volume/whole-files.ts';
import { bricksOf, type ClusterVolume } from '../../core/cluster/cluster.ts';

/** Servers that a client asks for the volume if the first one is offline. */
const mostBackups = 3;

/** `name` is that of the mount point in /mnt. */
export function glusterMount(
  real: ClusterVolume,
  name: string,
  directory = '',
): { protocol: 'glusterfs'; command: string; fstab: string } {
  const bricks = bricksOf(real).toSorted((a, b) => Number(b.isUp === true) - Number(a.isUp === true));
  const [first = '', ...others] = new Set(bricks.map(({ brick }) => brick.host));
  // GlusterFS needs brackets around an IPv6 address in this list, and does not accept them in the source.
  const backups = others.slice(0, mostBackups).map(hostInUrl).join(':');
  const options = withWholeFiles(
    backups === '' ? [] : [`backup-volfile-servers=${backups}`],
    real.volume.kind,
  );
  options.push(...familyOptions(real.volume, first));
  const source = `${first}:/${real.volume.name}${directory}`;
  const place = `/mnt/${name}`;
  const words = options.length === 0 ? '' : ` -o ${shellWord(options.join(','))}`;
  return {
    protocol: 'glusterfs',
    // mount may succeed without a message although the bricks refuse the client.
    command: `mkdir -p ${place} && ${lockMountPoint(place)} && mount -t glusterfs${words} ${source} ${place} && mountpoint ${place}`,
    fstab: `${source} ${place} glusterfs ${['defaults', '_netdev', 'X-mount.mkdir', ...options].join(',')} 0 0`,
  };
}

// Recognises the disks that bricks have lost. With a damaged first sector they look blank, although xfs_repair would bring back all files.
import { describeSameDisk, mayBeSameDisk } from '../../../../shared/model/report/lost-disk.ts';
import { type Cluster, serverNamed } from '../cluster.ts';
import { type DiskWithBricks, lostDisks } from './lost-disks.ts';
import { disksOf, findDisk } from './server-disks.ts';

interface DiskOfServer {
  readonly server: string;
  readonly device: string;
  readonly serial: string | null;
}

/** Why the disk must not be formatted, in one sentence; null if no lost disk of bricks may be this one. */
export function whyFormerDisk(cluster: Cluster, wanted: DiskOfServer): string | null {
  const server = serverNamed(cluster, wanted.server);
  const seen = server && findDisk(server, wanted);
  const identity = {
    paths: [wanted.device, ...(seen ? [seen.device, ...seen.links] : [])],
    serials: [wanted.serial ?? [], seen?.serials ?? []].flat(),
  };
  const same = lostDisks(cluster)
    .values()
    .find(
      ({ server: { name }, lost }) =>
        name === wanted.server && lost !== undefined && mayBeSameDisk(lost, identity),
    );
  return same === undefined ? null : describeSameDisk(wanted.device, same.mountPoint);
}

/** Whether enough is known of the dead disk to tell it from others. A name such as `UUID=…` or that of a logical volume is not. */
export function isRecognisable({ lost }: DiskWithBricks): boolean {
  if (lost === undefined) return false;
  return lost.serial !== null || /^\/dev\/(?!mapper\/|md|dm-|disk\/by-(?!id\/))/.test(lost.device);
}

/** Whether the filesystem of the disk is missing, while its device seems to be there. */
export function isStillAttached({ server, lost }: DiskWithBricks): boolean {
  return (
    lost?.state === 'missing' &&
    disksOf(server).some(
      ({ device, links, serials, mountPoints }) =>
        mountPoints.length === 0 && mayBeSameDisk(lost, { paths: [device, ...links], serials }),
    )
  );
}

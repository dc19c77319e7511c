// A real directory as the first brick of a pair. Its partner has the ID 5, as after the removal of other bricks.
import { join } from 'node:path';
import type { AbsolutePath, VolumeId, VolumeName } from '../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { gfidOf } from '../../../support/reports/inspected-state.ts';
import { scratchBrick } from '../entries/scratch-brick.ts';

export const partner = 'gluster2:/b';

/** `mark PATH NUMBER DATA METADATA NAMES` blames the partner. */
const prelude = String.raw`mkdir -p .glusterfs/indices/xattrop ../vols/vol1
printf 'volume vol1-client-5\n option remote-host gluster2\n option remote-subvolume /b\nend-volume\n' >../vols/vol1/trusted-vol1.tcp-fuse.vol
for name in gfid glusterfs.volume-id; do setfattr -n trusted.$name -v $(printf 0x%032d 1) .; done
ln -s ../../.. .glusterfs/00/00/$(gfid 1)
mark() { setfattr -h -n trusted.afr.vol1-client-5 -v $(printf 0x%08d%08d%08d $3 $4 $5) -- "$1"; touch .glusterfs/indices/xattrop/$(gfid $2); }`;

export function markedBrick(setup: string) {
  const { brick, edges, sh } = scratchBrick(`${prelude}\n${setup}`);
  return {
    sh,
    place: { volume: 'vol1' as VolumeName, volumeId: gfidOf(1) as VolumeId, path: brick as AbsolutePath },
    edges: { ...edges, filesystem: systemFilesystem, storeDirectory: join(brick, '..') },
  };
}

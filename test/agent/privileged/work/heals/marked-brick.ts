// A real directory as the first brick of a pair. Its partner has the ID 5, as after the removal of other bricks. Directories beside it,
// which are named after the translators, stand for the mounts.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import type { AbsolutePath, VolumeId, VolumeName } from '../../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { scratchBrick } from '../../brick/entries/scratch-brick.ts';
import { clientVolfile } from '../../gluster/client-volfile.ts';

export const partner = 'gluster2:/b';

/** `mark PATH NUMBER DATA METADATA NAMES` blames the partner. `kept PATH NUMBER` creates its copy, which blames this brick. */
const prelude = `mkdir -p .glusterfs/indices/xattrop ../vols/vol1
mkdir -p ../vol1{,-dht,-client-0,-client-5}/.gfid
for name in gfid glusterfs.volume-id; do setfattr -n trusted.$name -v $(printf 0x%032d 1) .; done
ln -s ../../.. .glusterfs/00/00/$(gfid 1)
kept() (
  cd ../vol1-client-5; echo kept >"./$1"; ln "./$1" .gfid/$(gfid $2)
  setfattr -n trusted.gfid -v $(printf 0x%032d $2) "./$1"; setfattr -n trusted.afr.vol1-client-0 -v 0x01 "./$1"
)
mark() { setfattr -h -n trusted.afr.vol1-client-5 -v $(printf 0x%08d%08d%08d $3 $4 $5) -- "$1"; touch .glusterfs/indices/xattrop/$(gfid $2); }`;

export function markedBrick(setup: string) {
  const { brick, edges, sh } = scratchBrick(`${prelude}\n${setup}`);
  const bricks = [brick, '/b'].map((path, at) => ({ host: `gluster${at + 1}`, path, isArbiter: false }));
  const volume = {
    name: 'vol1',
    id: gfidOf(1),
    replicaCount: 2,
    disperseCount: 0,
    bricks,
    options: {},
  } as VolumeInfo;
  const storeDirectory = join(brick, '..');
  writeFileSync(
    join(storeDirectory, 'vols/vol1/trusted-vol1.tcp-fuse.vol'),
    clientVolfile(volume, { ids: [0, 5] }),
  );
  return {
    sh,
    place: { volume: 'vol1' as VolumeName, volumeId: gfidOf(1) as VolumeId, path: brick as AbsolutePath },
    edges: {
      ...edges,
      filesystem: systemFilesystem,
      storeDirectory,
      clock: createManualClock(),
      gluster: { readVolume: async () => volume, change: async () => ({ kind: 'accepted' }) },
      rootOf: async (part: string) => join(storeDirectory, part),
    },
  };
}

// Examples of the steps for a disk that its bricks have lost.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { mountOf } from '../gluster/machine.ts';
import { type CrashWorld, self } from './crash-world.ts';
import type { VerbExample } from './verb-example.ts';

const mountPoint = '/bricks/b1' as AbsolutePath;

export const diskExamples: { readonly [K in 'release-disk' | 'mount-disk']: readonly VerbExample<K>[] } = {
  'release-disk': [
    {
      name: 'release a failed disk',
      prepare(world) {
        writeUnit(world);
        world.pool
          .server(self)
          .putFile('/etc/fstab', `/dev/vda / ext4 defaults\n/dev/vdb ${mountPoint} xfs defaults\n`);
        world.pool.faults.setDisk(self, '/dev/vdb', 'failed');
        return { kind: 'release-disk', server: self, mountPoint };
      },
    },
  ],
  'mount-disk': [
    {
      name: 'mount a disk again',
      prepare(world) {
        writeUnit(world);
        world.pool.faults.unmount(self, mountPoint);
        return { kind: 'mount-disk', server: self, mountPoint };
      },
    },
  ],
};

function writeUnit({ pool }: CrashWorld): void {
  const server = pool.server(self);
  const { uuid } = mountOf(server.daemon.machine, mountPoint).disk;
  server.putFile('/etc/systemd/system/bricks-b1.mount', `[Mount]\nWhat=UUID=${uuid}\nWhere=${mountPoint}\n`);
}

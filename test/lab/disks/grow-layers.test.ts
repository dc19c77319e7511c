// A disk grows under a partition, a physical volume and a logical volume. LVM needs a kernel of its own.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

const GiB = 1024 ** 3;

describeLab('the layers on an enlarged disk', () => {
  let mortar: MortarLab;

  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'grow-layers', servers: 1, virtualMachines: 1, disks: 1, slots: [] },
      binds: [await provideOptional('bookworm', ['fdisk'])],
    });
  }, 1_800_000);
  afterAll(() => mortar?.stop());

  test('are named, and all enlarged by one approval', async () => {
    const guest = mortar.lab.server(1);
    await installOptional(guest);
    await guest.sh(`sgdisk --new=1:0:0 /dev/vdb; udevadm settle; vgcreate bricks /dev/vdb1; lvcreate -l 100%FREE -n b1 bricks
      mkfs.xfs -q /dev/bricks/b1; mkdir -p /bricks/b1; mount /dev/bricks/b1 /bricks/b1
      head -c 4M /dev/urandom | tee /opt/film >/bricks/b1/film`);
    await makeVolume([guest], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await untilReported(mortar, 'films', 1);
    guest.growDisk(1, 3 * GiB);

    const preview = await runRepair(mortar, ['space-unallocated', 'films']);
    expect(preview).toMatch(/partition\s+\/dev\/vdb1.*physical\s+volume.*logical\s+volume/s);
    expect((await spaceOf(guest, '/bricks/b1')).sizeBytes).toBeGreaterThan(2.9 * GiB);
    await expectIntact(() => guest.sh('echo 3 >/proc/sys/vm/drop_caches; cmp /opt/film /bricks/b1/film'));
    expect(await guest.sh('sgdisk --verify /dev/vdb')).toContain('No problems found');
    await mortar.until(
      'the end of the finding',
      async () => (await mortar.get('/v1/findings?code=space-unallocated')).items.length === 0,
    );
  }, 400_000);
});

// An expansion of replicas without a hold can remove the setgid bit of directories, and GlusterFS cannot move all sparse files.

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

/** While the agent looks at a new mount, it is busy. */
const mounted = (volume: string, script: string) =>
  `mount -t glusterfs gluster1:${volume} /mnt; (cd /mnt; ${script}); timeout 30 sh -c 'until umount /mnt; do sleep 0.2; done'`;

for (const distribution of triedDistributions()) {
  describeLab(`special files on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `special-${distribution}`, distribution, servers: 3 });
    });
    afterAll(() => mortar?.stop());

    async function fillAndExpand(volume: string, script: string): Promise<void> {
      const bricks = mortar.lab.servers.map(({ name }) => `${name}:/bricks/b1/${volume}`).join(' ');
      await sh(`gluster volume create ${volume} replica 3 ${bricks}
        gluster volume set ${volume} diagnostics.client-log-flush-timeout 30; gluster volume start ${volume}
        ${mounted(volume, script)}`);
      await untilReported(mortar, volume, 3);
      await carryOut(mortar, `/v1/volumes/${volume}/plans`, { goal: 'grow' });
    }

    test.each([
      ['held', ':'],
      // Only a failed hold leaves the race. It is rare, so a hook does the same damage to all directories.
      ['unheld', 'systemctl kill --signal KILL "mortar-task-*"; chmod g-s /bricks/b1/unheld/a/b/*'],
    ])('directories keep their setgid bit (%s)', async (name, damage) => {
      const hook = '/var/lib/glusterd/hooks/1/add-brick/pre/S00-lose-setgid.sh';
      const onAll = (script: string) => Promise.all(mortar.lab.servers.map((server) => server.sh(script)));
      await onAll(`printf '#!/bin/sh\\n${damage}\\n' | install -D /dev/stdin ${hook}`);
      onTestFinished(async () => void (await onAll(`rm ${hook}`)));
      const modes = "find . -type d -printf '%m %p\\n' | sort";
      await fillAndExpand(
        name,
        `mkdir -p plain a/b; cd a/b; mkdir -- $(seq 10) '-x $y' "$(printf '\\377\\nz')"; chmod 2770 ./*
        mkdir 1/sub; cd /mnt; ${modes} >~/modes`,
      );
      await expectIntact(async () => expect(await sh(mounted(name, modes))).toBe(await sh('cat ~/modes')));
    });

    test('a shrink moves sparse files whose copies have different holes', async () => {
      await fillAndExpand(
        'images',
        'for i in $(seq 12); do seq $i 999 >$i; truncate -s 2M $i; done; md5sum * >~/sums',
      );
      // A heal writes blocks of 128 KiB.
      await sh('for file in /bricks/b1/images/*; do dd if=$file of=$file bs=128K count=1 conv=notrunc; done');
      await carryOut(mortar, '/v1/volumes/images/plans', { goal: 'shrink', subvolume: 0 });
      await expectIntact(() => sh(mounted('images', 'md5sum -c ~/sums')));
    });
  });
}

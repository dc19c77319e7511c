// A killed rebalance of GlusterFS leaves a file on two subvolumes. Mortar must name it, and shrink only after `mortar repair`.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { killDuring, slowMoves } from '../machinery/faults/kill-move.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';
import { runRepair } from './run-repair.ts';

const cases = [
  { volume: 'films', request: { goal: 'shrink', subvolume: 0 }, newName: null },
  { volume: 'songs', request: { goal: 'shrink', subvolume: 0 }, newName: 'renamed' },
];

for (const distribution of triedDistributions()) {
  describeLab(`half-moved files on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const findings = async () => (await mortar.get('/v1/findings?code=files-half-moved')).items;

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `half-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    test.each(cases)(
      'keep $volume from shrinking until their repair',
      async ({ volume, request, newName }) => {
        const [from, to] = [`/bricks/b1/${volume}`, `/bricks/b2/${volume}-1`];
        const mount = `mkdir -p /mnt/${volume}; mount -t glusterfs localhost:/${volume} /mnt/${volume}`;
        const inVolume = (script: string) =>
          sh(`${mount}; (cd /mnt/${volume}; ${script}); umount -l /mnt/${volume}`);
        await sh(`gluster volume create ${volume} gluster1:${from}; gluster volume set ${volume} ${slowMoves} cluster.lookup-optimize off
        gluster volume start ${volume}`);
        await inVolume(`mkdir /run/${volume}; for n in $(seq 40); do head -c 1M /dev/urandom > "/run/${volume}/file $n"; done
        cp -r /run/${volume} d`);
        await sh(`gluster volume add-brick ${volume} gluster1:${to}`);
        await untilReported(mortar, volume, 2);
        await killDuring(mortar.lab.server(1), { volume, from, to }, () =>
          sh(`gluster volume rebalance ${volume} start force`),
        );
        const twice = (await inVolume('ls d | uniq -d | grep .')).trim().split('\n');
        if (newName !== null)
          await inVolume(
            `for at in d /run/${volume}; do mv "$at/${twice[0]}" $at/${newName}; echo changed > $at/${newName}; done`,
          );

        await mortar.until('the finding', async () => (await findings()).length > 0, planLimitMs);
        await expectIntact(() =>
          inVolume(`for file in /run/${volume}/*; do cmp "$file" "d/\${file##*/}" >&2; done`),
        );
        expect(await findings()).toMatchObject([
          { subject: `gluster1:${from}`, sentence: expect.stringContaining('such as d/file ') },
        ]);
        const shrink = await mortar.send('POST', `/v1/volumes/${volume}/plans`, {
          goal: 'shrink',
          subvolume: 1,
        });
        expect(JSON.stringify(shrink.body)).toContain('half-moved file');

        const preview = await runRepair(mortar, ['files-half-moved', `gluster1:${from}`]);
        for (const name of twice) expect(preview).toContain(`d/${name}`);
        expect(await sh(`cat /var/backups/mortar/${volume}/*.tar | tar -ti`)).toContain(twice[0]);
        expect(await sh(`find ${from} -ignore_readdir_race -name '${twice[0]}'`)).toBe('');
        await sh(`gluster volume reset ${volume} debug.delay-gen`);
        await mortar.until('the end of the finding', async () => (await findings()).length === 0);
        await carryOut(mortar, `/v1/volumes/${volume}/plans`, request);
        await expectIntact(async () =>
          expect(await inVolume(`diff -r /run/${volume} d >&2; find d -perm /3000; ls d | wc -l`)).toBe(
            '40\n',
          ),
        );
      },
    );
  });
}

// Entries of a dispersed volume that GlusterFS never heals (the hazard `heals-never-end`), in the states that outages leave.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { filePrelude, mountAgain } from './file-volumes.ts';
import { expectProvedEqual, mortarSays, tryRepair } from './level-volume.ts';

const volume = { name: 'coded', shape: 'disperse 3 redundancy 1', servers: [1, 2, 3] };
const brick = '/bricks/b1/coded';
const stopBrick = `pkill -f '[b]rick-name ${brick} '; while pgrep -f '[b]rick-name ${brick} '; do sleep 0.2; done`;
const startBricks = 'gluster volume start coded force; sleep 5';

/** `change NAME PATH SCRIPT` edits the digits of an attribute with sed. */
const prelude = `${filePrelude}
change() { setfattr -n $1 -v $(getfattr --absolute-names -e hex -n $1 $2 | sed -n 's/.*=//p' | sed -E "$3") $2; }`;

for (const distribution of triedDistributions()) {
  describeLab(`dispersed heals on ${distribution}`, () => {
    let mortar: MortarLab;
    const on = (server: number, script: string): Promise<string> =>
      mortar.lab.server(server).sh(`${prelude}\n${script}`, { timeoutMs: 120_000 });
    const namesOnThird = (): Promise<string> => on(3, `cd ${brick}; echo */file; stat -c %a busy idle torn`);

    beforeAll(async () => {
      const slots = ['/bricks/b1'];
      mortar = await startMortarLab({ name: `coded-${distribution}`, distribution, servers: 3, slots });
      const bricks = volume.servers.map((number) => `gluster${number}:${brick}`).join(' ');
      await on(
        1,
        `gluster --mode=script volume create coded ${volume.shape} ${bricks}; gluster volume start coded`,
      );
    }, 600_000);
    afterAll(() => mortar?.stop());

    test('directories with different times heal without a command', { timeout: 420_000 }, async () => {
      expect((await mortarSays(mortar, 'freeze')).code).toBe(0);
      await on(2, `${mountAgain(volume)}; mkdir busy idle torn; sleep 2`);
      await on(
        1,
        `${stopBrick}; cd ${brick}; for each in *; do change trusted.glusterfs.mdata $each 's/.{8}$/00000007/'; done`,
      );
      await on(1, startBricks);
      await on(3, stopBrick);
      await on(
        2,
        `${mountAgain(volume)}; for each in *; do fill $each 9000 >$each/file; chmod 751 $each; done; touch -m -d 2020-01-01 idle; sleep 2`,
      );
      // As if gluster1 had missed the end of the last change.
      await on(2, `cd /; umount /mnt/coded; change trusted.ec.version ${brick}/torn 's/.{3}$/100/'`);
      await on(1, `${startBricks}; gluster volume heal coded; sleep 5`);
      expect(await namesOnThird()).toContain('755\n755\n755');
      await expect(on(2, `${mountAgain(volume)}; ls torn`)).rejects.toThrow('Input/output error');

      await on(
        2,
        `systemd-run --unit=writer sh -c 'while :; do mkdir /mnt/coded/busy/x; rmdir /mnt/coded/busy/x; sleep 0.05; done'`,
      );
      expect((await mortarSays(mortar, 'thaw')).code).toBe(0);
      const healed = 'busy/file idle/file torn/file\n751\n751\n751\n';
      await mortar.until('the heal', async () => (await namesOnThird()) === healed, 300_000);
      await on(2, 'systemctl stop writer');
      const compare = 'for each in busy idle torn; do ls $each; fill $each 9000 | cmp - $each/file; done';
      await expectIntact(() => on(3, `${mountAgain(volume)}; ${compare}`));
    });

    test('a file whose fragments are all short is found and repaired', { timeout: 600_000 }, async () => {
      await on(
        2,
        `${mountAgain(volume)}; fill text 20000 >short; sync short; sleep 2; cd /; umount /mnt/coded`,
      );
      for (const server of volume.servers) await on(server, `truncate -s 4096 ${brick}/short`);
      await mortar.until(
        'a scrub',
        async () => (await mortarSays(mortar, 'scrub', 'coded')).text.includes('/short'),
        300_000,
      );
      const { preview, ending, isDone } = await tryRepair(mortar, volume, [
        '--keep',
        'gluster1,gluster2',
        '--discard',
        '/',
      ]);
      expect(isDone, `${preview}\n${ending}`).toBe(true);
      expect(preview).toMatch(/Risks:.*\/short/s);
      await expectProvedEqual(mortar, volume);
      await expectIntact(() => on(3, `${mountAgain(volume)}; fill text 8192 | cmp - short`));
    });
  });
}

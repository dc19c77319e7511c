// `mortar repair` on each state that an interrupted move can leave, with arbiters and with fragments. half-moved.test.ts has a real kill.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { quickScan } from './quick-scan.ts';
import { runRepair } from './run-repair.ts';

const volumes = [
  { name: 'copies', words: 'replica 3 arbiter 1', part: 'replicate', archives: 1 },
  { name: 'parts', words: 'disperse 3 redundancy 1', part: 'disperse', archives: 7 },
];

const copied = `"$(printf 'it\\047s\\n$b*')"`;

for (const distribution of triedDistributions()) {
  describeLab(`states of a move on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string): Promise<string> => mortar.lab.server(1).sh(script);

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `states-${distribution}`,
        distribution,
        servers: 1,
        agentLines: quickScan,
      });
    });
    afterAll(() => mortar?.stop());

    test.each(volumes)('are repaired on $words, unless in doubt', async ({ name, words, part, archives }) => {
      const [from, to] = [`/bricks/b1/${name}`, `/bricks/b2/${name}`];
      const inVolume = (script: string): Promise<string> =>
        sh(`at=$(mktemp -d); mount -t glusterfs localhost:/${name} $at; (cd $at; ${script}); umount -l $at`);
      await sh(`gluster --mode=script volume create ${name} ${words} $(seq -f gluster1:${from}%g 3) force
        gluster volume set ${name} cluster.lookup-optimize off; gluster volume start ${name}`);
      await inVolume(
        `for file in ${copied} begun doubtful; do echo text >"$file"; done; chmod 4755 begun; sleep 2`,
      );
      await sh(`gluster --mode=script volume add-brick ${name} $(seq -f gluster1:${to}%g 3) force
        point() { setfattr -n trusted.glusterfs.dht.linkto -v "\\"${name}-${part}-$1\\\\000\\"" "$2"; }
        for n in 1 2 3; do
          cd ${from}$n
          for file in *; do
            find . -samefile "$file" -exec cp -a --parents -t ${to}$n {} +
            point 0 "${to}$n/$file"; point 1 "$file"; chmod g+s,+t "$file"
          done
          chmod 1000 ${to}$n/begun; chmod +t ${to}$n/doubtful
        done`);
      const repair = ['files-half-moved', `gluster1:${from}1`];
      await mortar.until('all files to be found', async () =>
        (await runMortar(['repair', ...repair], { url: mortar.url })).stdout.includes('move of 3 files'),
      );

      await expect(runRepair(mortar, repair)).rejects.toThrow(/doubtful:\s+both\s+copies\s+have\s+marks/);
      expect(await sh(`cd ${from}2; stat -c '%n %a' *`)).toBe('begun 4755\ndoubtful 3644\n');
      expect(Number(await sh(`ls /var/backups/mortar/${name}/*.tar | wc -l`))).toBe(archives);
      const texts = await inVolume(`cat ${copied} begun doubtful || true`);
      await expectIntact(() => expect(texts).toBe('text\n'.repeat(3)));
    });
  });
}

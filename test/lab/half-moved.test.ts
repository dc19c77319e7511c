// A killed rebalance leaves a file on two subvolumes. Mortar must name it and wait, and the commands of the guide must repair it.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab } from './describe-lab.ts';
import { killDuring, slowMoves } from './kill-move.ts';
import { type MortarLab, planLimitMs, startMortarLab, startPlan, untilReported } from './mortar.ts';
import { codeUnder } from './read-guide.ts';
import { triedDistributions } from './tried-distributions.ts';

const [from, to] = ['/bricks/b1/films', '/bricks/b2/films-1'];
const guide = (heading: string) => codeUnder('half-moved-files.md', heading);

for (const distribution of triedDistributions()) {
  describeLab(`a killed rebalance on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    /** A change of glusterd's store makes the agent report its bricks. */
    const findings = async () => {
      await sh('touch /var/lib/glusterd/vols/films');
      return (await mortar.get('/v1/findings?code=files-half-moved')).items;
    };

    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `half-${distribution}`,
        distribution,
        servers: 1,
        agentLines: [
          '[brick_walk]',
          'entries_per_second = 1000',
          'rest_seconds = 2',
          'look_again_seconds = 2',
        ],
      });
      await sh(`gluster volume create films gluster1:${from}; gluster volume set films ${slowMoves}; gluster volume start films
        mount -t glusterfs localhost:/films /mnt; mkdir /mnt/d
        for n in $(seq 40); do { echo $n; head -c 1M /dev/urandom; } > "/mnt/d/file $n"; done
        md5sum /mnt/d/* > /run/sums; gluster volume add-brick films gluster1:${to}`);
      await untilReported(mortar, 'films', 2);
    });
    afterAll(() => mortar?.stop());

    test('is reported and not repeated until its files are repaired', async () => {
      const id = await killDuring(mortar.lab.server(1), { volume: 'films', from, to }, () =>
        startPlan(mortar, '/v1/volumes/films/plans', { goal: 'rebalance' }),
      );
      const untilPlanSays = (text: string) =>
        mortar.until(
          text,
          async () => JSON.stringify(await mortar.get(`/v1/plans/${id}`)).includes(text),
          planLimitMs,
        );
      const twice = (await sh('ls /mnt/d | uniq -d')).trim().split('\n');
      const finding = await mortar.until('the finding', async () => (await findings())[0]);
      expect(finding).toMatchObject({
        subject: `gluster1:${from}`,
        sentence: expect.stringContaining('d/file '),
      });
      await untilPlanSays('another move can restore old content');
      const shrink = await mortar.send('POST', '/v1/volumes/films/plans', { goal: 'shrink', subvolume: 1 });
      expect(JSON.stringify(shrink.body)).toContain('half-moved file');

      const marked = (await sh(guide('Find the files'))).match(/file \d+/g) ?? [];
      expect(marked).toEqual(expect.arrayContaining(twice));
      for (const name of marked) {
        const heading = twice.includes(name) ? 'Delete the old copy' : 'Keep the only copy';
        const check = guide('Check a file').replace('2026/harbour.mkv', `d/${name}`);
        await sh(guide('Find the files') + check + guide(heading));
      }
      expect(await sh(`find ${from} -name '${twice[0]}' -o -type f -perm 1000 -links 1`)).toBe('');
      await mortar.until('the finding to end', async () => (await findings()).length === 0);
      await untilPlanSays('an earlier attempt failed');
      expect(await sh('ls /mnt/d | wc -l; md5sum --check --quiet /run/sums')).toMatch(/^40\s*$/);
    });
  });
}

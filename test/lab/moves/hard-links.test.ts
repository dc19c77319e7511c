// On GlusterFS 11, a volume with hard links is only shrunk after the commands of the guide, and these keep every name.

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Answer } from '../../support/runtime/coordinator-process.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { scriptsUnder } from '../machinery/operator/read-guide.ts';
import { type MortarLab, startMortarLab, startPlan } from '../mortar.ts';

const plans = '/v1/volumes/films/plans';
const shrink = { goal: 'shrink', subvolume: 0 };
const mount = 'mount -t glusterfs gluster1:films /mnt/films';

describeLab('hard links', () => {
  let mortar: MortarLab;
  const sh = (script: string) => mortar.lab.server(1).sh(script);

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'hard-links',
      distribution: 'trixie',
      servers: 1,
      slots: ['/bricks/b1', '/bricks/b2', '/bricks/b3'],
      agentLines: ['[brick_walk]', 'entries_per_second = 1000', 'busy_percent = 100', 'rest_seconds = 5'],
    });
  });
  afterAll(() => mortar?.stop());

  async function followGuide(heading: string): Promise<void> {
    for (const script of scriptsUnder('repairs.md', heading)) await sh(script);
  }

  const untilRefused = () =>
    mortar.until('the refusal', async () => {
      await sh('touch /var/lib/glusterd/vols/films');
      return JSON.stringify(await mortar.send('POST', plans, shrink)).includes('films has hard links');
    });

  test('all names survive a removal', async () => {
    await sh(`gluster volume create films $(seq -f gluster1:/bricks/b%g/films 3); gluster volume start films
      mkdir /mnt/films; ${mount}; cd /mnt/films
      for i in $(seq 20); do echo $i >$i; ln $i $i.a; ln $i "$i b"; done; md5sum * >~/sums`);
    await untilRefused();
    const { body } = await mortar.send('POST', plans, { ...shrink, propose: true });
    expect(body.proposed ?? null).toBeNull();

    await followGuide('Before the removal');
    // The bug is a race, so one name is deleted for certain.
    await sh('rm "/mnt/films/1 b"; umount /mnt/films');
    const path = `/v1/plans/${await startPlan(mortar, plans, shrink)}`;
    const { steps } = await mortar.until(
      'the removal',
      async () => {
        const plan = await mortar.get(path);
        if (plan.status === 'paused') await mortar.send('POST', `${path}/resume`, {});
        return plan.status === 'done' && plan;
      },
      300_000,
    );
    await sh(mount);
    const { lost } = steps.find(({ step }: Answer) => step.kind === 'verify-files').progress.verification;
    expect(await sh('cd /mnt/films; md5sum -c ~/sums 2>&1 | grep -c OK || true')).toBe(
      `${59 - lost.count}\n`,
    );
    await followGuide('After the removal');
    await expectIntact(async () =>
      expect(await sh('cd /mnt/films; md5sum -c ~/sums | grep -c OK')).toBe('60\n'),
    );
    await untilRefused();
  });
});

// Retires a real server while a client keeps writing: its brick is replaced and healed, then the server leaves the pool.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import {
  carryOut,
  type MortarLab,
  planLimitMs,
  startMortarLab,
  startPlan,
  writerProgram,
} from '../mortar.ts';

const mebibyte = 1024 ** 2;

for (const distribution of triedDistributions()) {
  describeLab(`a server on ${distribution}`, () => {
    let mortar: MortarLab;
    beforeAll(async () => {
      mortar = await startMortarLab({
        name: `retire-${distribution}`,
        distribution,
        servers: 4,
        diskSizeBytes: 400 * mebibyte,
      });
    });
    afterAll(() => mortar?.stop());

    test('is retired while its volume is written to, and a self-heal daemon crashes', async () => {
      const [first, , third] = mortar.lab.servers;
      if (first === undefined || third === undefined) throw new Error('the lab has four servers');
      const { mountPoint } = await makeVolume(mortar.lab.servers, {
        name: 'vol1',
        shape: 'replica 3',
        slot: '/bricks/b1',
      });
      const [second, fourth] = [mortar.lab.server(2), mortar.lab.server(4)];
      await makeVolume(mortar.lab.servers, { name: 'vol2', shape: 'replica 3', slot: '/bricks/b2' });
      await makeVolume([first, second, fourth], { name: 'other', shape: 'replica 3', slot: '/bricks/b2' });
      const write = (bytes: number, bytesPerSecond: number) =>
        first.sh(`${writerProgram} write ${mountPoint} /var/tmp/list.jsonl ${bytes} ${bytesPerSecond}`);
      await write(20 * mebibyte, 1e9);
      await mortar.until('the volume to be known', async () => {
        const { items } = await mortar.get('/v1/bricks');
        return (
          items.length === 9 &&
          items.every((brick: { pendingHeals: number | null }) => brick.pendingHeals === 0)
        );
      });
      const during = write(12 * mebibyte, 2 * mebibyte);
      const crash =
        second.sh(`until grep -q ${fourth.name} /var/lib/glusterd/vols/vol?/info; do sleep 0.2; done
        until pkill -KILL -f 'process-name glustersh[d]'; do sleep 0.2; done`);
      const [plan] = await Promise.all([
        carryOut(mortar, `/v1/servers/${third.name}/plans`, { goal: 'retire' }),
        crash,
      ]);
      expect(plan).toMatchObject({ status: 'done', goal: 'retire', volume: null });
      expect(JSON.parse(await during)).toMatchObject({ error: null });

      expect(await first.sh('gluster pool list')).not.toContain(third.name);
      await mortar.until(
        'GlusterFS to stop on the retired server',
        async () => (await third.run(['pgrep', '-x', 'gluster(d|fs|fsd)'])).code === 1,
      );
      const { items } = await mortar.get(`/v1/journal?plan=${plan.id}&event=outcome`);
      expect(JSON.stringify(items)).toMatch(/started the daemons of [^"]*other/);
      expect(await first.sh('gluster volume status other shd')).toMatch(
        new RegExp(`on ${second.name} .* Y `),
      );
      await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} /var/tmp/list.jsonl`));
    });
  });
}

describeLab('a live server with a brick that cannot be spared', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    // The disks are small, because the test fills them and moves all data.
    mortar = await startMortarLab({ name: 'retire-whole-set', servers: 4, diskSizeBytes: 320 * mebibyte });
  });
  afterAll(() => mortar?.stop());

  /** add-brick and fix-layout can leave pending heals, for which GlusterFS and the plan would wait ten minutes. */
  const healEvery = (volume: string, seconds: number) =>
    mortar.lab.server(1).sh(`gluster volume set ${volume} cluster.heal-timeout ${seconds}`);

  test('is retired with its whole subvolume, although its disks are nearly full', {
    timeout: 4 * planLimitMs,
  }, async () => {
    const [first, , third] = mortar.lab.servers;
    if (first === undefined || third === undefined) throw new Error('the lab has four servers');
    const shape = 'disperse 2+1';
    const { mountPoint } = await makeVolume(mortar.lab.servers, { name: 'vol1', shape, slot: '/bricks/b1' });
    // The minimum for a dispersed volume.
    await healEvery('vol1', 60);
    const { sizeBytes, freeBytes } = await spaceOf(first, mountPoint);
    // The new disks will have less free than GlusterFS leaves on a brick by default.
    const bytes = Math.round(freeBytes - 0.085 * sizeBytes);
    const written = await first.sh(
      `${writerProgram} write ${mountPoint} /var/tmp/list.jsonl ${bytes} 1000000000`,
    );
    expect(JSON.parse(written)).toMatchObject({ error: null });
    // Each of some 400 files is guarded and synced.
    const plan = await carryOut(
      mortar,
      `/v1/servers/${third.name}/plans`,
      { goal: 'retire' },
      3 * planLimitMs,
    );
    expect(plan).toMatchObject({ status: 'done', goal: 'retire' });
    expect(plan.steps.map(({ step }: { step: { kind: string } }) => step.kind)).toContain('add-brick');
    expect(await first.sh('gluster pool list')).not.toContain(third.name);
    await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} /var/tmp/list.jsonl`));
  });

  test('is retired at the second attempt, onto the subvolume that the first has added', async () => {
    const [first, second] = [mortar.lab.server(1), mortar.lab.server(2)];
    await first.sh(`${unmount('/mnt/vol1')}
      gluster --mode=script volume stop vol1; gluster --mode=script volume delete vol1`);
    await Promise.all(mortar.lab.servers.map((server) => server.sh('rm -rf /bricks/b?/vol1*')));
    const { mountPoint } = await makeVolume([first, second], {
      name: 'vol2',
      shape: 'replica 2',
      slot: '/bricks/b1',
    });
    await healEvery('vol2', 5);
    await first.sh(`${writerProgram} write ${mountPoint} /var/tmp/second.jsonl ${10 * mebibyte} 1000000000`);
    await mortar.until(
      'the volume to be known',
      async () => (await mortar.get('/v1/bricks')).items.length === 2,
    );

    const path = `/v1/servers/${second.name}/plans`;
    const attempt = `/v1/plans/${await startPlan(mortar, path, { goal: 'retire' })}`;
    await mortar.until('the new subvolume', async () => (await mortar.get('/v1/bricks')).items.length === 4);
    await mortar.until(
      'the cancellation',
      async () => (await mortar.send('POST', `${attempt}/cancel`, {})).status === 200,
    );
    await mortar.until('the end of the plan', async () => (await mortar.get(attempt)).endedAt !== null);
    await carryOut(mortar, path, { goal: 'retire' });

    expect(await first.sh('gluster volume info vol2')).toContain('Number of Bricks: 1 x 2 = 2');
    expect(await first.sh('gluster pool list')).not.toContain(second.name);
    await expectVerified(first.sh(`${writerProgram} verify ${mountPoint} /var/tmp/second.jsonl`));
  });
});

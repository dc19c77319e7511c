// Mortar's main job, as briefly as it can be shown on real servers: a client writes more than its volume can hold, and loses nothing.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

describeLab('a volume with three copies', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'first-expansion', servers: 3, diskSizeBytes: 304 * mebibyte });
  });
  afterAll(() => mortar?.stop());

  test('is expanded automatically while a client fills it', async () => {
    const client = mortar.lab.server(1);
    const { mountPoint } = await makeVolume(mortar.lab.servers, {
      name: 'films',
      shape: 'replica 3',
      slot: '/bricks/b1',
    });
    await untilReported(mortar, 'films', 3);
    expect(await mortar.send('PUT', '/v1/volumes/films/policy', eagerPolicy(6))).toMatchObject({
      status: 200,
    });
    const before = await spaceOf(client, mountPoint);
    const write = async (mebibytes: number, bytesPerSecond: number) => {
      const command = `${writerProgram} write ${mountPoint} /opt/films.jsonl ${mebibytes * mebibyte} ${bytesPerSecond}`;
      expect(JSON.parse(await client.sh(command))).toMatchObject({ error: null });
    };

    await write(102, 1e9);
    await write(30, 3 * mebibyte);
    const plan = await mortar.until('the expansion to end', async () => {
      const { items } = await mortar.get('/v1/plans?volume=films');
      return items.find(({ status }: { status: string }) => status === 'done' || status === 'failed') ?? null;
    });
    expect(plan).toMatchObject({ goal: 'grow', status: 'done' });
    await write(128, 1e9);

    expect(before.sizeBytes).toBeLessThan(260 * mebibyte);
    const other = mortar.lab.server(2);
    await client.sh(`mkdir /mnt/fresh; ${mountCommand(other, 'films', '/mnt/fresh')}`);
    expect((await spaceOf(client, '/mnt/fresh')).sizeBytes).toBeGreaterThan(1.5 * before.sizeBytes);
    await expectVerified(client.sh(`${writerProgram} verify /mnt/fresh /opt/films.jsonl`));
  });
});

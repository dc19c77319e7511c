// Expands a volume onto blank disks: its servers only offer declared disks, and a client keeps writing. The volume must be complete after a
// power failure of one server.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { makeVolume, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

const policy = eagerPolicy(4);

describeLab('growth onto blank disks', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'blank-disks',
      servers: 2,
      disks: 2,
      diskSizeBytes: 640 * mebibyte,
      slots: ['/bricks/b1'],
      blankSlots: ['/bricks/b2'],
    });
  });
  afterAll(() => mortar?.stop());

  const slotOf = async (server: string) => {
    const { items } = await mortar.get(`/v1/slots?server=${server}`);
    return items.find(({ path }: { path: string }) => path === '/bricks/b2');
  };

  test('a blank disk is offered as a slot, with the space that it will have', async () => {
    const slot = await slotOf('gluster1');
    expect(slot).toMatchObject({
      problem: null,
      filesystemType: null,
      disk: { device: '/dev/vdc', state: 'blank' },
    });
    expect(slot.sizeBytes).toBe(576 * mebibyte);
  });

  test('the volume grows onto the disks while it is written to, and nothing is lost', async () => {
    const writer = mortar.lab.server(1);
    for (const server of mortar.lab.servers)
      await server.sh(`sed -i 's/^disk = {/& wsync = true,/' /etc/mortar/agent.toml
      systemctl restart mortar-privileged`);
    const { mountPoint } = await makeVolume(mortar.lab.servers, {
      name: 'vol1',
      shape: 'replica 2',
      slot: '/bricks/b1',
    });
    await mortar.until('the volume to be known', () => mortar.has('/v1/volumes/vol1'));
    expect(await mortar.send('PUT', '/v1/volumes/vol1/policy', policy)).toMatchObject({ status: 200 });
    const before = await spaceOf(writer, mountPoint);
    const write = async (bytes: number, bytesPerSecond: number) =>
      JSON.parse(
        await writer.sh(`${writerProgram} write ${mountPoint} /opt/writer.jsonl ${bytes} ${bytesPerSecond}`),
      );
    expect(await write(20 * mebibyte, 1e9)).toMatchObject({ error: null });
    // Just above the threshold, which the client then crosses.
    for (const server of mortar.lab.servers) await server.fillFilesystem('/bricks/b1', 300 * mebibyte);
    expect(await write(50 * mebibyte, 2 * mebibyte)).toMatchObject({ error: null });
    const plan = await mortar.until('the growth to end', async () => {
      const { items } = await mortar.get('/v1/plans?volume=vol1');
      return items.find(({ status }: { status: string }) => status === 'done' || status === 'failed') ?? null;
    });
    expect(plan).toMatchObject({ status: 'done' });
    const { steps } = await mortar.get(`/v1/plans/${plan.id}`);
    expect(steps.map(({ step }: { step: { kind: string } }) => step.kind).slice(0, 2)).toEqual([
      'format-disk',
      'format-disk',
    ]);
    for (const server of mortar.lab.servers)
      expect(await server.sh('findmnt --output OPTIONS /bricks/b2')).toContain('wsync');
    expect(await write(30 * mebibyte, 1e9)).toMatchObject({ error: null });
    expect(await writer.sh('find /bricks/b2/vol1-2/d* -type f -size +0')).not.toBe('');
    expect((await spaceOf(writer, mountPoint)).sizeBytes).toBeGreaterThan(1.5 * before.sizeBytes);
    await expectVerified(writer.sh(`${writerProgram} verify ${mountPoint} /opt/writer.jsonl`));
  });

  test('the disk is mounted again after a power cut, and its brick is up', async () => {
    const server = mortar.lab.server(2);
    await server.powerCut();
    await server.boot();
    expect(await server.sh('findmnt --noheadings --output FSTYPE /bricks/b2')).toBe('xfs\n');
    await mortar.until('every brick to be up', async () => {
      const { items } = await mortar.get('/v1/bricks?volume=vol1');
      return items.length === 4 && items.every(({ isUp }: { isUp: boolean }) => isUp);
    });
    expect(await slotOf(server.name)).toMatchObject({
      problem: null,
      disk: { state: 'mounted' },
      filesystemType: 'xfs',
    });
  });
});

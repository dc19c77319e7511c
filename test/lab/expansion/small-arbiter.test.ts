// Two storage servers, and a third with a single disk for all arbiters.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { eagerPolicy } from '../machinery/cluster/eager-policy.ts';
import { mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { type MortarLab, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

describeLab('a volume whose arbiter has one disk', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    const size = { servers: 3, disks: 3, diskSizeBytes: 304 * mebibyte };
    mortar = await startMortarLab({ name: 'small-arbiter', slots: ['/bricks/b1'], ...size });
    for (const server of mortar.lab.servers.slice(0, 2)) {
      for (const disk of [2, 3]) {
        await server.formatDisk(disk, `/bricks/b${disk}`);
        await server.sh(`printf '[[slots]]\\npath = "/bricks/b${disk}"\\n' >>/etc/mortar/agent.toml`);
      }
      await server.sh('systemctl restart mortar-privileged mortar-agent');
    }
    await mortar.until('all slots', async () => (await mortar.get('/v1/slots')).items.length === 7);
  });
  afterAll(() => mortar?.stop());

  test('is expanded twice while a client fills it', async () => {
    const client = mortar.lab.server(1);
    const bricks = mortar.lab.servers.map(({ host }) => `${host}:/bricks/b1/nas`).join(' ');
    await client.sh(`gluster --mode=script volume create nas replica 3 arbiter 1 ${bricks}
      gluster volume start nas; mkdir /mnt/nas /mnt/fresh; ${mountCommand(client, 'nas', '/mnt/nas')}`);
    await untilReported(mortar, 'nas', 3);
    const before = await spaceOf(client, '/mnt/nas');
    const write = async (mebibytes: number, bytesPerSecond: number) => {
      const command = `${writerProgram} write /mnt/nas /opt/nas.jsonl ${mebibytes * mebibyte} ${bytesPerSecond}`;
      expect(JSON.parse(await client.sh(command))).toMatchObject({ error: null });
    };
    const ended = async (): Promise<unknown[]> =>
      (await mortar.get('/v1/plans?volume=nas')).items.filter(
        ({ status }: { status: string }) => status === 'done' || status === 'failed',
      );

    for (const round of [1, 2]) {
      await write(100, 1e9);
      const set = await mortar.send('PUT', '/v1/volumes/nas/policy', eagerPolicy(3 + 3 * round));
      expect(set).toMatchObject({ status: 200 });
      for (let turn = 0; turn < 16 && (await ended()).length < round; turn += 1) await write(6, mebibyte);
      await mortar.until(`expansion ${round} to end`, async () => (await ended()).length === round);
    }
    expect(await ended()).toMatchObject(Array(2).fill({ goal: 'grow', status: 'done' }));
    await write(60, 1e9);

    expect((await client.sh('gluster volume info nas')).match(/\S+(?= \(arbiter\))/g)).toEqual(
      ['nas', 'nas-2', 'nas-3'].map((name) => `gluster3:/bricks/b1/${name}`),
    );
    // GlusterFS divides the disk of the arbiters by three, which clients must not see.
    await client.sh(mountCommand(mortar.lab.server(2), 'nas', '/mnt/fresh'));
    const { sizeBytes } = await spaceOf(client, '/mnt/fresh');
    expect(sizeBytes / before.sizeBytes).toBeCloseTo(3, 1);
    expect((await mortar.get('/v1/volumes/nas')).space.sizeBytes / sizeBytes).toBeCloseTo(1, 2);
    expect([...(await readHealth(mortar)).findings.keys()].join()).not.toContain('df-too-small');
    await expectVerified(client.sh(`${writerProgram} verify /mnt/fresh /opt/nas.jsonl`));
  }, 600_000);
});

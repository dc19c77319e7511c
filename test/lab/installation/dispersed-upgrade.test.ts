// A dispersed volume is written during an upgrade to GlusterFS 11. Mortar reports it, does not change it, and the guide repairs its file.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stopGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readHealth } from '../machinery/operator/follow-remedy.ts';
import { codeUnder, scriptsUnder } from '../machinery/operator/read-guide.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const plans = '/v1/volumes/images/plans';
const guide = 'gluster-upgrade.md';

describeLab('a dispersed volume on GlusterFS 10 and 11', () => {
  let mortar: MortarLab;
  const sh = (script: string, server = 1) => mortar.lab.server(server).sh(script);
  const untilConnected = (count: number) =>
    mortar.until(`the mount to reach ${count} bricks`, async () =>
      (await sh(`cat /mnt/images/.meta/graphs/active/*-disperse-0/private`)).includes(`childs_up = ${count}`),
    );

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'dispersed-upgrade', distribution: 'bookworm', servers: 3 });
    await sh(
      'gluster volume create images disperse 3 $(seq -f gluster%g:/bricks/b1/images 3); gluster volume start images',
    );
    await untilReported(mortar, 'images', 3);
    for (const script of scriptsUnder(guide, 'Remove the option'))
      await Promise.all(mortar.lab.servers.map((server) => server.sh(script)));
    await mortar.lab.server(3).upgrade('trixie');
  });
  afterAll(() => mortar?.stop());

  test('is reported and not expanded', async () => {
    await mortar.until('the finding', async () =>
      (await readHealth(mortar)).findings.has('brick-versions-differ images'),
    );
    await mortar.until('the refusal', async () =>
      JSON.stringify(await mortar.send('POST', plans, { goal: 'grow' })).includes('images is dispersed'),
    );
    const { body } = await mortar.send('POST', plans, { goal: 'grow', propose: true });
    expect(body.proposed ?? null).toBeNull();
  });

  test('a file whose fallocate has failed heals after the command of the guide', async () => {
    await sh('mkdir /mnt/images; mount -t glusterfs gluster1:images /mnt/images');
    await untilConnected(3);
    await sh(stopGlusterd, 2);
    await untilConnected(2);
    await expect(sh('cd /mnt/images; seq 9999 >disk; sync disk; fallocate -l 1M disk')).rejects.toThrow(
      'Input/output error',
    );
    await sh('systemctl start glusterd', 2);
    await untilConnected(3);
    await sh(codeUnder(guide, 'Dispersed volumes'));
    await mortar.until('the heal', async () => {
      const info = await sh('gluster volume heal images; gluster volume heal images info');
      return info.match(/entries: 0$/gm)?.length === 3;
    });
    await sh(stopGlusterd, 3);
    await untilConnected(2);
    await expectIntact(async () =>
      expect(await sh('dd if=/mnt/images/disk iflag=direct bs=1M')).toBe(await sh('seq 9999')),
    );
  });
});

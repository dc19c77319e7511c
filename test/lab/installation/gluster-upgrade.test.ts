// One of two servers is upgraded from GlusterFS 10 to 11 without preparation. Mortar refers to the guide, whose commands repair the pool.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { restartGlusterd, stopGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { scriptsUnder } from '../machinery/operator/read-guide.ts';
import { type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

const guide = 'gluster-upgrade.md';

describeLab('a pool with GlusterFS 10 and 11', () => {
  let mortar: MortarLab;
  const onOld = (script: string) => mortar.lab.server(1).sh(script);
  const onNew = (script: string) => mortar.lab.server(2).sh(script);
  const findings = async (code: string): Promise<{ remedy: string }[]> =>
    (await mortar.get(`/v1/findings?code=${code}`)).items;

  const untilReferred = (code: string) =>
    mortar.until(`${code} to refer to the guide`, async () =>
      (await findings(code)).some(({ remedy }) => remedy.includes(guide)),
    );

  async function untilRepaired(): Promise<void> {
    await mortar.until('the servers to agree', async () => {
      const found = await Promise.all(
        ['volume-diverged', 'peer-disconnected', 'glusterd-down', 'brick-down'].map(findings),
      );
      const status = await onOld('gluster volume status films detail');
      return found.flat().length === 0 && status.match(/^Online +: Y/gm)?.length === 2;
    });
    const checksum = 'cat /var/lib/glusterd/vols/films/cksum';
    expect(await onNew(checksum)).toBe(await onOld(checksum));
    await expectIntact(() => onOld('cd /mnt; md5sum -c ~/sums'));
    await onOld('cd /mnt; date >>log; sync log');
  }

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'gluster-upgrade', distribution: 'bookworm', servers: 2 });
    await onOld(`gluster volume create films replica 2 gluster1:/bricks/b1/films gluster2:/bricks/b1/films force
      gluster volume start films; mount -t glusterfs gluster1:films /mnt; cd /mnt; seq 9999 >file; md5sum file >~/sums`);
    await untilReported(mortar, 'films', 2);
    await mortar.lab.server(2).upgrade('trixie');
  });
  afterAll(() => mortar?.stop());

  test('a rejected server returns, and the brick of the other keeps running', async () => {
    await untilReferred('volume-diverged');
    await onNew(restartGlusterd);
    await untilReferred('peer-disconnected');
    const brick = await onOld('pgrep glusterfsd');
    for (const script of scriptsUnder(guide, 'Remove the option'))
      await Promise.all([onOld(script), onNew(script)]);
    await untilRepaired();
    expect(await onOld('pgrep glusterfsd')).toBe(brick);
  });

  test('a change that version 11 has missed is copied by hand', async () => {
    await onNew(stopGlusterd);
    await mortar.until('the peer to be gone', async () =>
      (await onOld('gluster peer status')).includes('Disconnected'),
    );
    await onOld('gluster volume set films user.missed yes');
    await onNew('systemctl start glusterd');
    await untilReferred('volume-diverged');
    const [pack = '', unpack = ''] = scriptsUnder(guide, 'Copy the configuration');
    const packed = await onOld(`${pack}gzip <~/films.tar | base64 -w 0`);
    await onNew(`echo ${packed} | base64 -d | gunzip >~/films.tar\n${unpack}`);
    await untilRepaired();
    expect(await onNew('gluster volume info films')).toContain('user.missed: yes');
  });
});

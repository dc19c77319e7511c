// GlusterFS resets the root of a volume to mode 000 at its first expansion, and leaves new bricks without the ACL and quota of the root.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy } from '../machinery/operator/follow-remedy.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';

/** Gives user 1000 all rights. The servers have no setfacl. */
const acl = '0x0200000001000700ffffffff02000700e803000004000500ffffffff10000700ffffffff20000000ffffffff';

for (const distribution of triedDistributions()) {
  describeLab(`the root of a volume on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const findingsAbout = async (volume: string): Promise<{ code: string; remedy: string }[]> =>
      (await mortar.get('/v1/findings')).items.filter(
        ({ code, subject }: { code: string; subject: string }) =>
          subject === volume && code.startsWith('root-'),
      );

    beforeAll(async () => {
      mortar = await startMortarLab({ name: `root-${distribution}`, distribution, servers: 1 });
    });
    afterAll(() => mortar?.stop());

    async function createVolume(name: string): Promise<void> {
      await sh(`gluster volume create ${name} gluster1:/bricks/b1/${name}-1; gluster volume start ${name}
        gluster volume quota ${name} enable; gluster volume quota ${name} limit-usage / 5GB
        mkdir /mnt/${name}; mount -t glusterfs -o acl localhost:/${name} /mnt/${name}; cd /mnt/${name}
        chown 12:34 .; chmod 2770 .; for kind in access default; do setfattr -n system.posix_acl_$kind -v ${acl} .; done`);
    }

    const attributesOf = (brick: string) =>
      sh(`cd ${brick}; stat -c '%u:%g %a' .; getfattr -d -e hex -m 'posix_acl|NTACL|^user|quota.limit' .`);

    test('keeps its attributes when Mortar adds a subvolume and removes the first one', async () => {
      await createVolume('films');
      await sh(`cd /mnt/films; mkdir d; setfattr -n security.NTACL -v 1 . d; setfattr -n 'user.a b=$c' -v 2 .
        gluster volume quota films limit-objects / 500`);
      const before = await attributesOf('/bricks/b1/films-1');
      await untilReported(mortar, 'films', 1);
      await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
      await expectIntact(async () => expect(await attributesOf('/bricks/b2/films-2')).toBe(before));
      await sh('cd /mnt/films; setpriv --reuid 1000 --regid 1000 --clear-groups touch $(seq 20)');

      await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'shrink', subvolume: 0 });
      await expectIntact(async () => expect(await attributesOf('/bricks/b2/films-2')).toBe(before));
      await expectIntact(async () =>
        expect(await sh('getfattr --only-values -n security.NTACL /bricks/b2/films-2/d')).toBe('1'),
      );
    });

    test('has findings after an expansion by hand, whose remedies restore it', async () => {
      await createVolume('music');
      const before = await attributesOf('/bricks/b1/music-1');
      // The reset of the first expansion also copies the quota.
      await sh(`gluster volume add-brick music gluster1:/bricks/b2/music-2
        until getfattr -n trusted.glusterfs.dht /bricks/b2/music-2; do ls /mnt/music; sleep 0.5; done
        gluster volume add-brick music gluster1:/bricks/b2/music-3`);
      const findings = await mortar.until('three findings', async () => {
        const found = await findingsAbout('music');
        return found.length === 3 ? found : null;
      });
      const shrink = await mortar.send('POST', '/v1/volumes/music/plans', { goal: 'shrink', subvolume: 0 });
      expect(JSON.stringify(shrink.body)).toContain('the ACL of the root directory of music is missing');

      for (const { code, remedy } of findings) {
        if (code === 'root-locked') await sh('chown 12:34 /mnt/music; chmod 2770 /mnt/music');
        else await followRemedy(mortar, 'music', remedy.split(/ (?=Run: |On gluster1: )/));
      }
      await expectIntact(async () => expect(await attributesOf('/bricks/b2/music-3')).toBe(before));
      await mortar.until('their end', async () => (await findingsAbout('music')).length === 0);
    });
  });
}

describeLab('a volume whose first brick has missed changes', () => {
  let mortar: MortarLab;
  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'outdated-brick', servers: 3 });
  });
  afterAll(() => mortar?.stop());

  test('has its new directories protected when it is expanded, and keeps the attributes of its root', async () => {
    const [outdated, current] = [mortar.lab.server(1), mortar.lab.server(2)];
    await current.sh(`gluster volume create films replica 3 $(seq -f gluster%g:/bricks/b1/films 3); gluster volume start films
      gluster volume heal films disable; mount -t glusterfs gluster2:films /mnt; mkdir /mnt/old; setfattr -n user.state -v old /mnt`);
    await outdated.sh('kill -9 $(cat /run/gluster/vols/films/gluster1-*.pid)');
    await current.sh(
      'mkdir /mnt/old/new; setfattr -n user.state -v new /mnt; umount /mnt; gluster volume start films force',
    );
    await mortar.until('the pending heals', async () => {
      const { items } = await mortar.get('/v1/bricks');
      return items.filter(({ pendingHeals }: { pendingHeals: number }) => pendingHeals > 0).length === 2;
    });
    // A fix-layout would add the mark too.
    await mortar.send('PUT', '/v1/volumes/films/policy', { ...defaultPolicy, rebalance: 'none' });
    await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect.soft(await current.sh('getfattr -m mds /bricks/b2/films*/old/new')).toContain('dht.mds');
    await expectIntact(async () =>
      expect(await current.sh('getfattr --only-values -n user.state /bricks/b?/films*')).toBe('newnew'),
    );
  });
});

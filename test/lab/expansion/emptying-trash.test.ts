// A large trash takes minutes to empty. An expansion interrupts that, and the emptying continues afterwards.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { typeMortar } from '../machinery/operator/terminal.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../mortar.ts';
import { expectDone, startRepair } from '../remedies/run-repair.ts';

const files = 30_000;
/** As GlusterFS leaves deleted files, with a gfid, its link and that of the parent. A client would need minutes for that. */
const fillTrash = String.raw`mkdir -p ../.glusterfs/ab/cd; perl -e 'for (1 .. ${files}) {
    my ($name, $gfid) = ($_ . "_2027-01-05-112820", sprintf("abcd0000-0000-4000-8000-%012d", $_));
    open(my $file, ">", $name) && link($name, "../.glusterfs/ab/cd/$gfid") or die $!;
    print "# file: $name\ntrusted.gfid=0x", $gfid =~ s/-//gr, "\ntrusted.pgfid.00000000-0000-0000-0000-000000000005=0x00000001\n\n";
  }' | setfattr --restore=-`;

describeLab('a trash that is being emptied', () => {
  let mortar: MortarLab;

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'trash', servers: 1 });
  });
  afterAll(() => mortar?.stop());

  test('delays no expansion', async () => {
    const server = mortar.lab.server(1);
    await makeVolume([server], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await server.sh(`gluster --mode=script volume set films features.trash on; seq 9999 >/mnt/films/kept
      until cd /bricks/b1/films*/.trashcan; do sleep 0.2; done; ${fillTrash}`);
    const left = async () => Number(await server.sh('ls -U /bricks/b1/films*/.trashcan | wc -l'));
    await untilReported(mortar, 'films', 1);
    await typeMortar(mortar, 'volume usage films --refresh');
    const { id } = await startRepair(mortar, ['trash-kept', 'films']);
    await mortar.until('the first deletions', async () => (await left()) < files);

    await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect(await left()).toBeGreaterThan(0);

    await expectDone(mortar, id);
    expect(await server.sh('find /bricks/b?/films*/.trashcan -mindepth 1 -ls')).toBe('');
    await server.sh(`mkdir /mnt/new; ${mountCommand(server, 'films', '/mnt/new')}`);
    await expectIntact(() => server.sh('seq 9999 | cmp - /mnt/new/kept'));
  }, 400_000);
});

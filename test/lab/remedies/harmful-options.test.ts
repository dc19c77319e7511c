// Harmful options give a client wrong data, and after their repair it reads the right data.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';

/** One mount reads, the other changes, and the first reads again when the default caches have expired. Prints what is wrong. */
const trial = (volume: string) => `a=$(mktemp -d); b=$(mktemp -d); d=$(date +%s%N)
  for m in $a $b; do mount -t glusterfs gluster1:${volume} $m; done
  mkdir $a/$d; head -c 70000 /dev/zero >$a/$d/file; touch $a/$d/mode
  sleep 2.2; cat $b/$d/file $b/$d/mode $b/$d/new >/dev/null 2>&1 || true
  echo changed | dd of=$a/$d/file bs=1 seek=68000 conv=notrunc status=none; chmod 777 $a/$d/mode $a/$d; touch $a/$d/new
  sleep 2.2
  [ $(stat -c %a $b/$d/mode) = 777 ] && [ $(stat -c %a $b/$d) = 777 ] || echo mode
  grep -q changed $b/$d/file || echo content
  [ -e $b/$d/new ] || echo name
  umount $a $b`;

const cases = [
  ['copies', 'group db-workload', 'content'],
  ['copies', 'performance.global-cache-invalidation off', 'content'],
  ['copies', 'performance.md-cache-pass-through on', 'content'],
  ['copies', 'performance.io-cache on', 'content'],
  ['copies', 'performance.md-cache-timeout 600', 'mode'],
  ['copies', 'performance.nl-cache on', 'name'],
  ['copies', 'storage.create-mask 0755 storage.create-directory-mask 0755', 'mode'],
  ['parts', 'group metadata-cache', 'content'],
] as const;

for (const distribution of triedDistributions()) {
  describeLab(`harmful options on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (script: string) => mortar.lab.server(1).sh(script);
    const gluster = (line: string) => sh(`gluster --mode=script volume ${line}`);
    beforeAll(async () => {
      mortar = await startMortarLab({ name: `harmful-${distribution}`, distribution, servers: 1 });
      for (const [name, type] of Object.entries({ copies: 'replica 3', parts: 'disperse 3', images: '' })) {
        await gluster(
          `create ${name} ${type} ${[1, 2, 3].map((n) => `gluster1:/bricks/b1/${name}-${n}`).join(' ')} force`,
        );
        await gluster(`start ${name}`);
      }
    });
    afterAll(() => mortar?.stop());

    test.each(cases)('%s with %s', async (volume, words, wrong) => {
      await gluster(`reset ${volume}`);
      await gluster(`set ${volume} ${words}`);
      expect(await sh(trial(volume))).toContain(wrong);
      await runRepair(mortar, ['options-harmful', volume]);
      await expectIntact(async () => expect(await sh(trial(volume))).toBe(''));
    });

    test('the groups for caches are harmless on replicas', async () => {
      await gluster('reset copies');
      for (const group of ['metadata-cache', 'nl-cache', 'samba']) await gluster(`set copies group ${group}`);
      expect(await sh(trial('copies'))).toBe('');
      expect((await mortar.get('/v1/findings?code=options-harmful')).items).toEqual([]);
    });

    test('large files are whole again after sharding was turned off', async () => {
      const read =
        'm=$(mktemp -d); mount -t glusterfs gluster1:images $m; seq 2000000 | cmp - $m/large 2>&1 || true; umount $m';
      await gluster('set images features.shard on features.shard-block-size 4MB');
      await sh('mount -t glusterfs gluster1:images /mnt; seq 2000000 >/mnt/large; umount /mnt');
      await gluster('reset images');
      expect(await sh(read)).toContain('EOF');
      await runRepair(mortar, ['sharding-off', 'images']);
      await expectIntact(async () => expect(await sh(read)).toBe(''));
    });
  });
}

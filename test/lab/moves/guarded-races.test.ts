// Moves single files on each type of volume: special ones, which must stay the same, and others while a client changes them.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import type { MortarLab } from '../mortar.ts';
import {
  brickOf,
  capability,
  createGuarded,
  defaultAcl,
  doubtfulIn,
  type GuardedVolume,
  guardedPrelude,
  guardedVolumes,
  listOpenMoves,
  ownAcl,
  resultIn,
  startGuardedLab,
} from './guarded-volumes.ts';
import type { Race } from './races-inside.ts';

/** On both versions, that makes 1,000. */
const racesPerVolume = wantsAllCases() ? 125 : 15;
/** Of 1,000. */
const mostDamaged = 15;

const specialFiles = `mkdir -m 755 same; for kind in inherited own able sparse linked open; do
    file=$(named same $kind 0); head -c 2M /dev/urandom >$file; chown 7:1234 $file; chmod 640 $file; eval $kind=$file
  done
  chown 7:8 $inherited; setfattr -n system.posix_acl_access -v ${ownAcl} $own; setfattr -n user.colour -v red $own
  chmod 6755 $able; setfattr -n security.capability -v ${capability} $able
  dd if=/dev/urandom of=$sparse bs=1M seek=16 count=1 conv=notrunc status=none; truncate -s 24M $sparse; touch -d 2001-02-03 $sparse
  setfattr -n system.posix_acl_default -v ${defaultAcl} same
  for file in $inherited $own $able $sparse $linked $open; do misplace $file; done; ln same/linked* second`;

const describeFiles = `for file in same/*; do
    stat -c '%n %s %a %u:%g %i %h %y %z' $file; sha256sum <$file; getfattr -d -e hex -m '^(user|system|security)' $file
  done; stat -c '%n %a %y' same`;

/** Says when GlusterFS is called, and for which file. */
const wrapper = `#!/bin/sh
[ "$2" = trusted.distribute.migrate-data ] || exec /usr/bin/setfattr "$@"
readlink "$5" >>/run/migrations; /usr/bin/setfattr "$@"; code=$?; echo end >>/run/migrations; exit $code
`;

for (const distribution of triedDistributions())
  describeLab(`guarded moves on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (volume: GuardedVolume, script: string): Promise<string> =>
      mortar.lab.server(1).sh(`${guardedPrelude(volume)}\n${script}`, { timeoutMs: 1_200_000 });
    const openMoves = async (): Promise<string> =>
      (await Promise.all(mortar.lab.servers.map((server) => server.sh(listOpenMoves)))).join('');

    beforeAll(async () => {
      mortar = await startGuardedLab('races', distribution);
      await createGuarded(mortar, guardedVolumes);
      await mortar.lab.server(1).writeFile('/usr/local/bin/setfattr', wrapper);
      await mortar.lab.server(1).sh('chmod 755 /usr/local/bin/setfattr; touch /run/migrations');
    });
    afterAll(() => mortar?.stop());

    test.for(guardedVolumes)('keep a file of $name the same, and its quota', async (volume) => {
      const { name } = volume;
      await sh(
        volume,
        `gluster volume quota ${name} enable; gluster volume quota ${name} limit-usage / 10GB`,
      );
      const files = (await sh(volume, `remount; ${specialFiles}`)).trim().split('\n');
      const usage = `sleep 3; gluster --xml volume quota ${name} list / | grep used_space`;
      const [usedBefore, before] = [await sh(volume, usage), await sh(volume, `remount; ${describeFiles}`)];
      const stranger = `while :; do for file in same/inherited* same/own*; do head -c 1 $file >>/run/read-${name} 2>&-; done; done`;
      const answer = await sh(
        volume,
        `remount; install -m 666 /dev/null /run/read-${name}; exec 3<$(echo same/open*); head -c 200000 <&3 >/dev/null
        systemd-run --quiet --unit stranger-${name} --same-dir setpriv --reuid 1234 --regid 1234 --clear-groups sh -c '${stranger.replaceAll('$', '$$$$')}'
        for file in ${files.join(' ')}; do move $file; done; systemctl stop stranger-${name}`,
      );
      const results = answer.trim().split('\n').map(resultIn);
      expect(results.map(({ files, stays }) => Object.keys(stays)[0] ?? files)).toEqual([
        1,
        1,
        1,
        1,
        'linked',
        'open',
      ]);
      await expectIntact(async () =>
        expect(await sh(volume, `cat /run/read-${name}; remount; ${describeFiles}`)).toBe(before),
      );
      const sparse = await mortar.lab.server(2).sh(`du -k ${brickOf(volume, 'to')}/same/sparse*`);
      expect(Number.parseInt(sparse, 10)).toBeLessThan(6_000);
      const bytesIn = (text: string): number => Number(/\d+/.exec(text)?.[0]);
      expect(Math.abs(bytesIn(await sh(volume, usage)) - bytesIn(usedBefore))).toBeLessThan(1024 ** 2);
      expect(await sh(volume, 'ls /var/lib/mortar/privileged/doubtful-files 2>&- || true')).toBe('');
      expect(await openMoves()).toBe('');
      await sh(volume, `gluster --mode=script volume quota ${name} disable`);
    });

    test.for(guardedVolumes)(
      'name each file of $name that a race has damaged',
      { timeout: 1_200_000 },
      async (volume) => {
        const { name } = volume;
        const races: Race[] = JSON.parse(
          await sh(
            volume,
            `remount; mkdir /mnt/${name}-judge; glusterfs -s localhost --volfile-id=${name} --attribute-timeout=0 --entry-timeout=0 /mnt/${name}-judge
          request | /usr/lib/mortar/bin/node /usr/lib/mortar/test/races.ts ${name} ${brickOf(volume, 'from')} ${racesPerVolume}`,
          ),
        );
        const [damaged, named] = [
          races.filter(({ damage }) => damage !== null),
          races.filter(({ isNamed }) => isNamed),
        ];
        const moved = races.filter(({ hasMoved }) => hasMoved);
        const counts = `${races.length} races, ${moved.length} moved, ${named.length} named (${named.filter(({ hasMoved }) => hasMoved).length} moved)`;
        process.stdout.write(`${distribution} ${name}: ${counts}, damaged: ${JSON.stringify(damaged)}\n`);
        await expectIntact(() => expect(damaged.filter(({ isNamed }) => !isNamed)).toEqual([]));
        // The share of a single volume may be twice that of all.
        expect(damaged.length).toBeLessThanOrEqual(Math.max(2, (2 * mostDamaged * races.length) / 1_000));
        expect(moved.length).toBeLessThan(races.length);
        expect(await openMoves()).toBe('');
        const last = named.at(-1)?.path ?? '';
        await expect
          .poll(() => doubtfulIn(mortar, volume), { timeout: 90_000, interval: 2_000 })
          .toContain(last);
      },
    );
  });

// Removes the first subvolume from each type of volume. Clients must find the same tree afterwards, and files in use must be waited for.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import { type MortarLab, startPlan } from '../mortar.ts';
import {
  brickOf,
  capability,
  createGuarded,
  defaultAcl,
  type GuardedVolume,
  guardedPrelude,
  guardedVolumes,
  listOpenMoves,
  ownAcl,
  startGuardedLab,
} from './guarded-volumes.ts';

/** The names of one file belong on several subvolumes that stay. */
const wide: GuardedVolume = { name: 'wide', shape: '', from: [1], to: [2, 3] };
const volumes = [...guardedVolumes, wide];

const tree = `for n in 1 2 3 4; do
    mkdir -m 2750 d$n; chown $n:9 d$n; file=$(named d$n plain 0); echo $n >$file; chown 7:8 $file; chmod 640 $file
    ln $file "d$n/link a"; ln $file d1/link-b$n; ln $file top$n
    setfattr -n user.colour -v red$n d$n; setfattr -n security.NTACL -v nt$n d$n
  done
  mkdir -m 755 same; cd same; for kind in own able sparse sticky empty symbolic pipe; do eval $kind=$(named . $kind 0); done
  for file in $own $able $sparse $sticky; do head -c 1M /dev/urandom >$file; chown 7:1234 $file; done
  setfattr -n system.posix_acl_access -v ${ownAcl} $own; setfattr -n user.colour -v red $own; chmod 1640 $sticky
  chmod 6755 $able; setfattr -n security.capability -v ${capability} $able; ln $able able.2; truncate -s 9M $sparse; touch $empty
  ln -s 'to nowhere' $symbolic; chown -h 7:8 $symbolic; touch -h -d '2001-02-03 04:05:06.123456789' $symbolic; ln -P $symbolic symbolic.2
  mkfifo -m 640 $pipe; chown 7:8 $pipe
  for n in 1 2 3 4 5; do echo $n >$(printf %0250d $n); echo $n >$(printf 'odd\\377\\n%s' $n); done
  cd ..; for directory in same d2; do setfattr -n system.posix_acl_default -v ${defaultAcl} $directory; done
  ln d3/plain* $(named d3 deleted 1); mkdir work; sync`;

/** As after an expansion without Mortar. */
const dropAttributes = (brick: string): string => `for directory in ${brick}/d?; do
    getfattr -n trusted.glusterfs.dht.mds $directory >/dev/null 2>&1 || setfattr -x user.colour $directory
    setfattr -x security.NTACL $directory
  done`;

const describeTree = `list() { find . -mindepth 1 \\( -name work -o -name .trashcan \\) -prune -o "$@" -print0 | sort -z; }
  list -type d | xargs -0 stat -c '%N %a %u:%g %i %y'
  list ! -type d | xargs -0 stat -c '%N %F %s %a %u:%g %i %h %y'
  list -type f | xargs -0 sha256sum | cat -v
  list | xargs -0 getfattr -h -d -e hex -m '^(user|system.posix|security.(capability|NTACL))' | cat -v`;

for (const distribution of triedDistributions())
  describeLab(`guarded shrinks on ${distribution}`, () => {
    let mortar: MortarLab;
    const before = new Map<string, string>();
    const sh = (volume: GuardedVolume, script: string): Promise<string> =>
      mortar.lab.server(1).sh(`${guardedPrelude(volume)}\n${script}`, { timeoutMs: 300_000 });

    beforeAll(async () => {
      mortar = await startGuardedLab('shrinks', distribution);
      await createGuarded(mortar, volumes, 0);
      for (const volume of volumes) {
        await sh(volume, `remount; ${tree}`);
        // That leaves the link file of this name.
        for (const n of volume.from)
          await mortar.lab.server(n).sh(`rm ${brickOf(volume, 'from')}/d3/deleted*`);
        before.set(volume.name, await sh(volume, `sleep 1; remount; ${describeTree}`));
        if (!volume.shape.startsWith('disperse'))
          for (const n of volume.to) await mortar.lab.server(n).sh(dropAttributes(brickOf(volume, 'to')));
      }
      await sh(wide, 'gluster volume set wide performance.readdir-ahead on performance.parallel-readdir on');
    }, 900_000);
    afterAll(() => mortar?.stop());

    async function untilPlan(id: string, isIt: (plan: string) => boolean): Promise<string> {
      const plan = await mortar.until(
        `${id} to go on`,
        async () => {
          const text = JSON.stringify(await mortar.get(`/v1/plans/${id}`));
          return (isIt(text) || JSON.parse(text).status === 'failed') && text;
        },
        600_000,
      );
      expect(JSON.parse(plan), plan).not.toMatchObject({ status: 'failed' });
      return plan;
    }

    test.concurrent.for(volumes)(
      'leave the tree of $name identical',
      { timeout: 900_000 },
      async (volume) => {
        const { name } = volume;
        const moveBusy = volume === wide;
        const log = await sh(
          volume,
          `remount; log=$(named work log 0); printf %s $log
        systemd-run --quiet --unit logger-${name} --same-dir sh -c "exec 3>>$log; n=0; while [ ! -e /run/quiet-${name} ]; do n=\\$\\$((n + 1)); echo \\$\\$n >&3; sync $log; sleep 1; done; echo \\$\\$n >/run/lines-${name}"`,
        );
        const id = await startPlan(mortar, `/v1/volumes/${name}/plans`, {
          goal: 'shrink',
          subvolume: 0,
          ...(moveBusy && { moveBusy }),
        });
        const isDone = (plan: string): boolean => JSON.parse(plan).status === 'done';
        if (moveBusy) expect(await untilPlan(id, isDone)).toContain('busy-files-moved');
        else {
          await untilPlan(id, (plan) => /waiting for 1 file [^"]*such as \/work\/log/.test(plan));
          // Clients know that the subvolume leaves.
          await sh(
            volume,
            `cd /mnt/${name}/work; for n in $(seq 12); do mkdir new$n; echo $n >new$n/$n; done`,
          );
          expect(await sh(volume, `find ${brickOf(volume, 'from')}/work/new* -type f`)).toBe('');
        }
        await sh(volume, `touch /run/quiet-${name}; until [ -s /run/lines-${name} ]; do sleep 0.2; done`);
        await untilPlan(id, isDone);

        expect((await mortar.get(`/v1/volumes/${name}`)).shape.bricks).toBe(volume.to.length);
        await expectIntact(async () => {
          expect(await sh(volume, `remount; ${describeTree}`)).toBe(before.get(name));
          const named = await sh(
            volume,
            `grep -rhs ${log} /var/lib/mortar/privileged/doubtful-files || true`,
          );
          if (!(moveBusy && named))
            await sh(volume, `seq $(cat /run/lines-${name}) | cmp - /mnt/${name}/${log}`);
        });
        for (const server of mortar.lab.servers) {
          expect(await server.sh(listOpenMoves)).not.toContain(`/${name}-`);
          expect(
            await server.sh(
              `grep -rl -e decommissioned-bricks -e mortar-leaving=g /var/lib/glusterd/vols/${name}/info /var/lib/glusterd/vols/${name}/*fuse.vol || true`,
            ),
          ).toBe('');
        }
        expect(
          await sh(volume, 'grep -rhsv work/log /var/lib/mortar/privileged/doubtful-files || true'),
        ).toBe('');
      },
    );
  });

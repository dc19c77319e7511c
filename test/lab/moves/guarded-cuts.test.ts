// Interrupts one move on each type of volume, by a kill or a power cut. No operator acts. Each file must then be there once, and unchanged.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { syncDisks } from '../machinery/faults/power-cut.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { triedDistributions } from '../machinery/tried-distributions.ts';
import type { MortarLab } from '../mortar.ts';
import {
  brickOf,
  createGuarded,
  doubtfulIn,
  type GuardedVolume,
  guardedPrelude,
  guardedVolumes,
  listOpenMoves,
  startGuardedLab,
} from './guarded-volumes.ts';

const onExt4: GuardedVolume = { name: 'old', shape: '', from: [1], to: [2], slot: '/bricks/ext4' };
const volumes = [...guardedVolumes, onExt4];

/** Halts the mover in the phase of /run/phase: before the call of GlusterFS, during its copying, or right after it. `untimed` stands for the moment before GlusterFS sets the times. */
const wrapper = `#!/bin/sh
[ "$2" = trusted.distribute.migrate-data ] || exec /usr/bin/setfattr "$@"
name=$(readlink "$5" | sed 's|.*/||; s|_.*||'); source=$(echo /bricks/*/$name-from)/$(readlink "$5" | sed 's|.*/mount/||')
kill -STOP $PPID
case $(cat /run/phase) in
  during) /usr/bin/setfattr "$@" & until [ -k "$source" ]; do :; done
    for mount in $(pgrep -f 'glusterfs .*client-pid=-3'); do
      grep -qs "^volume $name-dht" /proc/$mount/root/run/mortar-mount/part.vol && kill -STOP $mount
    done ;;
  after) /usr/bin/setfattr "$@" ;;
  untimed) /usr/bin/setfattr "$@"; touch -m -d 2020-01-01 "$5" ;;
esac
touch /run/halted-$name; exec sleep 600
`;

/** Ends with its server, at its first error or at a sign. It notes each line that was confirmed. */
const appender = `at=/mnt/$1-$2; mkdir $at; glusterfs -s localhost --volfile-id=$1 $at
for n in $(seq 999); do
  [ ! -e /var/tmp/quiet-$2 ] && echo $n | dd of=$at/$2-log$(hostname | tr -dc 0-9) oflag=append conv=notrunc,fsync status=none || break
  echo $n >>/var/tmp/$2-$1; sleep 1
done
umount -l $at`;

interface Round {
  readonly phase: 'before' | 'during' | 'after' | 'untimed';
  /** None stands for a kill of the mover. */
  readonly cut: readonly number[];
  /** The side whose disks the kernel happens to write just before. */
  readonly synced?: 'from' | 'to';
  /** The servers that append to other files. Their syncs also make more of the move durable. */
  readonly appenders?: readonly number[];
  /** The file has three names, and its subvolume leaves. */
  readonly isLinked?: true;
  /** What a client does with `$file` before the move is settled. */
  readonly client?: 'reads' | 'replaces' | 'changes both';
}

const all = [1, 2, 3];
const usualRounds: readonly Round[] = [
  { phase: 'untimed', cut: [] },
  { phase: 'during', cut: [] },
  { phase: 'during', cut: [2], isLinked: true },
  { phase: 'after', cut: all, synced: 'from', client: 'reads', isLinked: true },
  { phase: 'after', cut: all, synced: 'to' },
  { phase: 'after', cut: [2], synced: 'from' },
  { phase: 'after', cut: all, synced: 'to', client: 'changes both' },
];
const furtherRounds: readonly Round[] = [
  { phase: 'during', cut: [2] },
  { phase: 'after', cut: all, synced: 'from', client: 'reads' },
  { phase: 'after', cut: all, synced: 'to', isLinked: true },
  { phase: 'after', cut: [] },
  { phase: 'before', cut: all },
  { phase: 'during', cut: all, synced: 'from' },
  { phase: 'during', cut: [1] },
  { phase: 'after', cut: [1], synced: 'to' },
  { phase: 'after', cut: all },
  { phase: 'after', cut: all, synced: 'from', client: 'replaces' },
];
const busyRounds = (['before', 'during', 'after'] as const).flatMap((phase) =>
  [[1], [2], all].map((cut): Round => ({ phase, cut, appenders: [1, 2] })),
);
const rounds = [...usualRounds, ...(wantsAllCases() ? [...furtherRounds, ...busyRounds] : [])];

const actions = {
  reads: 'ls -l $file $file.a $file.b || true',
  replaces: 'ls $file || true; echo new >$file.new; mv $file.new $file; sync $file',
  'changes both': 'echo more >>$file; sync $file',
};

const describeFile = (path: string): string =>
  `stat -c '%s %a %u:%g %i %h %y' ${path}; sha256sum <${path}; getfattr -d -e hex -m '^(user|system|security)' ${path} | tail -n +2`;

for (const distribution of triedDistributions())
  describeLab(`interrupted moves on ${distribution}`, () => {
    let mortar: MortarLab;
    const sh = (volume: GuardedVolume, script: string): Promise<string> =>
      mortar.lab.server(1).sh(`${guardedPrelude(volume)}\n${script}`, { timeoutMs: 300_000 });
    const inAll = (script: (volume: GuardedVolume) => string): Promise<string[]> =>
      Promise.all(volumes.map((volume) => sh(volume, script(volume))));
    const on = async (servers: readonly number[], script: string): Promise<string> =>
      (await Promise.all(servers.map((n) => mortar.lab.server(n).sh(script)))).join('');

    beforeAll(async () => {
      mortar = await startGuardedLab('cuts', distribution);
      await on(
        [1, 2],
        `mkfs.ext4 -q -F -I 512 /dev/vdd; cd /etc/systemd/system
        sed "s|^What=.*|What=UUID=$(blkid -p -s UUID -o value /dev/vdd)|; s|/b1|/ext4|; s|^Type=.*|Type=ext4\\nOptions=commit=30|" bricks-b1.mount >bricks-ext4.mount
        until systemctl enable --now bricks-ext4.mount; do sleep 0.3; done`,
      );
      await on([1], 'fallocate -l 400M /bricks/ext4/filler');
      await createGuarded(mortar, volumes);
      await mortar.lab.server(1).writeFile('/usr/local/bin/setfattr', wrapper);
      for (const n of all) await mortar.lab.server(n).writeFile('/var/tmp/appender', appender);
      await on([1], 'chmod 755 /usr/local/bin/setfattr');
    });
    afterAll(() => mortar?.stop());

    async function findings(): Promise<string> {
      const health: { findings: { code: string; sentence: string }[] } = await mortar.get('/v1/health');
      return health.findings.map(({ code, sentence }) => `${code}: ${sentence}`).join('\n');
    }

    async function untilAllUp(): Promise<void> {
      const online = `gluster volume status all | grep -c '^Brick.* Y ' || true`;
      const bricks = volumes.flatMap(({ from, to }) => [...from, ...to]).length;
      await mortar
        .until('all bricks', async () => Number(await on([1], online)) === bricks, 300_000)
        .catch(async () => expect.fail(`bricks stay down:\n${await findings()}`));
    }

    /** A mount shows only one replica. The scrub after a crash compares all. */
    async function expectProved(): Promise<void> {
      const open = async () =>
        (await findings()).match(/^(brick-crashed.* changes of (three|judged|parts)|copies-differ).*/gm);
      await expect
        .poll(open, { timeout: 240_000, interval: 1_000 })
        .toBeNull()
        .catch(async () =>
          expect.fail(
            `${await findings()}\n${await on([1], 'cat /bricks/*/*/.glusterfs/mortar-scrub/differences.txt || true')}`,
          ),
        );
    }

    async function expectAppends(directory: string, appenders: readonly number[]): Promise<void> {
      await on(
        appenders,
        `touch /var/tmp/quiet-${directory}; while pgrep -f '^[a-z/]*sh /var/tmp/appender'; do sleep 0.3; done`,
      );
      for (const volume of volumes)
        for (const n of appenders) {
          const lines = await on([n], `cat /var/tmp/${directory}-${volume.name}`);
          const read = `remount; head -n ${lines.split('\n').length - 1} ${directory}-log${n}`;
          await expectIntact(async () => expect(await sh(volume, read), volume.name).toBe(lines));
        }
    }

    async function interrupt({ cut, synced, client }: Round): Promise<void> {
      const { lab } = mortar;
      if (synced !== undefined) {
        await on(all, `sync -f /bricks/${synced === 'from' ? 'b1' : 'b2'}`);
        await on(onExt4[synced], 'sync -f /bricks/ext4');
      }
      if (client !== undefined)
        await on(
          all,
          'touch /etc/mortar/hold; mkdir -p /etc/systemd/system/mortar-privileged.service.d; printf "[Unit]\\nConditionPathExists=!/etc/mortar/hold\\n" >/etc/systemd/system/mortar-privileged.service.d/hold.conf',
        );
      await on(
        cut.filter((n) => n < 3),
        'xfs_io -x -c shutdown /bricks/ext4',
      );
      await Promise.all(cut.map((n) => lab.server(n).powerCut()));
      await Promise.all(cut.map((n) => lab.server(n).boot()));
      await lab.startGluster();
      if (!cut.includes(1))
        await on(
          [1],
          `systemctl kill --signal=KILL 'mover-*'; pkill -KILL -f '^/usr/sbin/glusterfs .*client-pid=-3|^glusterfs .*client-pid=-3' || true`,
        );
    }

    test.for(rounds)(
      '$phase, cut of $cut, $synced synced, client $client, linked $isLinked, appenders $appenders',
      { timeout: 900_000 },
      async (round) => {
        const { appenders = [] } = round;
        const directory = `round${rounds.indexOf(round)}`;
        // New directories get no layout on a disk that is nearly full.
        await inAll(() => `remount; rm -rf round${rounds.indexOf(round) - 6}`);
        const paths = (
          await inAll(
            ({
              name,
            }) => `remount; mkdir ${directory}; file=$(named ${directory} ${name}_ 0); head -c 12M /dev/urandom >$file
          chown 7:8 $file; chmod 750 $file; setfattr -n user.colour -v red $file; sync $file
          setfattr -n security.capability -v 0x0100000200200000000000000000000000000000 $file; file=$(misplace $file); echo $file
          ${round.isLinked ? 'ln $file $file.a; ln $file $file.b' : ''}`,
          )
        ).map((path) => path.trim());
        const pathOf = (volume: GuardedVolume): string => paths[volumes.indexOf(volume)] ?? '';
        const namesOf = (volume: GuardedVolume): string[] =>
          ['', ...(round.isLinked ? ['.a', '.b'] : [])].map((ending) => pathOf(volume) + ending);
        const before = await inAll(
          (volume) =>
            `sleep 3; remount; ${describeFile(pathOf(volume))}; cd /; umount -l /mnt/${volume.name}`,
        );
        await on(
          all,
          `${syncDisks}; ! mountpoint -q /bricks/ext4 || sync -f /bricks/ext4; rm -f /run/halted-*; echo ${round.phase} >/run/phase`,
        );
        for (const { name } of volumes)
          await on(
            appenders,
            `systemd-run --quiet --collect sh /var/tmp/appender ${name} ${directory}
            until [ -s /var/tmp/${directory}-${name} ]; do sleep 0.1; done`,
          );
        await inAll(
          (
            volume,
          ) => `need=${round.isLinked ? 'all' : 'space'} request ${namesOf(volume).join(' ')} >/run/request-${volume.name}
        systemd-run --quiet --collect --unit mover-${volume.name} -p StandardInput=file:/run/request-${volume.name} /usr/lib/mortar/bin/node /usr/lib/mortar/reader.mjs
        for n in $(seq 1200); do [ -e /run/halted-${volume.name} ] && exit; sleep 0.05; done; journalctl -u mover-${volume.name} >&2; false`,
        );
        await interrupt(round);

        if (round.client !== undefined) {
          await on(all, '/usr/lib/mortar/bin/node /usr/lib/mortar/privileged.mjs unfence');
          await untilAllUp();
          const action = actions[round.client];
          await inAll((volume) => `remount; file=${pathOf(volume)}; ${action}`);
          // As a client would that still knows the old copy.
          if (round.client === 'changes both')
            for (const volume of volumes)
              await on(
                volume.from,
                `setfattr -n user.colour -v blue ${brickOf(volume, 'from')}/${pathOf(volume)} || true`,
              );
          await on(all, 'rm /etc/mortar/hold');
          await on(all, 'systemctl start mortar-privileged');
        }
        await untilAllUp();
        await mortar
          .until(
            'the moves to be settled',
            async () => expect(await on(all, listOpenMoves)).toBe('') ?? true,
            240_000,
          )
          .catch(async () => expect.fail(`moves stay open:\n${await findings()}`));

        await expectAppends(directory, appenders);
        // A heal that is still pending would drop capabilities.
        await inAll(({ name }) => `gluster volume heal ${name} || true; sleep 2`);

        let keptCopies = 0;
        for (const [at, volume] of volumes.entries()) {
          const path = pathOf(volume);
          const names = (await sh(volume, `remount; find ${directory} -type f`)).trim().split('\n');
          const kept = names.find((name) => name.includes('.mortar-kept-'));
          const copies = await Promise.all(
            (['from', 'to'] as const).map((side) =>
              on(
                volume[side],
                `find ${brickOf(volume, side)}/${directory} -type f ! -perm 1000 -printf '%m '`,
              ),
            ),
          );
          await expectIntact(async () => {
            if (round.client === 'changes both') {
              expect(await sh(volume, `tail -c 5 /mnt/${volume.name}/${path}`)).toBe('more\n');
              if (kept === undefined) return;
              keptCopies += 1;
              await sh(volume, `cd /mnt/${volume.name}; cmp -n 12M ${path} ${kept}`);
              const described = `stat -c '%s %a %u:%g' ${kept}; getfattr --only-values -n user.colour ${kept}`;
              expect(await sh(volume, `remount; ${described}`)).toBe('12582912 750 7:8\nblue');
              return;
            }
            if (round.client === 'replaces') {
              expect(await sh(volume, `cat /mnt/${volume.name}/${path}`)).toBe('new\n');
              if (kept !== undefined)
                expect(await sh(volume, describeFile(`/mnt/${volume.name}/${kept}`))).toBe(before[at]);
              return;
            }
            expect(names.toSorted(), volume.name).toEqual(namesOf(volume));
            const onBricks = await on(
              all,
              `getfattr -d -e hex -m mdata /bricks/*/${volume.name}-*/${path} 2>&- || true`,
            );
            expect(await sh(volume, describeFile(`/mnt/${volume.name}/${path}`)), onBricks).toBe(before[at]);
            const able = await on(
              all,
              `getfattr -n security.capability /bricks/*/${volume.name}-*/${path} 2>&- || true`,
            );
            expect(able.match(/capability/g)?.length, able).toBeGreaterThanOrEqual(volume.to.length);
            expect(copies.toSorted(), volume.name).toEqual([
              '',
              '750 '.repeat(volume.to.length * names.length),
            ]);
          });
          if (kept !== undefined)
            await expect.poll(() => doubtfulIn(mortar, volume), { timeout: 90_000 }).toContain(path);
        }
        // The old copy is gone where its disk has happened to write the deletion.
        if (round.client === 'changes both') expect(keptCopies).toBeGreaterThan(0);
        const doubts = await on(
          all,
          `grep -rhs ${directory}/ /var/lib/mortar/privileged/doubtful-files || true`,
        );
        // A lookup can delete the last name before the move is settled.
        if (round.client === undefined) expect(doubts).toBe('');
        else expect(doubts).not.toMatch(/touched|differs/);
        await expectProved();
      },
    );
  });

// Disks die under a replicated and a dispersed volume while a client writes to both. The first subvolume of each loses one disk after the
// other, so in the end its files are read only from healed bricks.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact, expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { applyToml, hostTables, typeMortar, untilFindings } from '../machinery/operator/terminal.ts';
import { stopMountUnit, unmount } from '../machinery/servers/unmount.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported, writerProgram } from '../mortar.ts';
import { expectDone, runRepair } from './run-repair.ts';
import { killBrick, mebibyte } from './trouble.ts';

const volumes = { copies: 'replica 3', parts: 'disperse 2+1' } as const;
const names = Object.keys(volumes);
const diskSizeBytes = 1024 * mebibyte;
const twoHeals = { timeout: 3 * planLimitMs };

describeLab('a dead disk', () => {
  let mortar: MortarLab;
  const on = (server: number, script: string): Promise<string> => mortar.lab.server(server).sh(script);
  const write = (name: string, bytes: number, bytesPerSecond: number): Promise<string> =>
    on(1, `${writerProgram} write /mnt/${name} /opt/${name} ${bytes} ${bytesPerSecond}`);
  const declareDisk = (device: string): Promise<void> =>
    applyToml(
      mortar,
      `${hostTables('servers', mortar.lab.servers)}[[servers.disks]]\ndevice = "${device}"\nsize = ${diskSizeBytes}\nmount = "/bricks/b4"\n`,
    );

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'dead-disks',
      servers: 3,
      disks: 5,
      diskSizeBytes,
      blankSlots: ['/bricks/b3'],
    });
    const { servers } = mortar.lab;
    await on(
      2,
      `${stopMountUnit('bricks-b1.mount')}; systemctl disable -q bricks-b1.mount; rm /etc/systemd/system/bricks-b1.mount
      mkfs.ext4 -q -F /dev/vdb; echo '/dev/vdb /bricks/b1 ext4 defaults 0 2' >>/etc/fstab; systemctl daemon-reload; mount /bricks/b1`,
    );
    for (const [name, shape] of Object.entries(volumes)) {
      await makeVolume(servers, { name, shape, slot: '/bricks/b1' });
      await write(name, 10 * mebibyte, 1e9);
      await on(
        1,
        `gluster volume add-brick ${name} ${servers.map(({ host }) => `${host}:/bricks/b2/${name}-2`).join(' ')}`,
      );
      await untilReported(mortar, name, 6);
    }
    // After this, a replacement breaks get-state.
    await on(1, 'gluster volume rebalance copies fix-layout start');
    await declareDisk('/dev/vde');
    await mortar.until('the declared disk', () => on(3, 'findmnt /bricks/b4'));
  });
  afterAll(() => mortar?.stop());

  /** Runs `repair` under the writers. Afterwards, all files must be right, and no finding about disks and bricks may be left. */
  async function whileWriting(repair: () => Promise<void>): Promise<void> {
    for (const name of names) {
      await on(
        1,
        `rm -f /opt/${name}.stop /opt/${name}.end
        systemd-run -q -p StandardOutput=file:/opt/${name}.end ${writerProgram} write /mnt/${name} /opt/${name} 1e12 ${mebibyte / 4}`,
      );
    }
    await repair().finally(() => on(1, `touch ${names.map((name) => `/opt/${name}.stop`).join(' ')}`));
    for (const name of names) {
      const end = await mortar.until('the end of the writer', () => on(1, `grep written /opt/${name}.end`));
      expect(JSON.parse(end)).toMatchObject({ error: null });
      await on(1, `${unmount(`/mnt/${name}`)}; ${mountCommand(mortar.lab.server(1), name, `/mnt/${name}`)}`);
      await expectVerified(on(1, `${writerProgram} verify /mnt/${name} /opt/${name}`));
    }
    await expect
      .poll(() => typeMortar(mortar, 'findings'), { timeout: 120_000, interval: 2_000 })
      .not.toMatch(/^\S+ +(disk-|slot-|brick-|plan-|get-state|not-as-declared)/m);
    // The next dead disk would break get-state again before its repair has seen the end.
    await expect
      .poll(async () => (await mortar.get('/v1/plans?status=running')).items, { timeout: 120_000 })
      .toEqual([]);
  }

  async function expectOneFinding(subject: string, device: string): Promise<void> {
    await untilFindings(mortar, 'disk-failed', [subject]);
    const health = await typeMortar(mortar, 'health');
    expect(health.match(/^critical \S+ \S+/gm)).toEqual([`critical disk-failed ${subject}`]);
    expect(health).toContain(`the disk ${device} of ${subject} has failed`);
    expect(health).toContain(`mortar repair disk-failed ${subject}`);
  }

  test('with ext4 from fstab, whose device has vanished, is replaced in its place', twoHeals, () =>
    whileWriting(async () => {
      mortar.lab.server(2).growDisk(1, 0);
      await expectOneFinding('gluster2:/bricks/b1', '/dev/vdb');
      const preview = await runRepair(mortar, ['disk-failed', 'gluster2:/bricks/b1', '--device', '/dev/vde']);
      expect(preview).toContain('/dev/vde is formatted');
      expect(await on(2, 'findmnt -no SOURCE /bricks/b1; ls /bricks/b1')).toBe(
        '/dev/vde\ncopies-2\nparts-2\n',
      );
      expect(await on(2, 'grep /bricks/b1 /etc/fstab')).toMatch(/^# /);
    }),
  );

  test('with XFS is replaced by a spare slot', twoHeals, () =>
    whileWriting(async () => {
      await on(3, 'xfs_io -x -c shutdown /bricks/b1');
      await expectOneFinding('gluster3:/bricks/b1', '/dev/vdb');
      await runRepair(mortar, ['disk-failed', 'gluster3:/bricks/b1', '--onto', 'gluster3:/bricks/b4']);
      await expectIntact(async () =>
        expect(await on(3, 'mount -m /dev/vdb /mnt/old; ls /mnt/old')).toBe('copies-1\nparts-1\n'),
      );
    }),
  );

  test('that is declared is replaced by the disk that is declared instead', twoHeals, () =>
    whileWriting(async () => {
      await on(3, 'xfs_io -x -c shutdown /bricks/b4');
      await expectOneFinding('gluster3:/bricks/b4', '/dev/vde');
      await declareDisk('/dev/vdf');
      await mortar.until('its report', async () =>
        JSON.stringify(await mortar.get('/v1/slots')).includes('/dev/vdf'),
      );
      expect(await runRepair(mortar, ['disk-failed', 'gluster3:/bricks/b4'])).toContain(
        '/dev/vdf is formatted',
      );
      expect(await on(3, 'findmnt -no SOURCE /bricks/b4')).toBe('/dev/vdf\n');
    }),
  );

  test('is replaced automatically by a blank spare, despite a mark for it that never heals', twoHeals, () =>
    whileWriting(async () => {
      for (const name of names)
        await typeMortar(mortar, `policy ${name} --set replace.auto=on --set replace.holdSeconds=5`);
      await on(
        2,
        `cd /bricks/b1/copies-*/.glusterfs; id=ab12cd34-0000-4000-8000-000000000001
        mkdir -p ab/12; echo x >ab/12/$id; touch indices/xattrop/$id
        setfattr -n trusted.afr.copies-client-0 -v 0x000000010000000000000000 ab/12/$id`,
      );
      await on(1, 'xfs_io -x -c shutdown /bricks/b1');
      await expect
        .poll(async () => (await mortar.get('/v1/plans')).items, {
          timeout: 2 * planLimitMs,
          interval: 2_000,
        })
        .toContainEqual(
          expect.objectContaining({
            id: expect.stringMatching(/^repair-\d/),
            status: 'done',
            approvedBy: 'policy',
          }),
        );
      expect(await on(1, 'ls /bricks/b3')).toBe('copies-1\nparts-1\n');
    }),
  );

  test('is told from one that is only unmounted, which is mounted again without a unit', async () => {
    await on(1, 'mkfs.xfs -q /dev/vdf; mount -m -o noatime /dev/vdf /srv/own; mkdir /srv/own/deep');
    await makeVolume(mortar.lab.servers, { name: 'single', shape: 'distribute', slot: '/srv/own/deep' });
    await write('single', mebibyte, 1e9);
    await untilReported(mortar, 'single', 1);
    await killBrick(mortar.lab.server(1), 'single');
    await on(
      1,
      `systemctl stop mortar-privileged; ${unmount('/srv/own')}; systemctl start mortar-privileged mortar-agent`,
    );

    expect(await runRepair(mortar, ['brick-unmounted', 'gluster1:/srv/own/deep/single-1'])).toContain(
      '/dev/vdf',
    );
    expect(await on(1, 'findmnt -no OPTIONS /srv/own')).toContain('noatime');
    await mortar.until('the client to reconnect', () => on(1, 'ls /mnt/single'));
    await expectVerified(on(1, `${writerProgram} verify /mnt/single /opt/single`));
  });
});

describeLab('a swap by one command', () => {
  const mount = '/data/brick1';
  let mortar: MortarLab;
  const on = (server: number, script: string): Promise<string> => mortar.lab.server(server).sh(script);
  const run = (line: string) => runMortar(line.split(' '), { url: mortar.url });

  beforeAll(async () => {
    mortar = await startMortarLab({ name: 'disk-swaps', servers: 3, disks: 2, diskSizeBytes, slots: [] });
    await on(
      1,
      `mkfs.ext4 -q /dev/vdb; echo '/dev/vdb ${mount} ext4 nofail,x-systemd.before=glusterd.service 0 0' >>/etc/fstab
      systemctl daemon-reload; mount -m ${mount}`,
    );
    await mortar.lab.server(2).formatDisk(1, mount);
    await mortar.until('the blank disk', () =>
      typeMortar(mortar, `disk add gluster3:/dev/vdb --mount ${mount}`),
    );
    await mortar.until('its mount', () => on(3, `findmnt ${mount}`));
    await makeVolume(mortar.lab.servers, { name: 'films', shape: 'replica 3', slot: mount });
    await on(1, `${writerProgram} write /mnt/films /opt/films ${5 * mebibyte} 1e9; ${unmount('/mnt/films')}`);
    for (const server of [1, 2, 3]) await on(server, 'systemctl enable -q glusterd');
    await untilReported(mortar, 'films', 3);
  });
  afterAll(() => mortar?.stop());

  /** No problem may appear meanwhile, except the rebuild. */
  async function swap(server: number): Promise<void> {
    const subject = `gluster${server}:${mount}`;
    await untilFindings(mortar, 'disk-failed', [subject]);
    const problems = async (): Promise<string[]> => {
      const { items }: { items: Finding[] } = await mortar.get('/v1/findings');
      return items
        .filter(({ severity }) => severity !== 'info')
        .map(({ code, subject }) => `${code} ${subject}`);
    };
    await mortar.until('a plan', async () => {
      const { code, stdout } = await run(`disk replace ${subject} /dev/vdc --dry-run`);
      expect(code, stdout).toBe(0);
      return true;
    });
    expect(await run(`disk replace ${subject} /dev/vdb --yes`)).toMatchObject({ code: 2 });
    const before = new Set([...(await problems()), 'subvolume-rebuilding films/1']);
    const { code, stdout, stderr } = await run(`disk replace ${subject} /dev/vdc --yes`);
    expect(code, stdout + stderr).toBe(0);
    const raised = new Set<string>();
    const watch = setInterval(async () => {
      for (const problem of await problems()) raised.add(problem);
    }, 200);
    await expectDone(mortar, /mortar plan wait (\S+)/.exec(stdout)?.[1] ?? '').finally(() =>
      clearInterval(watch),
    );
    expect.soft([...raised.difference(before)]).toEqual([]);
    expect(await on(server, `findmnt -no SOURCE ${mount}`)).toBe('/dev/vdc\n');
  }

  test('of a disk with its own mount unit', twoHeals, async () => {
    await on(2, `xfs_io -x -c shutdown ${mount}`);
    await swap(2);
  });

  test('of a declared disk changes the declaration', twoHeals, async () => {
    await on(3, `xfs_io -x -c shutdown ${mount}`);
    await swap(3);
    expect((await typeMortar(mortar, 'export')).match(/\/dev\/vd./g)).toEqual(['/dev/vdc']);
  });

  test('of a disk from fstab that does not mount in a maintenance', twoHeals, async () => {
    const phase = async () => (await mortar.get('/v1/maintenance')).maintenance?.phase;
    const maintenance = run('server maintenance gluster1');
    await mortar.until('gluster1 to be ready', async () => (await phase()) === 'ready');
    await killBrick(mortar.lab.server(1), 'films');
    await on(1, `${unmount(mount)}; dd if=/dev/zero of=/dev/vdb bs=4k count=1 conv=fsync status=none`);
    await mortar.lab
      .server(1)
      .reboot(() => mortar.until('its absence', async () => (await phase()) === 'offline'));
    await swap(1);
    expect(await phase()).toBe('returning');
    await run('server maintenance --end');
    await maintenance;
  });

  test('lasts: after a reboot, the new disks are mounted and have all files', twoHeals, async () => {
    await Promise.all(mortar.lab.servers.map((server) => server.reboot()));
    for (const server of [1, 2, 3])
      expect(await mortar.until('the mount', () => on(server, `findmnt -no SOURCE ${mount}`))).toBe(
        '/dev/vdc\n',
      );
    await mortar.until('the volume', () =>
      on(
        1,
        `mountpoint /mnt/films || ${mountCommand(mortar.lab.server(1), 'films', '/mnt/films')}; ls /mnt/films`,
      ),
    );
    await expectVerified(on(1, `${writerProgram} verify /mnt/films /opt/films`));
  });
});

// Disks that only look dead or blank, and one that dies with the only copy of new files. Mortar destroys nothing, and says what is at stake.
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { present } from '../../../shared/lib/assert.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { mountCommand } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { typeMortar, untilFindings } from '../machinery/operator/terminal.ts';
import { stopMountUnit, unmount } from '../machinery/servers/unmount.ts';
import { type MortarLab, planLimitMs, startMortarLab, untilReported, writerProgram } from '../mortar.ts';
import { killBrick, mebibyte } from './trouble.ts';

describeLab('a damaged disk', () => {
  let mortar: MortarLab;
  const on = (server: number, script: string): Promise<string> => mortar.lab.server(server).sh(script);
  const write = (name: string): Promise<string> =>
    on(1, `${writerProgram} write /mnt/${name} /opt/${name} ${2 * mebibyte} 1e9`);
  const mount = (name: string): string => mountCommand(mortar.lab.server(1), name, `/mnt/${name}`);
  const verify = async (name: string): Promise<void> => {
    await on(1, `${unmount(`/mnt/${name}`)}; ${mount(name)}`);
    await expectVerified(on(1, `${writerProgram} verify /mnt/${name} /opt/${name}`));
  };

  /** `slots` has the slot of the brick on each server, by its number. */
  async function create(name: string, slots: Record<number, string>): Promise<void> {
    const bricks = Object.entries(slots).map(([server, slot]) => `gluster${server}:${slot}/${name}`);
    const type = bricks.length > 1 ? `replica ${bricks.length}` : '';
    await on(1, `gluster --mode=script volume create ${name} ${type} ${bricks.join(' ')}`);
    await on(1, `gluster volume start ${name}`);
    await on(1, `mkdir /mnt/${name}; ${mount(name)}`);
    await write(name);
    await untilReported(mortar, name, bricks.length);
  }

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'damaged-disks',
      servers: 3,
      disks: 3,
      diskSizeBytes: 512 * mebibyte,
    });
  });
  afterAll(() => mortar?.stop());

  test('is not formatted as its own successor, and xfs_repair restores its files', {
    timeout: planLimitMs,
  }, async () => {
    await mortar.until('the new disk', () =>
      typeMortar(mortar, 'disk add gluster3:/dev/vdd --mount /bricks/own'),
    );
    await mortar.until('its mount', () => on(3, 'findmnt /bricks/own'));
    await create('copies', { 1: '/bricks/b1', 2: '/bricks/b1', 3: '/bricks/own' });
    await create('single', { 3: '/bricks/own' });
    await mortar.until('the disk to be known', () =>
      on(3, 'grep -rq own/single /var/lib/mortar*/ --include brick-disks.json && echo yes'),
    );
    for (const name of ['copies', 'single']) await killBrick(mortar.lab.server(3), name);
    await on(
      3,
      `${stopMountUnit('bricks-own.mount')}; dd if=/dev/zero of=/dev/vdd bs=512 count=1 conv=fsync`,
    );

    await untilFindings(mortar, 'disk-failed', ['gluster3:/bricks/own']);
    await expect
      .poll(() => typeMortar(mortar, 'health'), { timeout: 60_000 })
      .toMatch(/is\s+attached,\s+but.*xfs_repair/s);
    await expect
      .poll(async () => JSON.stringify(await mortar.get('/v1/slots')), { timeout: 60_000 })
      .toContain('is not blank: it may be the damaged or locked disk');
    const repair = 'repair disk-failed gluster3:/bricks/own --dry-run';
    expect(await typeMortar(mortar, repair)).not.toContain('format the blank disk');
    expect(await typeMortar(mortar, `${repair} --device /dev/vdd`)).toMatch(
      /cannot be repaired.*xfs_repair/s,
    );
    for (const { id } of (await mortar.get('/v1/plans')).items)
      if (id.startsWith('repair'))
        expect(await typeMortar(mortar, `plan show ${id}`)).not.toContain('format the');

    await on(3, 'xfs_repair /dev/vdd || xfs_repair -L /dev/vdd; systemctl start bricks-own.mount');
    for (const name of ['copies', 'single']) {
      await on(3, `gluster volume start ${name} force`);
      await verify(name);
    }
    await untilFindings(mortar, 'disk-failed', []);
  });

  test('that is locked has its brick replaced by policy, but is not released', {
    timeout: 2 * planLimitMs,
  }, async () => {
    await on(2, 'echo precious >/bricks/b2/photo');
    await create('locked', { 1: '/bricks/b2', 2: '/bricks/b2', 3: '/bricks/b2' });
    await typeMortar(mortar, 'policy locked --set replace.auto=on --set replace.holdSeconds=5');
    await killBrick(mortar.lab.server(2), 'locked');
    await on(
      2,
      `${stopMountUnit('bricks-b2.mount')}; dd if=/dev/vdc of=/opt/header bs=512 count=1
      dd if=/dev/zero of=/dev/vdc bs=512 count=1 conv=fsync`,
    );
    await expect
      .poll(async () => (await mortar.get('/v1/plans')).items, { timeout: planLimitMs, interval: 2_000 })
      .toContainEqual(expect.objectContaining({ goal: 'repair', status: 'done', approvedBy: 'policy' }));
    await verify('locked');

    expect(await typeMortar(mortar, 'findings')).toContain('gluster2:/bricks/b2');
    expect(await typeMortar(mortar, 'disks --json')).toContain('has the damaged filesystem');
    await on(
      2,
      'dd if=/opt/header of=/dev/vdc conv=fsync; systemctl is-enabled bricks-b2.mount; systemctl start bricks-b2.mount',
    );
    expect(await on(2, 'cat /bricks/b2/photo')).toBe('precious\n');
  });

  test('is known to have had pending heals, also after restarts without a cache', {
    timeout: planLimitMs,
  }, async () => {
    await create('pair', { 1: '/bricks/b1', 3: '/bricks/b1' });
    await killBrick(mortar.lab.server(1), 'pair');
    await on(1, 'echo new >/mnt/pair/only-on-3');
    await mortar.until('the pending heals to be noted', () =>
      on(3, `grep -rE 'b1/pair":."pendingHeals":[1-9]' /var/lib/mortar*/ --include brick-disks.json`),
    );
    await mortar.stopCoordinator();
    await on(3, 'xfs_io -x -c shutdown /bricks/b1; systemctl restart mortar-privileged mortar-agent');
    await on(1, 'gluster volume start pair force || true');
    for (const file of await readdir(mortar.directory, { recursive: true }))
      if (file.includes('cache.db')) await rm(join(mortar.directory, file));
    await mortar.startCoordinator();

    const [preview = '', id = ''] = await mortar.until('a plan', async () =>
      present(
        /.*plan approve (\S+)/s.exec(await typeMortar(mortar, 'repair disk-failed gluster3:/bricks/b1')),
        'a plan',
      ),
    );
    expect(preview).toMatch(/gluster3:\/bricks\/b1\/pair.*last\s+reported\s+\d+\s+pending\s+heal/s);
    const { code, stderr } = await runMortar(['plan', 'approve', id], { url: mortar.url });
    expect([code, stderr]).toEqual([1, expect.stringContaining('To accept the loss')]);
  });
});

// Disks that cluster.toml declares on a real server. A blank disk is formatted, mounted and offered automatically, and is mounted again
// after a power failure or a manual unmount. A disk with data is not changed.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Ended, runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { unmount } from '../machinery/servers/unmount.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';

const mebibyte = 1024 ** 2;
const mountPoint = '/bricks/b1';

describeLab('declared disks', () => {
  let mortar: MortarLab;
  let server: Server;
  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'declared-disks', servers: 1, disks: 3, diskSizeBytes: 320 * mebibyte, slots: [] },
    });
    server = mortar.lab.server(1);
    // The second and third disk keep the same size, so neither can be identified by its size.
    server.growDisk(1, 384 * mebibyte);
    await server.sh('mkfs.ext4 -q -L precious /dev/vdc');
  });
  afterAll(() => mortar?.stop());

  async function apply(disks: readonly string[], ...options: string[]): Promise<Ended> {
    const lines = ['[[servers]]', `name = "${server.name}"`, `address = "${server.address}"`];
    const tables = disks.map((disk) => `[[servers.disks]]\n${disk}\n`);
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(path, `${lines.join('\n')}\n${tables.join('')}`);
    return runMortar(['apply', '-f', path, ...options], { url: mortar.url });
  }
  const blank = `size = ${384 * mebibyte}\npartition = true\nmount = "${mountPoint}"`;
  const slot = async () => (await mortar.get('/v1/slots')).items[0] ?? null;
  const mounted = () =>
    mortar.until('the disk to be mounted', async () => {
      const found = await slot();
      return found?.disk?.state === 'mounted' && found.problem === null && found;
    });

  test('a blank disk, known by its size, is formatted and mounted automatically, and offered for bricks', async () => {
    // The agent notices within a second that the disk has grown.
    const preview = await mortar.until('the disk to be seen', async () => {
      const ended = await apply([blank], '--dry-run');
      return ended.code === 2 && ended;
    });
    expect(preview).toMatchObject({
      stdout: expect.stringContaining('the disk of 384 MiB gets a partition, is formatted and mounted on'),
    });
    expect(await apply([blank])).toMatchObject({ code: 0, stderr: '' });
    expect(await mounted()).toMatchObject({ path: mountPoint, filesystemType: 'xfs' });
    // The report with the mount can arrive before the outcome of the order.
    await mortar.until(
      'the plan to end',
      async () => (await mortar.get('/v1/plans?open=true')).items.length === 0,
    );
    const { items } = await mortar.get('/v1/plans');
    expect(items).toMatchObject([{ goal: 'prepare-disk', status: 'done', approvedBy: 'declaration' }]);
    expect(await server.sh(`findmnt --noheadings --output SOURCE ${mountPoint}`)).toBe('/dev/vdb1\n');
    expect((await runMortar(['slots'], { url: mortar.url })).stdout).toContain(mountPoint);
    expect(await apply([blank], '--dry-run')).toMatchObject({ code: 0, stdout: 'No changes.\n' });
  });

  test('a disk with data on it is refused with its place before anything is changed, and so is a size that two disks have', async () => {
    const sum = () => server.sh('cksum </dev/vdc');
    const before = await sum();
    const taken = `device = "/dev/vdc"\nsize = ${320 * mebibyte}\nmount = "/bricks/b2"`;
    // The first inventory may not have arrived yet.
    const refusal = await mortar.until('the refusal', async () => {
      const ended = await apply([blank, taken], '--dry-run');
      return ended.code === 1 && ended;
    });
    expect(refusal.stderr).toMatch(/line 8, column 1: .*\/dev\/vdc is not blank: it has ext4 “precious”/);
    expect(await apply([blank, taken])).toMatchObject({ code: 1 });
    expect((await apply([blank, `size = ${320 * mebibyte}\nmount = "/bricks/b2"`])).stderr).toContain(
      '/dev/vdc and /dev/vdd of gluster1 fit the size 320 MiB',
    );
    await expectIntact(async () => expect(await sum()).toBe(before));
    expect((await mortar.get('/v1/slots')).items).toHaveLength(1);
  });

  test('it is mounted after a power cut', async () => {
    await server.sh(`echo kept >${mountPoint}/file; sync ${mountPoint}/file`);
    await server.powerCut();
    await server.boot();
    await expectIntact(async () => expect(await server.readFile(`${mountPoint}/file`)).toBe('kept\n'));
    await mounted();
  });

  test('a disk that is unmounted by hand is mounted again, with what is on it', async () => {
    await server.sh(unmount(mountPoint));
    const text = await mortar.until('the mount to be there again', async () => {
      const { code, stdout } = await server.run(['cat', `${mountPoint}/file`]);
      return code === 0 && stdout;
    });
    await expectIntact(() => expect(text).toBe('kept\n'));
  });
});

// An operator manages disks and volumes on the page alone. The coordinator and the agents are real, their machines simulated.
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { DiskView } from '../../coordinator/api/views/disk-view.ts';
import { bundleDashboard } from '../../packaging/bundle-dashboard.ts';
import { runMortar } from '../coordinator/cli/run-mortar.ts';
import { type Fleet, startFleet } from '../fleet/start-fleet.ts';
import { findBarriers } from './find-barriers.ts';
import { look } from './look.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';

const pictures = join(import.meta.dirname, '../../.cache/screens');
/** A plan takes seconds, and on a busy machine many times that. */
const limitMs = 120_000;

describe.skipIf(missingForBrowser() !== null)('an admin', { timeout: 5 * limitMs }, () => {
  let browser: Browser;
  let fleet: Fleet;
  let page: Page;
  let complaints: string[];
  beforeAll(async () => {
    await bundleDashboard();
    browser = await openBrowser();
  });
  afterAll(() => browser?.close());
  beforeEach(async () => {
    fleet = await startFleet({ servers: 3, disks: 4, blankDisks: 2 });
    const { body } = await fleet.send('POST', '/v1/tokens', {
      name: 'alice',
      role: 'admin',
      lifeSeconds: 3_600,
    });
    ({ page, complaints } = await visit(browser, fleet, '', { token: body.text }));
    page.setDefaultTimeout(limitMs);
  });
  afterEach(async () => {
    await page?.close();
    await fleet?.stop();
  });

  const press = (name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).first().click();
  const open = (name: string): Promise<void> => page.getByRole('link', { name, exact: true }).first().click();
  const declared = async () => (await fleet.get('/v1/cluster/declared')).cluster;

  async function see(text: string | RegExp, picture: string): Promise<void> {
    await page.getByText(text).first().waitFor();
    await page.screenshot({ path: join(pictures, `manage-${picture}.png`), fullPage: true });
  }

  async function carryOut(picture: string): Promise<void> {
    await press('Create plan');
    await press('Approve');
    await see(/^(\d+) of \1 done$/, picture);
  }

  test('adds a disk, creates a volume and deletes it', async () => {
    await open('Disks');
    await page.getByLabel('Select gluster1:/dev/vdd').check();
    await press('Add 1 disk …');
    await page.getByLabel('Mount point').fill('/bricks/new');
    await see('/dev/vdd on gluster1 (1 TiB, serial SIM-1003) will be formatted for /bricks/new', 'add-disk');
    expect(await findBarriers(page)).toEqual([]);
    expect(await declared()).toBeNull();
    await press('Format and add');
    await fleet.until(
      'the disk to be mounted',
      async () => (await fleet.get('/v1/slots?server=gluster1')).items.at(-1).disk?.state === 'mounted',
    );
    await open('gluster1');
    await page.getByRole('row', { name: /^\/bricks\/new .* \/dev\/vdd SIM-1003/ }).waitFor();
    await see('passed', 'server');

    await open('Volumes');
    await press('Create volume');
    await page.getByLabel('Name', { exact: true }).fill('photos');
    await press('Preview volume');
    await see('It starts after its approval', 'create-volume');
    expect(await page.getByRole('article').innerText()).toContain('/bricks/new/');
    await carryOut('created');
    expect(await fleet.get('/v1/volumes/photos')).toMatchObject({ status: 'started' });

    await open('photos');
    await see(/mount -t glusterfs .*photos/, 'new-volume');
    await open('Settings');
    await press('Preview deletion');
    await page.getByLabel('Confirmation').fill('photos');
    await see('It starts after its approval', 'delete-volume');
    await carryOut('deleted');
    await open('Volumes');
    await see('Its files are still in', 'deleted-volumes');
    expect(await fleet.has('/v1/volumes/photos')).toBe(false);
    const { servers, volumes } = await declared();
    expect([servers[0].disks, volumes]).toEqual([[{ serial: 'SIM-1003', mount: '/bricks/new' }], []]);
    expect(complaints).toEqual([]);
  });

  test('allows a client, removes it, and opens the volume', async () => {
    // No plan is possible until the new agents have probed each other.
    const preview = () =>
      fleet.send('POST', '/v1/volumes/films/plans', { goal: 'change-access', allow: ['*'] });
    await expect
      .poll(async () => (await preview()).body.decision.kind, { timeout: limitMs })
      .toBe('proposed');
    for (const [typed, button, hosts] of [
      ['10.0.5.7, 10.0.6.0/24', 'Allow these …', 'only the servers, 10.0.5.7 and 10.0.6.0/24'],
      ['10.0.5.7', 'Remove these …', 'only the servers and 10.0.6.*'],
      ['', 'Open to all hosts …', 'all hosts'],
    ] as const) {
      await open('Volumes');
      await open('films');
      await page.getByLabel('Hosts', { exact: true }).pressSequentially(typed, { delay: 80 });
      await press(button);
      await see(`afterwards, ${hosts}`, 'access');
      await carryOut('access-changed');
    }
    expect(await fleet.get('/v1/volumes/films')).toMatchObject({ access: { hosts: ['*'] } });
    expect(complaints).toEqual([]);
  });

  test('adds several disks in one step, and leaves the others blank', async () => {
    await open('Disks');
    await press('Select 6 blank disks');
    await page.getByLabel('Select gluster2:/dev/vdd').uncheck();
    await press('Add 5 disks …');
    await page.getByRole('button', { name: 'Format and add' }).waitFor();
    await look(page, 'add-disks');
    expect(await page.getByLabel('Mount point').count()).toBe(0);
    await press('Format and add');
    const blank = async (): Promise<string[]> =>
      (await fleet.get('/v1/disks')).items
        .filter(({ use }: DiskView) => use === 'blank')
        .map(({ server, device }: DiskView) => `${server}:${device}`);
    await expect.poll(blank, { timeout: limitMs }).toEqual(['gluster2:/dev/vdd']);
    await page.getByRole('button', { name: 'Select 1 blank disk' }).waitFor();
    expect(complaints).toEqual([]);
  });

  test('adds the blank disks that a full volume still lacks, and it grows', async () => {
    const added = await runMortar(['disk', 'add', 'gluster1:vdd', '--wait'], { url: fleet.socketUrl });
    expect(added).toMatchObject({ code: 0, stderr: expect.stringMatching(/disk1 is ready\.\n$/) });
    expect((await fleet.get('/v1/slots?server=gluster1')).items.at(-1).disk.state).toBe('mounted');
    for (const server of fleet.servers) fleet.fillDisk(server, 'd2', 0.97);
    await fleet.send('PATCH', '/v1/volumes/archive/policy', { mode: 'off' });
    fleet.write('films', 0.25);
    await press('Add blank disks …');
    await see(/on gluster3 .* will be formatted/, 'no-room');
    await page.getByText('Add gluster2:/dev/vdd, gluster3:/dev/vdd').waitFor();
    await press('Format and add');
    await fleet.until(
      'films to grow',
      async () => (await fleet.get('/v1/volumes/films')).subvolumes.length === 2,
    );
    expect(complaints).toEqual([]);
  });
});

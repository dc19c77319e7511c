// What a user sees is older than the cluster, because responses are slow or another user acts. No input is lost, and nothing unseen is changed.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { bundleDashboard } from '../../packaging/bundle-dashboard.ts';
import { type Fleet, startFleet } from '../fleet/start-fleet.ts';
import { look } from './look.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';

const patience = { timeout: 60_000 };

describe.skipIf(missingForBrowser() !== null)('a page that lags', { timeout: 240_000 }, () => {
  let fleet: Fleet;
  let browser: Browser;
  let token: string;
  const plan = (body: object) => fleet.send('POST', '/v1/volumes/archive/plans', body);

  beforeAll(async () => {
    await bundleDashboard();
    fleet = await startFleet({ servers: 3, disks: 4, blankDisks: 2 });
    browser = await openBrowser();
    token = (await fleet.send('POST', '/v1/tokens', { name: 'alice', role: 'admin', lifeSeconds: 3_600 }))
      .body.text;
    while ((await plan({ goal: 'stop-volume' })).body.decision.kind !== 'proposed') await sleep(500);
  }, 240_000);
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
  });
  afterAll(async () => {
    await browser?.close();
    await fleet?.stop();
  });

  const open = async (address: string) => (await visit(browser, fleet, address, { token })).page;
  const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first();
  const press = (page: Page, name: string) => button(page, name).click();
  const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
  const gone = { state: 'detached' } as const;

  /** Holds back the responses to these requests, until the returned function is called. */
  async function hold(page: Page, method: string, url: string): Promise<() => void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    await page.route(url, async (route) => {
      if (route.request().method() !== method) return route.fallback();
      const response = await route.fetch().catch(() => null);
      await promise;
      if (response !== null) await route.fulfill({ response }).catch(() => null);
    });
    return resolve;
  }

  test('does not take its own save for a change elsewhere, and ends it although events go on', async () => {
    const page = await open('#/policy/films');
    const url = '**/v1/volumes/films/policy';
    await field(page, 'Maximum number of bricks').fill('77');
    const release = await hold(page, 'PATCH', `${url}?*`);
    await page.route(url, (route) => sleep(2_500).then(() => route.fallback()));
    expect(await button(page, 'Reset to the default policy …').count()).toBe(0);
    await page.keyboard.press('Enter');
    await page.waitForResponse(
      async (response) =>
        response.url().endsWith('/policy') && (await response.text()).includes('"maxBricks":77'),
    );
    await sleep(500);
    expect(await page.getByText('changed elsewhere').count()).toBe(0);
    const writing = setInterval(() => fleet.write('films', 0.00001), 500);
    await sleep(2_000).then(release);
    await button(page, 'Discard')
      .waitFor(gone)
      .finally(() => clearInterval(writing));
  });

  test('renews the preview of a plan, and creates none for a volume that has changed', async () => {
    const [fresh, late] = [await open('#/volumes/archive'), await open('#/volumes/archive')];
    const allow = async (host: string) => {
      const { id, hash } = (await plan({ goal: 'change-access', allow: [host], propose: true })).body
        .proposed;
      await fleet.send('POST', `/v1/plans/${id}/approve`, { hash });
      await fleet.until('the plan', async () => (await fleet.get(`/v1/plans/${id}`)).status === 'done');
    };
    await allow('10.0.5.1');
    await hold(late, 'GET', '**/v1/plans?limit=*');
    for (const page of [fresh, late]) {
      await field(page, 'Hosts').fill('10.0.7.1');
      await press(page, 'Allow these …');
      await page.getByText(/afterwards, .*10\.0\.5\.1/).waitFor();
    }
    await allow('10.0.5.2');
    await press(late, 'Create plan');
    await late.getByText('the volume was changed since it was read: check it').waitFor();
    for (const page of [fresh, late]) await page.getByText(/afterwards, .*10\.0\.5\.2/).waitFor();
    await press(late, 'Create plan');
    await button(late, 'Approve').waitFor();
    await fleet.send('POST', `/v1/plans/${(await fleet.get('/v1/plans')).items[0].id}/cancel`, {});
  });

  test('keeps the mount point while the selection changes, and drops disks that others have added', async () => {
    const page = await open('#/disks');
    await field(page, 'Select gluster1:/dev/vdd').check();
    await press(page, 'Add 1 disk …');
    await field(page, 'Mount point').fill('/bricks/mine');
    await field(page, 'Select gluster2:/dev/vdd').check();
    await page.getByText(/on gluster2 .* will be formatted for \/bricks\/mine/).waitFor();
    await fleet.send('POST', '/v1/disks', { disks: [{ server: 'gluster1', device: '/dev/vdd' }] });
    await button(page, 'Add 1 disk …').waitFor(patience);
    await press(page, 'Format and add');
    await page.getByText('Declared: gluster2:/dev/vdd.').waitFor();
    await look(page, 'disks-added');
    await field(page, 'Select gluster2:/dev/vdd').waitFor({ ...gone, ...patience });
  });

  test('keeps quick ticks of removals, and renews the preview of the cluster file', async () => {
    const page = await open('#/configuration');
    const { cluster } = await fleet.get('/v1/cluster/export');
    const declare = (...numbers: number[]) => {
      const clients = numbers.map((each) => ({ name: `web${each}`, address: `10.0.9.${each}` }));
      return fleet.send('PUT', '/v1/cluster/declared', { cluster: { ...cluster, clients } });
    };
    await press(page, 'Load the existing cluster');
    await press(page, 'Preview changes');
    await page.locator('.preview-card').waitFor();
    await declare(2, 3);
    await press(page, 'Keep my edits');
    await field(page, 'Remove web2').waitFor();
    const release = await hold(page, 'POST', '**/v1/cluster/file');
    for (const name of ['web2', 'web3']) await field(page, `Remove ${name}`).check();
    release();
    await press(page, 'Apply');
    await page.getByText('Applied.').waitFor();
    expect((await fleet.get('/v1/cluster/declared')).cluster.clients).toEqual([]);
  });

  test('asks for a secret again after a reload, and forgets the test of a changed target', async () => {
    await fleet.send('PUT', '/v1/notifications/ops', { webhook: { url: `${fleet.url}/old` } });
    const page = await open('#/notifications');
    const result = page.locator('td [role=status]');
    await press(page, 'Send test');
    await result.waitFor();
    await press(page, 'Change');
    await field(page, 'URL').waitFor();
    await fleet.send('PUT', '/v1/notifications/ops', { webhook: { severity: 'critical' } });
    // A form without edits follows.
    await expect.poll(() => field(page, 'Findings').inputValue(), patience).toBe('critical');
    await field(page, 'URL').fill(`${fleet.url}/new`);
    for (const _ of [1, 2]) await page.reload();
    await press(page, 'Save target');
    await page.getByText('URL was not kept at the reload: enter it again').waitFor();
    await press(page, 'Send test');
    await result.waitFor();
    await field(page, 'URL').fill(`${fleet.url}/new`);
    await press(page, 'Save target');
    await result.waitFor(gone);
    await press(page, 'Remove');
    await press(page, 'Remove');
    await page.getByText('No notification targets').waitFor();
  });

  test('no longer offers a revoked token', async () => {
    const page = await open('#/access');
    await field(page, 'Name of the token').fill('carol');
    await press(page, 'Create API token');
    await page.getByText('Token for carol').waitFor();
    for (const _ of [1, 2])
      await page
        .getByRole('row', { name: /^carol/ })
        .getByRole('button', { name: 'Revoke' })
        .click();
    await page.getByText('Token for carol').waitFor(gone);
  });

  test('puts an invalid client of a share at its field, and has no doubt about a preview', async () => {
    const page = await open('#/shares');
    await press(page, 'Create share');
    for (const [label, text] of Object.entries({ Name: 'team', Size: '1 GiB', Clients: '10.0.5.300' }))
      await field(page, label).fill(text);
    await page.keyboard.press('Enter');
    await field(page, 'Clients').and(page.locator('[aria-invalid]')).waitFor();
    await page.route('**/v1/share-preview', (route) => route.abort());
    await page.keyboard.press('Enter');
    await page.getByText('No response from the coordinator.', { exact: true }).waitFor();
  });

  test('has the used space in its figures within seconds', async () => {
    const page = await open('');
    const figures = page.locator('.figures');
    await figures.getByText('%').waitFor();
    const before = await figures.getByText('%').innerText();
    fleet.write('archive', 0.1);
    await expect.poll(() => figures.getByText('%').innerText(), { timeout: 30_000 }).not.toBe(before);
  });

  test('ends neither a freeze nor a maintenance that it has not shown', async () => {
    const freeze = (freezeReason: string | null) =>
      fleet.send('PATCH', '/v1/cluster', { isFrozen: freezeReason !== null, freezeReason });
    const maintain = (name: string) => fleet.send('POST', '/v1/maintenance', { servers: [name] });
    await maintain('gluster1');
    await freeze('one');
    const page = await open('#/servers/gluster1');
    for (const name of ['End maintenance', 'Resume changes']) await button(page, name).waitFor();
    const releases = [await hold(page, 'GET', '**/v1/maintenance'), await hold(page, 'GET', '**/v1/cluster')];
    await fleet.send('DELETE', '/v1/maintenance', {});
    await maintain('gluster2');
    await press(page, 'End maintenance');
    await page.getByText('the maintenance was changed since it was read').waitFor();
    for (const reason of [null, 'two']) await freeze(reason);
    await press(page, 'Resume changes');
    const refused = page.waitForResponse((response) => response.status() === 409);
    for (const release of releases) release();
    await refused;
    await page.getByText('is in maintenance. That of gluster1 can start').waitFor();
    expect(await fleet.get('/v1/cluster')).toMatchObject({
      freezeReason: 'two',
      maintenance: { server: 'gluster2' },
    });
  });
});

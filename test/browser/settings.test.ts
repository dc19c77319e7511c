// What administrators set on the page: the declared cluster, shares, notification targets, and the time zone. Each is done on a phone in the dark
// theme and on a wide screen in the light one, and axe-core finds no barrier in the open form.
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { DashboardFile } from '../../coordinator/api/dashboard-files.ts';
import { withConnected } from '../support/clusters/connected-clients.ts';
import { findBarriers } from './find-barriers.ts';
import { missingForBrowser, openBrowser, type Visitor, visit } from './open-browser.ts';
import { buildPage, type ServedPage, servePage } from './serve-page.ts';
import { shownState } from './shown-cluster.ts';

const pictures = join(import.meta.dirname, '../../.cache/screens');
const visitors: Record<string, Visitor> = {
  phone: { width: 390, scheme: 'dark' },
  wide: { width: 1920 },
};

describe.skipIf(missingForBrowser() !== null)('an administrator', () => {
  let files: DashboardFile[];
  let browser: Browser;
  let served: ServedPage;
  beforeAll(async () => {
    files = await buildPage();
    browser = await openBrowser();
  });
  beforeEach(async () => {
    served = await servePage(shownState(), files);
  });
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close();
    await served.close();
  });
  afterAll(() => browser?.close());

  const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
  const passTime = async () => {
    await served.served.settle();
    await served.served.clock.advance(1_000);
  };
  /** Expects an accessible page without horizontal scrolling, and saves a picture of it. */
  const look = async (page: Page, name: string) => {
    await page.screenshot({ path: join(pictures, `${name}.png`), fullPage: true });
    expect(await findBarriers(page)).toEqual([]);
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
  };

  test('sees only the declared parts of a configuration', async () => {
    const { page } = await visit(browser, served, '#/configuration', { width: 1920 });
    const hosts = await page.getByRole('table', { name: 'Hosts and their configuration' }).innerText();
    expect(hosts).toContain('/etc/hosts');
    expect(hosts).not.toContain('firewall');
  });

  test.each(Object.entries(visitors))('applies a changed cluster.toml (%s)', async (size, visitor) => {
    const { page } = await visit(browser, served, '#/configuration', visitor);
    const declared = () => served.served.apiOptions.coordination.current().state.declaration?.cluster;
    await press(page, 'Load the existing cluster');
    const text = page.getByLabel('cluster.toml', { exact: true });
    await expect.poll(() => text.inputValue(), { timeout: 10_000 }).not.toBe('');
    const before = await text.inputValue();

    await text.fill(`adress = "x"\n${before}`);
    await press(page, 'Preview changes');
    await page.getByText(/^line 1, column 1: unknown key adress/).waitFor();

    const web = '[[clients]]\nname = "web1"\naddress = "10.0.0.21"\n';
    const file = { name: 'cluster.toml', mimeType: 'text/plain', buffer: Buffer.from(before + web) };
    await page.getByLabel('Choose a file').setInputFiles(file);
    // A browser ignores the choice of the file that the field still has.
    expect(await page.getByLabel('Choose a file').inputValue()).toBe('');
    await press(page, 'Preview changes');
    await page.getByText('the client web1 (10.0.0.21) is declared').waitFor();
    await look(page, `apply-${size}`);
    expect(declared()?.clients).toEqual([]);
    await press(page, 'Apply');
    await page.getByRole('status').getByText('Applied').waitFor();
    expect(declared()?.clients).toMatchObject([{ name: 'web1' }]);

    await text.fill(before);
    await press(page, 'Preview changes');
    await page.getByLabel('Remove web1').click();
    await press(page, 'Apply');
    await page.getByRole('status').getByText('Applied').waitFor();
    expect(declared()?.clients).toEqual([]);
  });

  test.each(Object.entries(visitors))('creates, enlarges and deletes a share (%s)', async (size, visitor) => {
    const { page } = await visit(browser, served, '#/shares', visitor);
    const shares = () => served.served.apiOptions.coordination.current().state.shares;
    const find = () => shares().find(({ name }) => name === 'drafts');
    await press(page, 'Create share');
    await page.getByLabel('Name').fill('drafts');
    await page.getByLabel('Volume').selectOption('home');
    await page.getByLabel('Size').fill('much');
    await page.getByLabel('Clients').fill('10.0.6.0/24, 10.0.7.9');
    await press(page, 'Create share');
    await page
      .getByRole('alert')
      .getByText(/^Size must be/)
      .waitFor();
    await page.getByLabel('Size').fill('100GiB');
    await look(page, `new-share-${size}`);
    await press(page, 'Create share');
    await passTime();
    await page.getByRole('link', { name: 'drafts' }).click();
    expect(find()).toMatchObject({ size: 100 * 1024 ** 3, allow: ['10.0.6.0/24', '10.0.7.9'] });

    await press(page, 'Change');
    await page.getByLabel('Size').fill('200GiB');
    await press(page, 'Save share');
    await page.getByRole('button', { name: 'Save share' }).waitFor({ state: 'detached' });
    expect(find()?.size).toBe(200 * 1024 ** 3);

    await press(page, 'Delete');
    await page.getByText('Delete drafts?').waitFor();
    await press(page, 'Delete');
    await page.getByRole('heading', { level: 1, name: 'Shares' }).waitFor();
    expect(find()).toBeUndefined();
  });

  test.each(Object.entries(visitors))(
    'sees the clients that a change cuts off (%s)',
    async (size, visitor) => {
      await served.close();
      served = await servePage(withConnected(shownState(), ['10.0.5.7']), files);
      const { page } = await visit(browser, served, '#/configuration', visitor);
      const risk = page.getByRole('note', { name: 'Risks' }).getByText('10.0.5.7 is connected');
      await press(page, 'Load the existing cluster');
      const text = page.getByLabel('cluster.toml', { exact: true });
      await expect.poll(() => text.inputValue(), { timeout: 10_000 }).not.toBe('');
      await text.fill((await text.inputValue()).replace('allow = [ "*" ]', 'allow = []'));
      await press(page, 'Preview changes');
      await risk.waitFor();

      const clients = () => served.served.apiOptions.coordination.current().state.shares[0]?.allow;
      await page.goto(`${served.url}/#/shares/photos`);
      await press(page, 'Change');
      await page.getByLabel('Clients').fill('10.0.6.7');
      await press(page, 'Save share');
      await risk.waitFor();
      await look(page, `share-risks-${size}`);
      expect(clients()).toEqual(['10.0.5.0/24']);
      await press(page, 'Save share anyway');
      await page.getByLabel('Clients').waitFor({ state: 'detached' });
      expect(clients()).toEqual(['10.0.6.7']);
    },
  );

  test('keeps the files that a deleted share has left, and deletes a share with its files', async () => {
    const { page } = await visit(browser, served, '#/shares');
    const changes = () => served.served.apiOptions.coordination.current().state.shareChanges;
    await press(page, 'Create share');
    await page.getByLabel('Name').fill('drafts');
    await page.getByLabel('Volume').selectOption('home');
    await page.getByLabel('Size').fill('1GiB');
    await press(page, 'Create share');
    await page.getByLabel('Size').waitFor({ state: 'detached' });
    // Only a server can find the files.
    await page.route('**/v1/shares/drafts', async (route) => {
      if (route.request().method() !== 'GET') return route.continue();
      const failure = 'it has files already: to keep them in the share, create it with --use-files';
      const share = await (await route.fetch()).json();
      await route.fulfill({ json: { ...share, failure, standing: { ...share.standing, reason: failure } } });
    });
    await page.goto(`${served.url}/#/shares/drafts`);
    await page.getByText('to keep them in the share, choose “Keep existing files”').waitFor();
    await press(page, 'Keep existing files');
    await expect.poll(() => changes()?.adopted, { timeout: 30_000 }).toContain('drafts');

    await press(page, 'Delete with files');
    await page.getByText('They cannot be restored').waitFor();
    await page.getByRole('button', { name: /^Delete with files/ }).click();
    await page.getByRole('heading', { level: 1, name: 'Shares' }).waitFor();
    expect(changes()?.deleted).toMatchObject([{ name: 'drafts', deletesFiles: true }]);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });

  describe('with a chat', () => {
    let chat: Server;
    let url: string;
    const received: string[] = [];
    beforeAll(async () => {
      chat = createServer((request, response) => {
        received.push(request.url ?? '');
        response.end();
      });
      await new Promise<void>((resolve) => void chat.listen(0, '127.0.0.1', resolve));
      url = `http://127.0.0.1:${(chat.address() as AddressInfo).port}/hooks/s3cret`;
    });
    afterAll(() => {
      chat.closeAllConnections();
      chat.close();
    });

    test.each(Object.entries(visitors))(
      'adds, changes, tests and removes a notification target (%s)',
      async (size, visitor) => {
        const { page } = await visit(browser, served, '#/notifications', visitor);
        await press(page, 'Add target');
        await page.getByLabel('Name').fill('chat');
        await page.getByLabel('URL').fill('chat.example');
        await press(page, 'Save target');
        await page.getByRole('alert').getByText('URL must be an address like').waitFor();
        await page.getByLabel('URL').fill(url);
        await look(page, `target-${size}`);
        await press(page, 'Save target');
        await passTime();

        await press(page, 'Change');
        expect(await page.getByLabel('URL').inputValue()).toBe('');
        await page.getByLabel('Findings', { exact: true }).selectOption('critical only');
        await press(page, 'Save target');
        await page.getByRole('button', { name: 'Save target' }).waitFor({ state: 'detached' });
        expect(served.served.notifying.own().get('chat')?.webhook).toMatchObject({
          url,
          severity: 'critical',
        });

        await press(page, 'Send test');
        await page.getByRole('status').getByText('delivered').waitFor();
        expect(received.at(-1)).toBe('/hooks/s3cret');
        expect(await page.content()).not.toContain('s3cret');

        await press(page, 'Remove');
        await press(page, 'Remove');
        await passTime();
        await page.getByText('No notification targets').waitFor();
      },
    );
  });

  test.each(Object.entries(visitors))('sees all times in UTC, also later (%s)', async (size, visitor) => {
    const { page } = await visit(browser, served, '#/journal?all=true', { ...visitor, zone: 'Asia/Tokyo' });
    const time = page.locator('.journal time').first();
    await time.getByText(/19:00:0\d$/).waitFor();
    if (size === 'phone') await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByLabel('Time zone').selectOption('UTC');
    await time.getByText(/10:00:0\d$/).waitFor();
    await page.reload();
    await time.getByText(/10:00:0\d$/).waitFor();
    await page.getByLabel('from').fill('2026-11-21T09:30');
    expect(decodeURIComponent(page.url())).toContain('from=2026-11-21T09:30Z');
    if (size === 'phone') await page.getByRole('button', { name: 'Menu' }).click();
    await look(page, `time-zone-${size}`);
    await page.getByLabel('Time zone').selectOption('local');
    expect(await page.getByLabel('from').inputValue()).toBe('2026-11-21T18:30');
  });
});

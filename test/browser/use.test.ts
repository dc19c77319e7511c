// What people do with the page: sign in, approve a plan, watch what happens, and learn that the coordinator is gone.
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { DashboardFile } from '../../coordinator/api/dashboard-files.ts';
import { alikeServers, buildState } from '../support/clusters/cluster-builder.ts';
import { look } from './look.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, type ServedPage, servePage } from './serve-page.ts';
import { shownState } from './shown-cluster.ts';

describe.skipIf(missingForBrowser() !== null)('who uses the page', () => {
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

  /** Another operator cancels the pending plan. */
  const cancelElsewhere = async () => {
    const headers = { authorization: `Bearer ${served.tokens.operator}` };
    const url = '/v1/plans/grow-films-20261121t100000z/cancel';
    await served.served.api.inject({ method: 'POST', url, payload: {}, headers });
  };

  /** The loop notices, and subscribers get an event. */
  const passTime = async () => {
    await served.served.settle();
    await served.served.clock.advance(1_000);
  };

  test('is asked for a token, told what is wrong with it, and let in with a good one', async () => {
    const { page } = await visit(browser, served, '', { token: null });
    await page.getByLabel('Token').fill('nonsense');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('alert').getByText('unknown token; it may have been revoked').waitFor();
    await page.getByLabel('Token').fill(served.tokens.viewer);
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByText('viewer, viewer').waitFor();
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Token').waitFor();
  });

  test('approves a plan, and sees it run', async () => {
    const { page } = await visit(browser, served, '#/plans/grow-films-20261121t100000z');
    await page.getByRole('button', { name: 'Approve' }).click();
    await passTime();
    await page.getByText('approved by admin from 127.0.0.1').first().waitFor();
    await page.getByText('in progress').first().waitFor();
    await page.getByText('ordered: create the brick directory').first().waitFor();
    expect(served.served.orders.map(({ step }) => step.kind)).toEqual(Array(3).fill('make-brick-directory'));
  });

  test('sees no step in progress in a plan that has ended', async () => {
    const { page } = await visit(browser, served, '#/plans/grow-films-20261121t100000z');
    await page.getByRole('button', { name: 'Approve' }).click();
    await passTime();
    await page.getByText('in progress').first().waitFor();
    await cancelElsewhere();
    // No server answers, so the plan ends when its orders have expired.
    await served.served.clock.advance(20 * 60_000);
    await page.reload();
    await page.getByText('interrupted').first().waitFor();
    expect(await page.locator('.steps').getByText('in progress').count()).toBe(0);
  });

  test('sees no action that the role forbids', async () => {
    const { page } = await visit(browser, served, '', { token: served.tokens.viewer });
    await page.getByText('pending approval').first().waitFor();
    expect(await page.getByRole('button', { name: 'Approve' }).count()).toBe(0);
  });

  test('sees how far the copy in the other cluster is behind, and what to run', async () => {
    const { page } = await visit(browser, served, '#/volumes/films?tab=protection');
    const session = page.getByRole('region', { name: 'Geo-replication' });
    await session.getByText('to root@backup1::copy', { exact: true }).waitFor();
    await session.getByText('changes not copied for 20m').waitFor();
    await session.getByText('no differences in 16 compared files').waitFor();
    await session.getByText(/^mortar repair replication-behind /).waitFor();
  });

  test('finds the space, the health and the mount command of a volume without scrolling', async () => {
    const { page } = await visit(browser, served, '#/volumes/films');
    await page.getByRole('region', { name: 'Health' }).getByRole('button', { name: 'Approve' }).waitFor();
    const mount = page.getByRole('region', { name: 'Mount' });
    expect(await mount.innerText()).toMatch(/\/etc\/hosts:\s+10\.0\.0\.1 gluster1.*mount -t glusterfs/s);
    const { y, height } = (await mount.locator('pre').last().boundingBox()) ?? { y: Infinity, height: 0 };
    expect(y + height).toBeLessThan(900);
  });

  test('opens the menu on a phone, which closes after a choice', async () => {
    const { page } = await visit(browser, served, '', { width: 390 });
    const disks = page.getByRole('list', { name: 'Cluster' }).getByRole('link', { name: 'Disks' });
    expect(await disks.count()).toBe(0);
    await page.getByRole('button', { name: 'Menu' }).click();
    await look(page, 'menu');
    await page.setViewportSize({ width: 390, height: 900 });
    await disks.click();
    await page.getByRole('heading', { level: 1, name: 'Disks' }).waitFor();
    await disks.waitFor({ state: 'detached' });
    expect(await page.evaluate('document.activeElement.tagName')).toBe('MAIN');
  });

  test('mutes a finding, and takes that back', async () => {
    const { page } = await visit(browser, served, '#/findings?code=brick-down');
    await page.getByText('Mute', { exact: true }).click();
    await page.getByLabel('Reason').fill('its disk comes on Monday');
    await page.getByRole('button', { name: 'Mute this finding' }).click();
    await passTime();
    await page.getByRole('cell', { name: 'its disk comes on Monday' }).waitFor();
    await page.getByRole('button', { name: 'Unmute' }).click();
    await passTime();
    await page.getByText('Mute', { exact: true }).waitFor();
  });

  test('finds the server that is in trouble, and in the mesh the way that is cut', async () => {
    await served.close();
    served = await servePage(shownState({ isCut: true }), files);
    const { page } = await visit(browser, served, '#/servers');
    await page.getByRole('row').filter({ hasText: 'gluster5' }).getByText('critical').waitFor();
    await page.getByRole('link', { name: 'dc1/rack1' }).click();
    await page.getByRole('heading', { name: 'Servers in dc1/rack1' }).waitFor();
    await page.getByRole('link', { name: 'gluster5' }).waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'Mesh' }).click();
    const cell = (name: string) => page.getByRole('cell', { name, exact: true });
    expect(await cell('gluster2 to gluster6: unreachable').textContent()).toBe('×');
    expect(await cell('gluster6 to gluster2: answers').textContent()).toBe('·');
  });

  test('lets a server join, finds that in the audit log, and takes it back', async () => {
    const { page } = await visit(browser, served, '#/servers');
    const add = page.getByRole('button', { name: 'Add server' });
    await add.click();
    await page.getByRole('button', { name: 'Create join token' }).click();
    await page.getByText(/^echo \S+ \| mortar-agent join -$/).waitFor();
    await look(page, 'add-server');
    await page.getByRole('button', { name: 'Close' }).click();
    await add.waitFor();
    expect(await focused(page)).toBe('Add server');
    await passTime();
    await page.getByRole('link', { name: 'Access' }).click();
    const row = page.getByRole('row').filter({ hasText: 'any new server' });
    await row.getByRole('button', { name: 'Revoke' }).click();
    await row.getByText('Revoke this join token?').waitFor();
    await row.getByRole('button', { name: 'Revoke' }).click();
    await passTime();
    await page.getByRole('cell', { name: 'any new server' }).waitFor({ state: 'detached' });
    await page.getByRole('link', { name: 'Audit' }).click();
    await page.getByRole('cell', { name: 'create join token' }).waitFor();
    await page.getByRole('cell', { name: 'revoke join token' }).waitFor();
  });

  test('sees what others do without asking', async () => {
    const { page } = await visit(browser, served, '#/plans');
    await page.getByRole('cell', { name: 'pending approval', exact: true }).waitFor();
    await cancelElsewhere();
    await passTime();
    await page.getByRole('cell', { name: 'cancelled', exact: true }).waitFor();
  });

  test('is told when the coordinator is gone, keeps what was there, and is told when it is back', async () => {
    const { page } = await visit(browser, served, '#/volumes');
    await page.getByRole('link', { name: 'films' }).waitFor();
    await served.close();
    const banner = page.getByText('Disconnected for');
    await banner.waitFor();
    expect(await page.getByRole('link', { name: 'films' }).isVisible()).toBe(true);
    served = await servePage(shownState(), files, { isOpen: true, port: Number(new URL(served.url).port) });
    await page.evaluate("sessionStorage.removeItem('mortar-token')");
    await banner.waitFor({ state: 'detached' });
  });

  test('sees old data of a screen only without a connection, and with its age, also while requests hang', async () => {
    const { page } = await visit(browser, served, '#/volumes');
    await page.getByRole('link', { name: 'films' }).waitFor();
    await page.getByRole('link', { name: 'Journal', exact: true }).click();
    await page.locator('main:not(:has(.loading))', { hasText: 'Journal' }).waitFor();
    await page.route(/\/v1\/(?!events)/, () => {});
    await page.clock.setSystemTime(Date.now() + 60_000);
    await page.goBack();
    await page.locator('main:has(.loading)', { hasText: 'Volumes' }).waitFor();
    expect(await page.getByRole('link', { name: 'films' }).count()).toBe(0);
    // A screen that was never open has nothing to recall.
    await page.goto(`${served.url}/#/shares`);
    await page.getByRole('heading', { level: 1, name: 'Shares' }).waitFor();
    await served.close();
    const banner = page.locator('.banner', { hasText: 'Disconnected for' });
    expect(await banner.innerText()).not.toContain('(read');
    await page.goBack();
    await banner.getByText(/\(read /).waitFor();
    served = await servePage(shownState(), files);
  });

  test('gets links to the other coordinators when its own is gone', async () => {
    const { page } = await visit(browser, served, '#/volumes');
    const members = [served.url, 'https://10.0.0.2:7480', undefined].map((url, index) => ({
      ...{ name: `mortar${index + 1}`, state: 'follower', lag: 0, version: null, url },
    }));
    await page.route('**/v1/health*', async (route) => {
      const health = await route.fetch().then(
        (response) => response.json(),
        () => null,
      );
      const coordinators = { leader: 'mortar1', answeredBy: 'mortar1', members };
      await (health === null ? route.abort() : route.fulfill({ json: { ...health, coordinators } }));
    });
    await page.reload();
    await page.getByRole('link', { name: 'films' }).waitFor();
    await served.close();
    await page.getByText('Try another coordinator: mortar2, mortar3.').waitFor();
    const link = page.getByRole('link', { name: /^mortar\d/ });
    expect(await link.getAttribute('href')).toBe('https://10.0.0.2:7480/#/volumes');
    served = await servePage(shownState(), files);
  });

  test('previews a rebalance, with the fill of each subvolume before and after', async () => {
    await served.close();
    const servers = alikeServers(1, { b1: { freePercent: 10 }, b2: { freePercent: 90 } });
    const volumes = {
      films: { kind: 'distribute' as const, bricks: ['gluster1:b1/films', 'gluster1:b2/films'] },
    };
    served = await servePage(buildState({ servers, volumes }), files);
    const { page } = await visit(browser, served, '#/volumes/films?tab=capacity');
    await page.getByRole('button', { name: 'Preview rebalance' }).click();
    const table = page.getByRole('table', { name: 'Subvolumes before and after the rebalance' });
    await table.getByRole('row', { name: /^1 100 GiB 90% 50% -40 GiB$/ }).waitFor();
    await page.getByRole('button', { name: 'Create plan' }).click();
    await page.getByText('rebalance films').first().waitFor();
  });

  test('needs no mouse', async () => {
    const { page } = await visit(browser, served, '');
    await page.getByRole('button', { name: 'Approve' }).waitFor();
    await page.keyboard.press('Tab');
    expect(await focused(page)).toBe('Skip to content');
    await tabTo(page, 'films');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'films' }).waitFor();
    await tabTo(page, 'Capacity');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Expansion status' }).waitFor();
    await tabTo(page, 'Preview expansion');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Create plan' }).waitFor();
  });
});

const focused = (page: Page) => page.evaluate('document.activeElement.textContent');

/** Presses the tabulator until the focus is on what is called `name`. */
async function tabTo(page: Page, name: string): Promise<void> {
  for (let presses = 0; presses < 60; presses += 1) {
    if ((await focused(page)) === name) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`the tabulator never comes to "${name}"`);
}

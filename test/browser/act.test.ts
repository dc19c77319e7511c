// The changes that operators make on the page: each button, and what the coordinator then has.
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { DashboardFile } from '../../coordinator/api/dashboard-files.ts';
import type { State } from '../../coordinator/core/cluster/state.ts';
import { defaultPolicy } from '../../shared/model/policy/policy.ts';
import { alikeServers, buildState } from '../support/clusters/cluster-builder.ts';
import { cluster } from '../support/plans/decided-growth.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, type ServedPage, servePage } from './serve-page.ts';
import { shownState } from './shown-cluster.ts';

const looks = [
  ['on a phone in dark mode', { width: 390, scheme: 'dark' }],
  ['on a wide screen', { width: 1920, scheme: 'light' }],
] as const;

describe.skipIf(missingForBrowser() !== null).each(looks)('an operator %s', (_, look) => {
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

  const open = async (address: string): Promise<Page> => (await visit(browser, served, address, look)).page;
  const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
  const state = () => served.served.apiOptions.coordination.current().state;
  const passTime = async () => {
    await served.served.settle();
    await served.served.clock.advance(1_000);
  };
  const serveInstead = async (other: State) => {
    await served.close();
    served = await servePage(other, files);
  };

  test('freezes all changes with a reason, and resumes them', async () => {
    const page = await open('');
    await press(page, 'Freeze changes');
    await page.getByLabel('Reason for the freeze').fill('new switch');
    await press(page, 'Freeze');
    await passTime();
    await page.getByText('Changes are frozen').waitFor();
    expect(state().intent).toMatchObject({ isFrozen: true, freezeReason: 'new switch' });
    await page.getByText('The plan cannot be approved now').waitFor();
    expect(await page.getByRole('button', { name: 'Approve' }).count()).toBe(0);
    await press(page, 'Resume changes');
    await passTime();
    await page.getByText('Changes are frozen').waitFor({ state: 'detached' });
    expect(state().intent.isFrozen).toBe(false);
    await page.getByRole('button', { name: 'Approve' }).waitFor();
  });

  test('sees on the screen of a plan, which is requested once, when it cannot be approved', async () => {
    const page = await open('#/plans/grow-films-20261121t100000z');
    await page.getByRole('button', { name: 'Approve' }).waitFor();
    await page.locator('main:not(:has(.loading))').waitFor();
    const paths = await page.evaluate<string[]>(
      "performance.getEntriesByType('resource').map(({ name }) => name)",
    );
    expect(paths.filter((path) => path.includes('/v1/plans/'))).toHaveLength(1);
    await press(page, 'Freeze changes');
    await press(page, 'Freeze');
    await passTime();
    await page.getByText('Cannot be approved now: ').waitFor();
  });

  test('finds a brick from every screen with the key /', async () => {
    const page = await open('#/journal');
    await page.keyboard.press('/');
    await page.keyboard.type('b1/scr');
    await page.getByRole('link', { name: 'brick gluster5:/bricks/b1/scratch', exact: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'scratch' }).waitFor();
  });

  test('sees the effect of a policy before saving it, and why another one is refused', async () => {
    const page = await open('#/policy/archive');
    await page.getByLabel('Free space threshold (%)').fill('70');
    await page.keyboard.press('Tab');
    await page
      .getByText('Free space after an expansion (%) (40) must be above “Free space threshold (%)” (70)')
      .waitFor();
    expect(await page.getByRole('button', { name: 'Save changes' }).count()).toBe(0);
    await press(page, 'Discard');
    await page.getByLabel('Mode', { exact: true }).selectOption('plan');
    await page.getByRole('list', { name: 'Effect of the changes' }).getByText('monitoring only').waitFor();
    expect(state().policies.get('archive' as never)?.mode).toBe('off');
    await press(page, 'Save changes');
    await page.getByRole('button', { name: 'Save changes' }).waitFor({ state: 'detached' });
    expect(state().policies.get('archive' as never)?.mode).toBe('plan');
    await passTime();
    if (look.width === 390) await page.getByRole('button', { name: 'Menu' }).click();
    await page.getByRole('link', { name: 'Audit' }).click();
    await page.getByText('mode: off → plan').waitFor();
  });

  test('is warned before saving a policy that moves files without approval', async () => {
    const limits = { ...defaultPolicy.limits, maxBricks: 12 };
    await serveInstead(buildState(cluster(50), { policies: { vol1: { limits, rebalance: 'data' } } }));
    const page = await open('#/policy/vol1');
    await page.getByLabel('Mode', { exact: true }).selectOption('auto');
    const warning = await page.getByText('can be moved without approval').textContent();
    expect(warning).toMatch(/can lose that change.*mortar policy vol1 --set rebalance=layout$/);
  });

  test('replaces a dead brick from the overview', async () => {
    const servers = { ...alikeServers(4, { b1: {}, b2: {} }), gluster1: { b1: { isDown: true } } };
    const bricks = [1, 2, 3].map((number) => `gluster${number}:b1/films`);
    await serveInstead(
      buildState({ servers, volumes: { films: { kind: 'replicate', members: 3, bricks } } }),
    );
    const page = await open('');
    await press(page, 'Replace brick …');
    await press(page, 'Create plan');
    await page.getByRole('heading', { level: 1, name: 'replace gluster1:/bricks/b1/films' }).waitFor();
    expect([...state().plans.values()].map(({ plan }) => plan.goal.kind)).toEqual(['replace-brick']);
  });

  test('learns why a server cannot be retired, and starts its maintenance', async () => {
    const page = await open('#/servers/gluster4');
    await press(page, 'Retire server …');
    await page.getByText(/gluster4 cannot be retired/).waitFor();
    await press(page, 'Close');
    await page.getByLabel('Reason for the maintenance').fill('new kernel');
    await press(page, 'Start maintenance');
    await passTime();
    await page.getByRole('button', { name: 'End maintenance' }).waitFor();
    expect(state().intent.maintenance).toMatchObject({ server: 'gluster4', reason: 'new kernel' });
    await press(page, 'End maintenance');
    await passTime();
    await page.getByRole('button', { name: 'Start maintenance' }).waitFor();
    expect(state().intent.maintenance).toBeUndefined();
  });

  test.each([
    ['#/volumes/films?tab=capacity', 'Preview expansion', 'expand films'],
    ['#/volumes/films?tab=capacity', 'Preview rebalance', 'rebalance films'],
    ['#/volumes/films?tab=capacity', 'Preview shrink', 'remove a brick from films'],
    ['#/servers/gluster2', 'Retire server …', 'retire gluster2'],
  ])('opens %s, creates a plan with "%s" and approves it', async (address, button, purpose) => {
    const disks = { b1: { freePercent: 60 }, b2: { freePercent: 90 }, b3: {} };
    const servers = alikeServers(2, disks);
    const bricks = ['gluster1:b1/films', 'gluster1:b2/films'];
    await serveInstead(buildState({ servers, volumes: { films: { kind: 'distribute', bricks } } }));
    const page = await open(address);
    await press(page, button);
    await press(page, 'Create plan');
    await page.getByRole('heading', { level: 1, name: purpose }).waitFor();
    await press(page, 'Approve');
    await expect
      .poll(() => [...state().plans.values()].map(({ status }) => status), { timeout: 30_000 })
      .toEqual(['running']);
    await passTime();
    await page.getByText('approved by admin').first().waitFor();
  });

  test('sees the retirement of a server on its page', async () => {
    const servers = alikeServers(2, { b1: { freePercent: 60 }, b2: { freePercent: 90 }, b3: {} });
    await serveInstead(
      buildState({ servers, volumes: { films: { kind: 'distribute', bricks: ['gluster1:b1/films'] } } }),
    );
    const page = await open('#/servers/gluster2');
    await press(page, 'Retire server …');
    await press(page, 'Create plan');
    await page.getByRole('heading', { level: 1, name: 'retire gluster2' }).waitFor();
    await page.goBack();
    await page.getByRole('link', { name: 'retire gluster2' }).waitFor();
    expect(await page.getByRole('button', { name: 'Retire server …' }).count()).toBe(0);
  });

  test('creates a share with NFS, and sees why clients cannot use that yet', async () => {
    const page = await open('#/shares');
    await press(page, 'Create share');
    await page.getByLabel('Name', { exact: true }).fill('music');
    await page.getByLabel('Volume').selectOption('archive');
    await page.getByLabel('Size').fill('1 TiB');
    await page.getByLabel('Clients').fill('10.0.5.0/24, 10.0.6.7');
    await page.getByLabel('NFS').selectOption('yes');
    await page.getByLabel('Owner').fill('1000:100');
    await press(page, 'Create share');
    await page.getByText('archive is open to all hosts now').waitFor();
    await press(page, 'Create share anyway');
    const created = () => passTime().then(() => state().shares.find(({ name }) => name === 'music'));
    await expect.poll(created, { timeout: 30_000 }).toMatchObject({
      volume: 'archive',
      nfs: true,
      allow: ['10.0.5.0/24', '10.0.6.7'],
      rootSquash: true,
      owner: '1000:100',
    });
    await page.goto(`${served.url}/#/shares/music`);
    await page.getByText('root on an NFS client is the user 65534').waitFor();
    await page.getByText('NFS does not work yet: there is no NFS gateway').waitFor();
  });

  test('creates an API token, and revokes it after a question', async () => {
    const page = await open('#/access');
    await page.getByLabel('Name of the token').fill('prometheus');
    await press(page, 'Create API token');
    await page.getByText(/^mortar_[0-9a-f]{12}_/).waitFor();
    await passTime();
    const row = page.getByRole('row').filter({ hasText: 'prometheus' });
    await row.getByRole('button', { name: 'Revoke' }).click();
    await row.getByText('Programs that use it lose access').waitFor();
    await row.getByRole('button', { name: 'Revoke' }).click();
    await passTime();
    await row.waitFor({ state: 'detached' });
  });

  test('tests a notification target', async () => {
    const wanted = { severity: 'warning', events: [] } as const;
    const deliver = async () => 'connection refused';
    served.served.notifying.setTargets([{ name: 'chat', address: 'https://chat.example', wanted, deliver }]);
    const page = await open('#/notifications');
    await press(page, 'Send test');
    await page.getByRole('status').getByText('connection refused').waitFor();
  });

  test('sorts volumes, and saves them as CSV', async () => {
    const page = await open('#/volumes');
    await press(page, 'Volume');
    await page.getByRole('row').nth(1).getByText('archive').waitFor();
    expect(new URL(page.url()).hash).toBe('#/volumes?order=name');
    const download = page.waitForEvent('download');
    await press(page, 'CSV');
    const file = await (await download).createReadStream();
    const lines = (await file.toArray()).join('').split('\r\n');
    expect(lines[0]).toMatch(/^volume,kind,used,/);
    expect(lines.slice(1, 5).map((line) => line.split(',')[0])).toEqual([
      'archive',
      'films',
      'home',
      'scratch',
    ]);
  });
});

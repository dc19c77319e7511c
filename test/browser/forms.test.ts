// Two people fill in forms at their own speed, in two browsers, while the servers of a real coordinator report every second.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { makeFinding } from '../../coordinator/core/health/make-finding.ts';
import { bundleDashboard } from '../../packaging/bundle-dashboard.ts';
import { type Fleet, startFleet } from '../fleet/start-fleet.ts';
import { GiB } from '../support/clusters/cluster-builder.ts';
import { look } from './look.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { typeSlowly } from './type-slowly.ts';

const patience = { timeout: 60_000 };

describe.skipIf(missingForBrowser() !== null)('a form', { timeout: 240_000 }, () => {
  let fleet: Fleet;
  let browsers: Record<'alice' | 'bob', Browser>;
  let writing: NodeJS.Timeout;
  const tokens = { alice: '', bob: '' };
  const createToken = async (name: string, role = 'admin'): Promise<string> =>
    (await fleet.send('POST', '/v1/tokens', { name, role, lifeSeconds: 3_600 })).body.text;

  beforeAll(async () => {
    await bundleDashboard();
    fleet = await startFleet({ servers: 3, disks: 4 });
    browsers = { alice: await openBrowser(), bob: await openBrowser() };
    for (const name of ['alice', 'bob'] as const) tokens[name] = await createToken(name);
    // Changes are refused until all servers have sent the results of their probes.
    const preview = () => fleet.send('POST', '/v1/volumes/archive/plans', { goal: 'stop-volume' });
    while ((await preview()).body.decision.kind !== 'proposed') await sleep(500);
    writing = setInterval(() => fleet.write('films', 0.00001), 500);
  }, 240_000);
  afterEach(async () => {
    for (const browser of Object.values(browsers))
      for (const context of browser.contexts()) await context.close();
  });
  afterAll(async () => {
    clearInterval(writing);
    for (const browser of Object.values(browsers ?? {})) await browser.close();
    await fleet?.stop();
  });

  const open = async (name: 'alice' | 'bob', address: string): Promise<Page> =>
    (await visit(browsers[name], fleet, address, { token: tokens[name] })).page;
  const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
  const type = (page: Page, label: string, text: string) => typeSlowly(field(page, label), text);
  const submit = (page: Page) => page.keyboard.press('Enter');
  const refusalOn = (page: Page) => page.waitForResponse((response) => response.status() === 409);
  /** The problem that stands at a field. */
  async function problemAt(page: Page, label: string): Promise<string> {
    const invalid = field(page, label).and(page.locator('[aria-invalid]'));
    return page.locator(`[id="${await invalid.getAttribute('aria-describedby')}"]`).innerText();
  }
  async function leaveAndReturn(page: Page): Promise<void> {
    await page.getByRole('link', { name: 'Journal', exact: true }).click();
    await page.getByRole('heading', { level: 1, name: 'Journal' }).waitFor();
    await page.goBack();
  }
  const policy = async () => (await fleet.get('/v1/volumes/films/policy')).policy;

  test('of a policy keeps each key, saves two edits on Enter, and shows exact values', async () => {
    const page = await open('alice', '#/policy/films');
    await type(page, 'Maximum number of bricks', '120');
    await type(page, 'Maximum size', '50.25 TiB');
    await leaveAndReturn(page);
    await page.reload();
    await field(page, 'Maximum size').press('Enter');
    await expect
      .poll(policy, patience)
      .toMatchObject({ limits: { maxBricks: 120, maxSizeBytes: 50.25 * 1024 * GiB } });
    await page.getByRole('button', { name: 'Discard' }).waitFor({ state: 'detached' });
    expect(await field(page, 'Maximum size').inputValue()).toBe('50.25 TiB');

    await type(page, 'Maximum number of bricks', 'many');
    expect(await problemAt(page, 'Maximum number of bricks')).toMatch(/^Maximum number of bricks must be/);
    await look(page, 'policy-problem');
    await type(page, 'Maximum number of bricks', '99');
    await submit(page);
    await expect.poll(policy, patience).toMatchObject({ limits: { maxBricks: 99 } });
  });

  test('of a policy shows the hours that come with the days of a window', async () => {
    const page = await open('alice', '#/policy');
    const window = async () => (await fleet.get('/v1/cluster')).defaults.window;
    await page.getByText('Time window (UTC)').click();
    await type(page, 'Days', 'sat');
    await submit(page);
    await page.getByText('Also saved: “Closes at” becomes 06:00.').waitFor();
    expect(await window()).toBeNull();
    // The freeze has the same version, but is not in this form.
    await fleet.send('PATCH', '/v1/cluster', { isFrozen: true });
    await page.getByText('Changes are frozen').waitFor();
    await submit(page);
    await expect.poll(window, patience).toEqual({ days: ['sat'], from: '00:00', to: '06:00' });
    await press(page, 'Resume changes');
    await type(page, 'Days', 'none');
    await page.getByText('Also saved: “Opens at” becomes none.').waitFor();
    await submit(page);
    await expect.poll(window, patience).toBeNull();
  });

  test('returns a volume to the default policy, and names the consequence of a stop', async () => {
    const page = await open('alice', '#/policy/archive');
    await press(page, 'Reset to the default policy …');
    await look(page, 'policy-reset');
    await press(page, 'Reset policy');
    await page.getByText('archive uses the default policy').waitFor();
    await page.goto(`${fleet.url}/#/volumes/archive?tab=settings`);
    await press(page, 'Preview stop');
    await page.getByRole('note', { name: 'Risks' }).getByText('archive').first().waitFor();
  });

  test('keeps a refusal that a later preview does not know, and puts a no at its field', async () => {
    const page = await open('alice', '#/policy/films');
    await page.route('**/v1/volumes/films/policy?*', (route) =>
      route.fulfill({ status: 503, json: { detail: 'no leader' } }),
    );
    await page.getByRole('textbox').first().fill('17');
    await submit(page);
    await page.getByText('with this policy').or(page.getByLabel('Effect of the changes')).waitFor();
    await page.getByRole('alert').getByText('no leader').waitFor();
    await page.goto(`${fleet.url}/#/volumes`);
    await press(page, 'Create volume');
    await type(page, 'Name', 'films');
    await submit(page);
    await expect.poll(() => field(page, 'Name').getAttribute('aria-invalid'), patience).toBe('true');
  });

  test('sets an option of a volume, and resets it', async () => {
    const option = 'performance.cache-size';
    const present = async () => (await fleet.get('/v1/volumes/archive')).options[option];
    for (const [button, value] of [
      ['Preview change', '64MB'],
      ['Preview reset', undefined],
    ] as const) {
      const page = await open('alice', '#/volumes/archive?tab=settings');
      await field(page, 'Option').fill(option);
      await field(page, 'Value').fill(value ?? '');
      for (const name of [button, 'Create plan', 'Approve']) await press(page, name);
      await page.locator('main').getByText('done', { exact: true }).first().waitFor(patience);
      await expect.poll(present, patience).toBe(value);
    }
  });

  test('of a share does not give a removed client its access back', async () => {
    const alice = await open('alice', '#/shares');
    const share = () => fleet.get('/v1/shares/team');
    await press(alice, 'Create share');
    await type(alice, 'Name', 'team');
    await type(alice, 'Size', '10.4 GiB');
    await type(alice, 'Clients', '10.0.5.1, 10.0.5.300');
    await submit(alice);
    expect(await problemAt(alice, 'Clients')).toContain('10.0.5.300');
    await type(alice, 'Clients', '10.0.5.1, 10.0.5.2');
    await submit(alice);
    await alice.getByRole('link', { name: 'team', exact: true }).click();
    await press(alice, 'Change');
    expect(await field(alice, 'Size').inputValue()).toBe('10.4 GiB');

    const bob = await open('bob', '#/shares/team');
    await press(bob, 'Change');
    await Promise.all([
      type(bob, 'Clients', '10.0.5.1'),
      field(alice, 'Clients')
        .press('End')
        .then(() => alice.keyboard.type(', 10.0.5.3', { delay: 150 })),
    ]);
    await submit(bob);
    await expect.poll(share, patience).toMatchObject({ allow: ['10.0.5.1'] });
    await Promise.all([refusalOn(alice), submit(alice)]);
    await alice.getByText('This was changed elsewhere').waitFor();
    expect(await alice.getByRole('alert').count()).toBe(0);
    await alice.getByText('Clients: now 10.0.5.1', { exact: true }).waitFor();
    expect(await field(alice, 'Clients').inputValue()).toBe('10.0.5.1, 10.0.5.2, 10.0.5.3');
    expect(await share()).toMatchObject({ allow: ['10.0.5.1'] });
    await look(alice, 'share-conflict');

    await press(alice, 'Keep my edits');
    await type(alice, 'Clients', '10.0.5.3');
    await type(alice, 'Size', '10 GiB');
    await submit(alice);
    await expect.poll(share, patience).toMatchObject({ allow: ['10.0.5.3'], sizeBytes: 10 * GiB });
  });

  test('of a target neither replaces nor revives one, and outlasts a restart of the coordinator', async () => {
    const [alice, bob] = await Promise.all([
      open('alice', '#/notifications'),
      open('bob', '#/notifications'),
    ]);
    const target = () => fleet.get('/v1/notifications/ops');
    for (const page of [alice, bob]) {
      await press(page, 'Add target');
      await type(page, 'Name', 'ops');
      await field(page, 'URL').fill(`${fleet.url}/hook`);
      await page.getByLabel('Only these findings').focus();
    }
    await submit(alice);
    await press(alice, 'Change');
    await submit(bob);
    expect(await problemAt(bob, 'Name')).toBe('the target ops already exists');
    await press(bob, 'Close');

    await type(alice, 'Only these findings', 'volume-');
    await Promise.all([fleet.inventHistory(), alice.keyboard.type('full', { delay: 500 })]);
    await alice.getByText('Disconnected for').waitFor({ state: 'detached' });
    await submit(alice);
    await expect.poll(target, patience).toMatchObject({ webhook: { codes: ['volume-full'] } });

    await alice.getByRole('button', { name: 'Save target' }).waitFor({ state: 'detached' });
    await press(alice, 'Change');
    await type(alice, 'Only these findings', 'brick-down');
    await press(bob, 'Remove');
    await press(bob, 'Remove');
    await alice.getByText('No notification targets').waitFor();
    await submit(alice);
    await alice.getByText('the target ops was removed since it was read').waitFor();
    expect(await field(alice, 'Only these findings').inputValue()).toBe('brick-down');
    expect(await fleet.has('/v1/notifications/ops')).toBe(false);
  });

  test('that disappears because another user was first leaves its text, and says so', async () => {
    const share = { name: 'gone', volume: 'archive', sizeBytes: GiB, allow: ['10.0.5.1'] };
    expect(await fleet.send('POST', '/v1/shares', share)).toMatchObject({ status: 201 });
    const [alice, bob] = await Promise.all([open('alice', '#/shares/gone'), open('bob', '#/shares/gone')]);
    const notices = (page: Page) => page.locator('.banner', { hasText: 'Not saved' });
    for (const page of [alice, bob]) {
      await press(page, 'Freeze changes');
      await type(page, 'Reason for the freeze', page === bob ? 'mine' : 'hers');
    }
    await submit(alice);
    await notices(bob).getByText('Reason for the freeze: mine').waitFor();
    expect(await notices(alice).count()).toBe(0);
    await press(alice, 'Resume changes');
    expect(await field(bob, 'Reason for the freeze').inputValue()).toBe('mine');
    expect(await notices(bob).count()).toBe(0);

    await press(bob, 'Change');
    await type(bob, 'Size', '7 GiB');
    await leaveAndReturn(bob);
    await field(bob, 'Size').waitFor();
    await press(alice, 'Delete');
    await alice
      .locator('button.grave', { hasText: /^Delete( anyway)?$/ })
      .and(alice.locator(':has(+ button)'))
      .click();
    await notices(bob).getByText('Size: 7 GiB').waitFor(patience);
    await bob.getByRole('link', { name: 'Go to the list' }).waitFor();
    await look(bob, 'unsaved-edits');
    await press(bob, 'Discard my edits');
    await notices(bob).waitFor({ state: 'detached' });
  });

  test('of a mute keeps the cursor while its finding changes, and its text if another user mutes first', async () => {
    const page = await open('bob', '');
    const { items } = await fleet.get('/v1/findings');
    let [round, mutedUntil] = [0, null as number | null];
    const finding = { ...makeFinding('volume-full', 'films', ''), since: Date.now() };
    await page.route('**/v1/findings?*', (route) => {
      round += 1;
      const changed = { ...finding, sentence: `films is full, round ${round}`, mutedUntil };
      return route.fulfill({ json: { items: [changed, ...items], next: null } });
    });
    const announce = async (isFrozen: boolean) => {
      const next = round + 1;
      await fleet.send('PATCH', '/v1/cluster', { isFrozen });
      await expect.poll(() => round, patience).toBeGreaterThanOrEqual(next);
    };
    await page.goto(`${fleet.url}/#/findings`);
    const card = page.locator('.finding', { hasText: 'is full, round' });
    await card.getByText('Mute', { exact: true }).click();
    await typeSlowly(card.getByLabel('Reason'), 'new ');
    await announce(true);
    await page.keyboard.type('disks', { delay: 150 });
    mutedUntil = Date.now() + 60_000;
    await announce(false);
    await page.locator('.banner').getByText('Reason: new disks').waitFor();
  });

  test('of the cluster file outlasts a link, and does not undo a later declaration', async () => {
    const page = await open('alice', '#/configuration');
    await press(page, 'Load the existing cluster');
    const text = field(page, 'cluster.toml');
    await expect.poll(() => text.inputValue(), patience).not.toBe('');
    await text.press('ControlOrMeta+Home');
    await page.keyboard.type('# mine\n', { delay: 150 });
    await leaveAndReturn(page);
    expect(await text.inputValue()).toMatch(/^# mine\n/);
    await press(page, 'Load the existing cluster');
    await press(page, 'Restore the earlier text');
    expect(await text.inputValue()).toMatch(/^# mine\n/);

    const { cluster } = await fleet.get('/v1/cluster/export');
    const theirs = { ...cluster, clients: [{ name: 'web1', address: '10.0.9.1' }] };
    expect((await fleet.send('PUT', '/v1/cluster/declared', { cluster: theirs })).status).toBe(200);
    await page.getByText('This was changed elsewhere').waitFor();
    await press(page, 'Preview changes');
    await page.getByLabel('Remove web1').click();
    await Promise.all([refusalOn(page), press(page, 'Apply')]);
    expect((await fleet.get('/v1/cluster/declared')).cluster.clients).toHaveLength(1);
  });

  test('submits on Enter, with its problems at its fields', async () => {
    const page = await open('alice', '#/access');
    await type(page, 'Name of the token', 'bob');
    await submit(page);
    expect(await problemAt(page, 'Name of the token')).toBe('the token bob already exists');
    await type(page, 'Name of the token', 'carol');
    await submit(page);
    await page.getByText('Token for carol').waitFor();
    await type(page, 'Servers', 'x');
    await submit(page);
    expect(await problemAt(page, 'Servers')).toMatch(/^Servers must be/);

    await page.getByRole('link', { name: 'Volumes', exact: true }).click();
    await press(page, 'Create volume');
    await submit(page);
    expect(await problemAt(page, 'Name')).toBe('Name is missing');
    await type(page, 'Name', 'music');
    await type(page, 'Size', 'big');
    await leaveAndReturn(page);
    await field(page, 'Size').press('Enter');
    expect(await problemAt(page, 'Size')).toMatch(/^invalid size "big"/);
    await type(page, 'Size', '1 GiB');
    await submit(page);
    await page.locator('.preview-card').getByText('music').first().waitFor();

    await press(page, 'Freeze changes');
    await field(page, 'Reason for the freeze').fill('switch'.repeat(60));
    await submit(page);
    await page.getByText('Changes are frozen').waitFor();
    await look(page, 'long-freeze');
    await press(page, 'Resume changes');
    await page.getByText('Changes are frozen').waitFor({ state: 'detached' });
  });

  test('that filters keeps the cursor in the middle of its text', async () => {
    const page = await open('alice', '#/audit');
    await type(page, 'Caller', 'ae');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.type('lic', { delay: 150 });
    expect(await field(page, 'Caller').inputValue()).toBe('alice');
    expect(page.url()).toContain('who=alice');
  });

  test('of the search takes an Enter before its results', async () => {
    const page = await open('alice', '');
    await page.route('**/v1/search*', (route) => sleep(500).then(() => route.continue()));
    await field(page, 'Search everything').fill('gluster2');
    await submit(page);
    await page.getByRole('heading', { level: 1, name: 'gluster2' }).waitFor();
  });

  test('for the sign-in names an invisible character', async () => {
    const { page } = await visit(browsers.bob, fleet, '', { token: null });
    await press(page, 'Sign in');
    await field(page, 'Token').fill(`${tokens.bob}\u200b`);
    await submit(page);
    await page.getByRole('alert').getByText('invisible or invalid character (U+200B)').waitFor();
    await field(page, 'Token').fill(tokens.bob);
    await submit(page);
    await page.getByText('bob, admin').waitFor();
  });

  test('is in a frame that names an unavailable page and a failed request', async () => {
    const token = await createToken('dave', 'viewer');
    const { page } = await visit(browsers.bob, fleet, '#/audit', { token });
    await page.getByText('Audit needs the role admin, and you have the role viewer.').waitFor();
    await page.goto(`${fleet.url}/#/volums`);
    await page.getByText('There is no page “volums”.').waitFor();

    await page.goto(`${fleet.url}/#/volumes/films?tab=settings`);
    await page.getByRole('heading', { name: 'Options' }).waitFor();
    await page.setViewportSize({ width: 390, height: 400 });
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    await page.route('**/v1/volumes/films', (route) =>
      route.fulfill({ status: 503, json: { detail: 'the store is busy' } }),
    );
    const banner = page.getByText('Some data below is out of date');
    expect((await banner.boundingBox())?.y).toBeGreaterThanOrEqual(0);
    await page.getByText('the store is busy').waitFor();
    await page.unrouteAll();
    await banner.waitFor({ state: 'detached' });
  });
});

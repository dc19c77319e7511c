// The screen of a volume shows how to read a snapshot, and plans its deletion.
import { expect, onTestFinished, test } from 'vitest';
import { snapshotFrom, stateWithSnapshots } from '../support/clusters/volume-snapshots.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)(
  'a snapshot is opened and deleted',
  { timeout: 300_000 },
  async () => {
    const snapshots = [snapshotFrom(5, { name: 'last-week', isScheduled: false }), snapshotFrom(0)];
    const served = await servePage(stateWithSnapshots(snapshots), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const { page } = await visit(browser, served, '#/volumes/vol1?tab=protection', {
      width: 1400,
      scheme: 'light',
    });
    await page.getByRole('link', { name: 'schedule: every 1h, keeping 2' }).waitFor();
    await page.getByText('last-week', { exact: true }).click();
    await page.getByText('gluster1:/snaps/last-week/vol1').waitFor();
    await page.locator('.snapshot').getByRole('button', { name: 'Preview deletion' }).click();
    expect(await page.getByRole('note', { name: 'Risks' }).textContent()).toContain(
      'last-week will be deleted',
    );
    await page.getByRole('button', { name: 'Create plan' }).click();
    await page.getByRole('heading', { level: 1, name: 'delete the snapshot last-week of vol1' }).waitFor();
  },
);

test.skipIf(missingForBrowser() !== null)(
  'a policy that expires snapshots names them, and asks',
  { timeout: 300_000 },
  async () => {
    const served = await servePage(stateWithSnapshots([snapshotFrom(1), snapshotFrom(0)]), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const { page } = await visit(browser, served, '#/policy/vol1', { width: 1400, scheme: 'light' });
    await page.getByText('Snapshots', { exact: true }).click();
    await page.getByLabel('Snapshots to keep').fill('1');
    await page.keyboard.press('Tab');
    expect(await page.getByRole('note', { name: 'Risks' }).textContent()).toContain('expires 1 of the 2');
    await page.getByRole('button', { name: 'Save changes' }).click();
    await page.getByText('Let these snapshots expire?').waitFor();
    const saved = page.waitForResponse((response) => response.request().method() === 'PATCH');
    await page.getByRole('button', { name: 'Save changes' }).click();
    expect(await (await saved).json()).toMatchObject({ policy: { snapshots: { keep: 1 } } });
  },
);

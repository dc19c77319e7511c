// A volume lists its pending heals, and an operator chooses the copy of a file in split-brain there.
import { expect, onTestFinished, test } from 'vitest';
import { disputed, inspectedState } from '../support/reports/inspected-state.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)('from the path to the plan', async () => {
  const state = inspectedState(disputed.map((entry) => ({ ...entry, path: '<b>app.db' })));
  const served = await servePage(state, await buildPage());
  onTestFinished(() => served.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const { page } = await visit(browser, served, '#/volumes/vol1', { width: 1400, scheme: 'light' });
  await page.getByRole('link', { name: 'pending heals', exact: true }).click();
  expect(await page.getByRole('table', { name: 'Oldest entries' }).textContent()).toMatch(
    /\/<b>app\.db.*split-brain/,
  );
  await page.getByRole('button', { name: 'Compare copies' }).click();
  await page.getByRole('row', { name: /gluster1.*20 B.*33:34 0644/ }).waitFor();
  await page.getByLabel(/keep/i).selectOption('newest');
  await page.getByRole('button', { name: 'Update preview' }).click();
  await page.getByRole('row', { name: /gluster2.*0644 yes/ }).waitFor();
  await page.getByRole('button', { name: 'Create plan' }).click();
  await page.getByRole('heading', { level: 1, name: /split-brain/ }).waitFor();
  await page.getByText('gluster1:/var/backups/mortar/vol1').first().waitFor();
});

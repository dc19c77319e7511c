// The screen of a volume shows the load of its disks and processes, in tables and charts.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';
import { shownState } from './shown-cluster.ts';

test.skipIf(missingForBrowser() !== null)('tables, charts and their period', async () => {
  const served = await servePage(shownState(), await buildPage());
  onTestFinished(() => served.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const { page } = await visit(browser, served, '#/volumes/films?tab=performance', {
    width: 1400,
    scheme: 'light',
  });
  const section = page.getByRole('region', { name: 'Performance' });
  const textOf = (name: string) => section.getByRole('table', { name }).textContent();
  expect(await textOf('Load of each disk')).toMatch(/gluster1sdb.*MiB\/s.* ms\d+%/);
  expect(await textOf('Load of each process')).toMatch(/3 bricks.*256 MiB/);
  await section.getByRole('img', { name: 'CPU over time' }).locator('canvas').waitFor();
  expect(await section.locator('canvas').count()).toBe(7);
  await section.screenshot({ path: join(import.meta.dirname, '../../.cache/screens/performance.png') });
  const asked = page.waitForResponse(/iostat\/history.*range=day/);
  await section.getByLabel('Period of the charts').selectOption('day');
  expect((await asked).status()).toBe(200);
});

// The screen of a volume shows what takes its space, and names of files stay text.
import { expect, onTestFinished, test } from 'vitest';
import { scannedState } from '../support/reports/scanned-state.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)('directories, files and leftovers', async () => {
  const served = await servePage(scannedState(), await buildPage());
  onTestFinished(() => served.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const { page } = await visit(browser, served, '#/volumes/vol1?tab=capacity', {
    width: 1400,
    scheme: 'light',
  });
  const textOf = (name: string) => page.getByRole('table', { name }).textContent();
  expect(await textOf('Largest directories')).toContain('/<b>logsat least 5 GiB');
  expect(await textOf('Largest owners')).toContain('100140 GiB');
  expect(await textOf('Largest files')).toContain('/films/long.mkv9 GiB');
  expect(await textOf('Leftovers')).toContain('/bricks/b1/old10 GiBa deleted volume');
});

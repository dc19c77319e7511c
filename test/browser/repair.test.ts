// The button of a repair: from the finding, through a choice and the preview, to the approved plan.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../support/clusters/cluster-builder.ts';
import { inNeedOfRepairs } from '../support/clusters/in-need-of-repairs.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)('a full quota is raised from the overview', async () => {
  const served = await servePage(buildState(inNeedOfRepairs), await buildPage());
  onTestFinished(() => served.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const { page, complaints } = await visit(browser, served, '#/');
  const problem = page.locator('.problem', { hasText: 'quota-full' });
  const create = problem.getByRole('button', { name: 'Create plan' });
  async function choose(size: string): Promise<void> {
    await problem.getByLabel('New limit').fill(size);
    // The plan of an earlier choice is no longer offered.
    await create.waitFor({ state: 'detached' });
    await problem.getByRole('button', { name: 'Update preview' }).click();
  }

  await problem.getByRole('button', { name: 'Repair …' }).click();
  await problem.getByRole('columnheader', { name: 'Free on bricks' }).waitFor();
  await choose('much');
  await problem.getByRole('alert').getByText('much').waitFor();
  for (const size of ['15 GiB', '20 GiB']) {
    await choose(size);
    await problem.getByText(`set the quota of music to ${size}`).waitFor();
  }
  await create.click();
  await page.getByRole('heading', { level: 1, name: 'repair quota-full of music' }).waitFor();
  await page.getByText('set the quota of music to 20 GiB').first().waitFor();
  await served.served.settle();
  await served.served.clock.advance(1_000);

  await page.goto(`${served.url}/#/`);
  await problem.getByRole('button', { name: 'Approve' }).click();
  await expect
    .poll(() => [...served.served.store.load().plans.values()].map(({ status }) => status))
    .toEqual(['running']);
  expect(complaints).toEqual([]);
});

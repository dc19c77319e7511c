// The risks of a plan stand right above each button that creates or approves it. A volume lists its hazards.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../support/clusters/cluster-builder.ts';
import { uneven } from '../support/plans/rebalance-in-flight.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)(
  'on a volume, in a preview, a plan, the list of plans and the overview',
  async () => {
    const served = await servePage(buildState(uneven), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const { page } = await visit(browser, served, '#/volumes/vol1', { width: 1400, scheme: 'light' });
    await page.getByText('A program runs chmod on a moving file.').click();
    await page.getByText('What you can do: Pause programs that change permissions.').waitFor();
    await page.getByRole('button', { name: 'Preview rebalance' }).click();
    await page.locator('.risks + *').getByRole('button', { name: 'Create plan' }).click();
    await page.getByRole('heading', { level: 1, name: 'rebalance vol1' }).waitFor();
    await served.served.settle();
    await served.served.clock.advance(1_000);
    for (const address of [new URL(page.url()).hash, '#/plans', '#/']) {
      const { page: screen } = await visit(browser, served, address, { width: 1400, scheme: 'light' });
      await screen.locator('.risks + *').getByRole('button', { name: 'Approve' }).first().waitFor();
      expect(await screen.getByRole('note', { name: 'Risks' }).first().textContent()).toContain('chmod');
    }
  },
);

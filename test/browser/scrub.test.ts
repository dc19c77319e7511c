// A volume shows its differences, and an operator starts and cancels a scrub there.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../support/clusters/cluster-builder.ts';
import { clusterWith, difference, scrubbed, scrubResult } from '../support/reports/scrub-results.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)(
  'differences, progress and cancellation',
  async () => {
    const differences = [
      difference('/projects/2026/<b>harbour/interview-final.mkv'),
      difference('/app.db', { aspects: ['size', 'metadata'], outliers: [] }),
    ];
    const result = scrubResult({ differences, differing: 340, busy: { count: 1, examples: ['/app.log'] } });
    const served = await servePage(scrubbed(buildState(clusterWith()), { result }), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const { page } = await visit(browser, served, '#/volumes/vol1?tab=protection', {
      width: 1280,
      scheme: 'light',
    });
    const section = page.locator('section', { has: page.getByRole('heading', { name: 'Scrub' }) });
    async function takePictures(name: string): Promise<void> {
      for (const width of [390, 1280]) {
        await page.setViewportSize({ width, height: 900 });
        await section.screenshot({ path: `.cache/screens/scrub-${name}-${width}.png` });
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
      }
    }

    await section.getByRole('row', { name: /<b>harbour.*content gluster3/ }).waitFor();
    expect(await section.textContent()).toContain('content proved equal: never');
    await takePictures('differences');
    await section.getByRole('button', { name: 'Compare content' }).click();
    await section.getByRole('progressbar', { name: 'Progress of the scrub' }).waitFor();
    await takePictures('progress');
    await section.getByRole('button', { name: 'Cancel scrub' }).click();
    await section.getByRole('button', { name: 'Cancel scrub' }).click();
    await section.getByRole('button', { name: 'Compare content' }).waitFor();
    await section.getByText('copies differ', { exact: true }).waitFor();
  },
  180_000,
);

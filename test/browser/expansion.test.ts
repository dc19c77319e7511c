// A successful expansion looks like one: the page says what has changed, charts the whole volume, and shows red only where files need room.
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { State } from '../../coordinator/core/cluster/state.ts';
import { minuteMs } from '../../shared/lib/time.ts';
import { autoPolicy, buildState, GiB, morning } from '../support/clusters/cluster-builder.ts';
import { cluster } from '../support/plans/decided-growth.ts';
import { expandedState, keyOfSubvolume } from '../support/plans/expanded-volume.ts';
import { findBarriers } from './find-barriers.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

const pictures = join(import.meta.dirname, '../../.cache/screens');
const alarming = '.free.critical, .free.warning, .space-bar.critical, .bars .critical, .bars .warning';

describe.skipIf(missingForBrowser() !== null)('the page', () => {
  let browser: Browser;
  let files: Awaited<ReturnType<typeof buildPage>>;
  beforeAll(async () => {
    files = await buildPage();
    browser = await openBrowser();
  });
  afterAll(() => browser?.close());

  async function open(state: State, address: string, width = 1280) {
    const served = await servePage(state, files);
    onTestFinished(() => served.close());
    for (let minutesAgo = 55; minutesAgo > 0; minutesAgo -= 1) {
      const at = morning - minutesAgo * minuteMs;
      const used =
        minutesAgo >= 30 ? [118 - minutesAgo] : [Math.min(94, 118 - minutesAgo), 10 - minutesAgo / 3];
      const samples = used.map((usedGiB, index) => ({
        key: keyOfSubvolume(index + 1),
        sample: { at, usedBytes: Math.round(usedGiB * GiB), sizeBytes: 100 * GiB },
      }));
      served.served.store.saveHistory({ at, samples, hours: [] });
    }
    const tab = await visit(browser, served, address, { width });
    onTestFinished(() => tab.page.context().close());
    return tab;
  }

  test.each([
    ['overview', '#/', 390],
    ['volumes', '#/volumes', 1280],
    ['volume', '#/volumes/vol1?range=hour', 1280],
    ['volume', '#/volumes/vol1?range=hour', 390],
  ])('tells of an expansion on the screen %s (%s, %s px)', async (name, address, width) => {
    const { page, complaints } = await open(expandedState(6, 90), address, width);
    await page.getByText(/grew from 100 GiB to 200 GiB at .*; new files go to the new bricks/).waitFor();
    await page.getByText('52%', { exact: true }).first().waitFor();
    await page.locator('main:not(:has(.loading))').waitFor();
    if (name === 'volume')
      await page.getByRole('img', { name: /^Usage of the whole volume .*expanded by \+100 GiB/ }).waitFor();
    await page.screenshot({ path: join(pictures, `expanded-${name}-${width}.png`), fullPage: true });
    expect(await page.locator(alarming).count()).toBe(0);
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
    expect(await findBarriers(page)).toEqual([]);
    expect(complaints).toEqual([]);
  });

  test('shows a subvolume in red if its files need room, and charts it on request', async () => {
    const { page } = await open(expandedState(0.5, 90), '#/volumes/vol1');
    await page.getByLabel('Part of the volume').selectOption('subvolume 1');
    await page.getByRole('img', { name: /^Usage of subvolume 1/ }).waitFor();
    await page.getByRole('link', { name: 'Bricks', exact: true }).click();
    await page.locator('.space-bar.critical').first().waitFor();
  });

  test('requires no action before an automatic expansion', async () => {
    const state = buildState(cluster(12), { policies: { vol1: { ...autoPolicy, holdSeconds: 300 } } });
    const { page } = await open(state, '#/');
    await page.getByRole('heading', { name: 'No action required' }).waitFor();
    await page.locator('.problem').getByText('Mortar is about to expand it').waitFor();
    expect(await page.getByRole('button', { name: 'Expand volume' }).count()).toBe(0);
  });
});

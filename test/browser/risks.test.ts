// The caveats and risks of a plan stand right above each button that creates or approves it. A volume lists its hazards. A loss needs an explicit choice.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../support/clusters/cluster-builder.ts';
import { uneven } from '../support/plans/rebalance-in-flight.ts';
import { bricksOn, quiet, withDeadDisk } from '../support/plans/replacement-cases.ts';
import { findBarriers } from './find-barriers.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';
import { buildPage, servePage } from './serve-page.ts';

test.skipIf(missingForBrowser() !== null)(
  'on a volume, in a preview, a plan, the list of plans and the overview',
  async () => {
    const served = await servePage(buildState(uneven), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const { page } = await visit(browser, served, '#/volumes/vol1?tab=protection', {
      width: 1400,
      scheme: 'light',
    });
    await page.getByText('A program runs chmod on a moving file.').click();
    await page.getByText('What you can do: Pause programs that change permissions.').waitFor();
    await page.getByRole('link', { name: 'Capacity' }).click();
    await page.getByRole('button', { name: 'Preview rebalance' }).click();
    await page.locator('.caveat + *').getByRole('button', { name: 'Create plan' }).click();
    await page.getByRole('heading', { level: 1, name: 'rebalance vol1' }).waitFor();
    await served.served.settle();
    await served.served.clock.advance(1_000);
    for (const address of [new URL(page.url()).hash, '#/plans', '#/']) {
      const { page: screen } = await visit(browser, served, address, { width: 1400, scheme: 'light' });
      await screen.locator('.caveat + *').getByRole('button', { name: 'Approve' }).first().waitFor();
      expect(await screen.locator('.caveat').first().textContent()).toContain('last moment of its move');
      expect(await screen.getByRole('note', { name: 'Risks' }).count()).toBe(0);
    }
  },
);

test.skipIf(missingForBrowser() !== null)(
  'a plan with a loss is approved only after that loss is accepted',
  async () => {
    const unread = bricksOn('gluster3', { pendingHeals: null, lastKnown: { pendingHeals: 7, files: null } });
    const served = await servePage(buildState(withDeadDisk, { ...quiet, ...unread }), await buildPage());
    onTestFinished(() => served.close());
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const brick = 'gluster3:/bricks/b1/vol1-1';
    const response = await served.served.api.inject({
      method: 'POST',
      url: '/v1/volumes/vol1/plans',
      headers: { authorization: `Bearer ${served.tokens.admin}` },
      payload: {
        goal: 'replace-brick',
        brick: { host: 'gluster3', path: '/bricks/b1/vol1-1' },
        propose: true,
      },
    });
    expect(response.json().proposed).toMatchObject({ status: 'proposed' });
    await served.served.settle();
    const { page, complaints } = await visit(browser, served, '#/', { width: 390 });
    const approve = page.getByRole('button', { name: 'Approve' });
    const review = page.getByRole('link', { name: 'Review the loss' });
    for (const address of ['#/', '#/volumes/vol1', '#/plans']) {
      await page.goto(`${served.url}/${address}`);
      await page.reload();
      await review.waitFor();
      expect(await approve.count()).toBe(0);
    }
    await review.click();
    const stakes = page.getByRole('table', { name: 'At stake' });
    expect(await stakes.textContent()).toContain(
      `${brick}gluster1:/bricks/b1/vol1-1, gluster2:/bricks/b1/vol1-1`,
    );
    expect(await page.getByRole('note', { name: 'Risks' }).textContent()).toContain('7 pending heals');
    expect(await approve.isDisabled()).toBe(true);
    await page.screenshot({ path: join(import.meta.dirname, '../../.cache/screens/plan-loss.png') });
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(0);
    expect(await findBarriers(page)).toEqual([]);
    await page.getByLabel(`I accept the loss of data in ${brick}`).check();
    await approve.click();
    await expect
      .poll(() => [...served.served.store.load().plans.values()].map(({ status }) => status), {
        timeout: 30_000,
      })
      .toEqual(['running']);
    expect(complaints).toEqual([]);
  },
);

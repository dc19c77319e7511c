// The page of a whole coordinator: its own program with a bus, and servers that report to it. What they have under them is simulated, and
// nothing else is, from the disk that fills to the eye.
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { bundleDashboard } from '../../packaging/bundle-dashboard.ts';
import { type Fleet, startFleet } from '../fleet/start-fleet.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';

/** So many files, each as large as a tenth of a disk, bring a volume of two disks that is a quarter full below its level. */
const files = 10;
/** A plan takes seconds, and a busy machine many times that. */
const limitMs = 240_000;

describe.skipIf(missingForBrowser() !== null)('the page of a fleet', () => {
  let fleet: Fleet;
  let browser: Browser;
  beforeAll(async () => {
    await bundleDashboard();
    fleet = await startFleet();
    browser = await openBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await fleet?.stop();
  });

  test('shows a volume that fills, has its growth approved and carried out, and tells of a server that dies', {
    timeout: 3 * limitMs,
  }, async () => {
    const wanted = { name: 'alice', role: 'operator', lifeSeconds: 3_600 };
    const token: string = (await fleet.send('POST', '/v1/tokens', wanted)).body.text;
    const { page, complaints } = await visit(browser, fleet, '', { token });
    page.setDefaultTimeout(limitMs);
    await page.getByRole('link', { name: 'gluster6: online' }).waitFor();

    for (let file = 0; file < files; file += 1) fleet.write('archive', 1 / files);
    await page.getByRole('button', { name: 'Approve' }).click();
    await page.getByRole('link', { name: 'expand archive' }).first().click();
    await page
      .getByText(/^approved by alice/)
      .first()
      .waitFor();
    await page.getByText(/^[1-9] of \d+ done$/).waitFor();

    fleet.killServer('gluster1');
    await page.getByRole('link', { name: 'Overview' }).click();
    await page
      .getByText(/gluster1 is down or disconnected/)
      .first()
      .waitFor();
    expect(complaints).toEqual([]);
  });
});

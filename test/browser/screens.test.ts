// Every screen in Chromium, as people see it: by day, in the dark and on a phone. Nothing is refused by the browser, nothing hangs over
// the edge, and axe-core finds no barrier. What it looks like is written to .cache/screens, for people to look at.
import { join } from 'node:path';
import type axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { buildState, onServer } from '../support/clusters/cluster-builder.ts';
import { failed } from '../support/reports/section-changes.ts';
import { findBarriers } from './find-barriers.ts';
import { missingForBrowser, openBrowser, type Visit, type Visitor, visit } from './open-browser.ts';
import { buildPage, type ServedPage, servePage } from './serve-page.ts';
import { shownState } from './shown-cluster.ts';

const pictures = join(import.meta.dirname, '../../.cache/screens');

const screens: Record<string, { address: string; heading: string | RegExp }> = {
  overview: { address: '#/', heading: 'Critical' },
  findings: { address: '#/findings', heading: 'Findings' },
  volumes: { address: '#/volumes', heading: 'Volumes' },
  volume: { address: '#/volumes/films', heading: 'films' },
  'volume-capacity': { address: '#/volumes/films?tab=capacity', heading: 'films' },
  'volume-bricks': { address: '#/volumes/films?tab=bricks', heading: 'films' },
  'volume-protection': { address: '#/volumes/films?tab=protection', heading: 'films' },
  'volume-performance': { address: '#/volumes/films?tab=performance', heading: 'films' },
  'volume-settings': { address: '#/volumes/films?tab=settings', heading: 'films' },
  shares: { address: '#/shares', heading: 'Shares' },
  share: { address: '#/shares/photos', heading: 'photos' },
  servers: { address: '#/servers', heading: 'Servers' },
  server: { address: '#/servers/gluster6', heading: 'gluster6' },
  disks: { address: '#/disks', heading: 'Disks' },
  mesh: { address: '#/mesh', heading: 'Mesh' },
  configurations: { address: '#/configuration', heading: 'Configuration' },
  configuration: { address: '#/configuration/gluster5', heading: 'Configuration of gluster5' },
  plans: { address: '#/plans', heading: 'Plans' },
  plan: { address: '#/plans/grow-films-20261121t100000z', heading: 'expand films' },
  policy: { address: '#/policy', heading: 'Policy' },
  'volume-policy': { address: '#/policy/films', heading: 'Policy of films' },
  notifications: { address: '#/notifications', heading: 'Notifications' },
  journal: { address: '#/journal', heading: 'Journal' },
  audit: { address: '#/audit', heading: 'Audit' },
  docs: { address: 'docs', heading: 'The HTTP API' },
  access: { address: '#/access', heading: 'Access' },
};

/** A picture of a longer page is not useful, and Chromium does not always have the memory for it. */
const mostHigh = 4_000;

const visitors: Record<string, Visitor> = {
  light: {},
  dark: { scheme: 'dark' },
  phone: { width: 390 },
  wide: { width: 1920 },
};

describe.skipIf(missingForBrowser() !== null)('the page', () => {
  let served: ServedPage;
  let browser: Browser;
  let files: Awaited<ReturnType<typeof buildPage>>;
  beforeAll(async () => {
    files = await buildPage();
    served = await servePage(shownState(), files);
    browser = await openBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    await served?.close();
  });

  test.each([
    ['The volumes are unknown', { gluster: failed, bricks: failed }],
    ['No volumes.', {}],
  ])('explains an empty list with "%s"', async (text, sections) => {
    const change = onServer('gluster1', () => sections);
    const empty = await servePage(buildState({ servers: { gluster1: {} }, volumes: {} }, { change }), files);
    onTestFinished(() => empty.close());
    const { page, complaints } = await visit(browser, empty, '#/volumes');
    onTestFinished(() => page.context().close());
    await page.getByText(text).waitFor();
    expect(complaints).toEqual([]);
  });

  describe.each(Object.entries(visitors))('%s', (look, visitor) => {
    let tab: Visit;
    beforeAll(async () => {
      tab = await visit(browser, served, '', visitor);
    });
    afterEach(async () => {
      tab.complaints.length = 0;
      await tab.page.mouse.move(0, 0);
    });
    afterAll(() => tab?.page.context().close());

    // axe-core needs about a minute for the reference of the API on a busy machine.
    test.each(Object.entries(screens))(
      'shows %s',
      { timeout: 180_000 },
      async (name, { address, heading }) => {
        const { page, complaints } = tab;
        await page.goto(`${served.url}/${address}`);
        // Only the light look reloads each screen, because axe-core must then be loaded again.
        if (look === 'light') await page.reload();
        await page.getByRole('heading', { level: 1, name: heading }).waitFor();
        const [, part] = address.split('?tab=');
        if (part !== undefined) await page.locator(`.tabs [aria-current][href$=${part}]`).waitFor();
        await page.locator('main:not(:has(.loading))').waitFor();
        const picture = { x: 0, y: 0, width: visitor.width ?? 1280, height: mostHigh };
        await page.screenshot({ path: join(pictures, `${name}-${look}.png`), fullPage: true, clip: picture });
        expect(complaints).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBeLessThanOrEqual(
          0,
        );
        expect(await findBarriers(page)).toEqual([]);
        // The colours of a button do not depend on the width of the window.
        if (visitor.width === undefined) expect(await findUnreadable(page)).toEqual([]);
      },
    );
  });
});

const buttons = 'main button:enabled, main a.button';

/** Hovers over one button of each kind, and returns those whose text is then hard to read. */
async function findUnreadable(page: Page): Promise<string[]> {
  const kinds = `[...new Map([...document.querySelectorAll('${buttons}')].map((each, at) => [each.className, at])).values()]`;
  const found: string[] = [];
  for (const at of (await page.evaluate(kinds)) as number[]) {
    const button = page.locator(buttons).nth(at);
    if (!(await button.isVisible())) continue;
    await button.hover();
    const { violations } = (await page.evaluate(
      `axe.run(document.querySelectorAll('${buttons}')[${at}], { runOnly: ['color-contrast'] })`,
    )) as axe.AxeResults;
    found.push(...violations.flatMap(({ nodes }) => nodes.map(({ html }) => html)));
  }
  return found;
}

// Checks a state of the page that no address leads to, such as an open form.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { findBarriers } from './find-barriers.ts';

const pictures = join(import.meta.dirname, '../../.cache/screens');

/** Expects an accessible page without horizontal scrolling, on a phone and then on a laptop, and saves the pictures. */
export async function look(page: Page, name: string): Promise<void> {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 });
    await page.screenshot({ path: join(pictures, `${name}-${width}.png`) });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
    expect(await findBarriers(page)).toEqual([]);
  }
}

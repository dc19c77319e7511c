// Types as a person does, so that the page is redrawn between two keys.
import type { Locator } from 'playwright-core';

const keyMs = 150;

/** Replaces the text of `field`. */
export async function typeSlowly(field: Locator, text: string): Promise<void> {
  await field.press('ControlOrMeta+a');
  await field.press('Delete');
  await field.pressSequentially(text, { delay: keyMs });
}

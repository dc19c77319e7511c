// Debian's Chromium, without a window, and the visits that tests make with it.
import { existsSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { installPrograms, whyNoInstallation } from '../support/programs/install-programs.ts';
import type { ServedPage } from './serve-page.ts';

/** The first needs less CPU time, and is installed if both are missing. */
const programs = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'] as const;

/** Why there can be no browser here, in one sentence; null when there can. */
export function missingForBrowser(): string | null {
  if (programs.some(existsSync) || whyNoInstallation() === null) return null;
  return 'Chromium is missing; on Debian, run "apt-get install chromium" as root';
}

/** Starts Chromium, and installs it first for programs that run without vitest. */
export async function openBrowser(): Promise<Browser> {
  const found = programs.find(existsSync);
  if (found === undefined) await installPrograms(['browser'], () => {});
  // Loaded late, because `missingForBrowser` does not need it.
  const { chromium } = await import('playwright-core');
  // Its own sandbox refuses to run as root, and it sees nothing here but Mortar's page.
  return chromium.launch({ executablePath: found ?? programs[0], args: ['--no-sandbox', '--disable-gpu'] });
}

export interface Visit {
  readonly page: Page;
  /** What the browser complained about: errors of scripts, what was refused or not found. */
  readonly complaints: string[];
}

export interface Visitor {
  /** An admin's if not given, where the page has one; null for none. */
  readonly token?: string | null;
  readonly scheme?: 'light' | 'dark';
  readonly width?: number;
  /** The time zone of the browser: `Asia/Tokyo`. */
  readonly zone?: string;
}

/** Opens `address` of the page (`#/volumes`) as that visitor would, and waits until the screen is there. */
export async function visit(
  browser: Browser,
  { url, tokens }: Pick<ServedPage, 'url'> & Partial<Pick<ServedPage, 'tokens'>>,
  address: string,
  { token = tokens?.admin ?? null, scheme = 'light', width = 1280, zone }: Visitor = {},
): Promise<Visit> {
  const context = await browser.newContext({
    ...{ colorScheme: scheme, viewport: { width, height: 900 } },
    // The coordinator's own certificate is self-signed.
    ignoreHTTPSErrors: true,
    ...(zone !== undefined && { timezoneId: zone }),
  });
  if (token !== null) await context.addInitScript(`sessionStorage.setItem('mortar-token', '${token}')`);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(String(error)));
  await page.goto(`${url}/${address}`);
  await page.locator('h1').first().waitFor();
  return { page, complaints };
}

// How soon the page shows something at 1,000 servers with ten bricks each, and how soon what has changed: the real page in Chromium,
// over the real API on such a state. Beside it stand a blank page and a bare request to the same server.
import type { Browser, Page } from 'playwright-core';
import type { DashboardFile } from '../../coordinator/api/dashboard-files.ts';
import type { State } from '../../coordinator/core/cluster/state.ts';
import type { Beat, Report } from '../../shared/model/report/report.ts';
import { openBrowser } from '../browser/open-browser.ts';
import { buildPage, type ServedPage, servePage } from '../browser/serve-page.ts';
import { largeState, tebibyte } from '../support/clusters/large-cluster.ts';
import { beatOf } from '../support/reports/beat-of.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf } from './bench.ts';

const servers = 1_000;
const racks = 40;
const runs = 9;
const mostToFirstViewMs = 500;
const mostToUpdateMs = 100;

const body = Buffer.from('<!doctype html><title>Blank</title><h1>Blank</h1>');
const blank: DashboardFile = { path: '/blank', type: 'text/html; charset=utf-8', body, etag: '"blank"' };

interface Shown {
  readonly address: string;
  /** What is there as soon as the screen can be read. */
  readonly content: string;
}

const screens = {
  overview: { address: '', content: 'section[aria-label="Volumes"] tbody tr' },
  servers: { address: '#/servers', content: 'section[aria-label="All servers"] tbody tr' },
  volumes: { address: '#/volumes', content: 'tbody tr' },
  findings: { address: '#/findings', content: '.finding, .nothing' },
};

export const page: Bench = {
  name: 'page',
  question: 'How soon does the page show 1,000 servers with 10 bricks each, and what has changed on them?',
  async run(say) {
    const state = largeState({
      zones: Array.from({ length: servers }, (_, index) => `dc1/rack${(index % racks) + 1}`),
      disksOf: () => Array.from({ length: 10 }, () => tebibyte),
      ...{ volumes: 50, subvolumes: 67, freePercent: 40 },
    });
    const served = await servePage(state, [...(await buildPage()), blank]);
    const browser = await openBrowser();
    try {
      const rows: BenchRow[] = [];
      const blankMs = await timesTo(browser, served, { address: 'blank', content: 'h1' });
      for (const [name, screen] of Object.entries(screens)) {
        const tookMs = await timesTo(browser, served, screen);
        say(`  ${name}: ${Math.round(medianOf({ unit: 'ms', values: tookMs }))} ms`);
        rows.push(rowOf(`first view of ${name}`, tookMs, { 'a blank page': blankMs }, mostToFirstViewMs));
      }
      const { updateMs, requestMs } = await timesToUpdate(browser, served, state);
      rows.push(rowOf('a change on a server', updateMs, { 'the bare list': requestMs }, mostToUpdateMs));
      return rows;
    } finally {
      await browser.close();
      await served.close();
    }
  },
};

function rowOf(what: string, values: number[], beside: Record<string, number[]>, mostMs: number): BenchRow {
  const samples = { unit: 'ms', values };
  const [[name, others] = ['', []]] = Object.entries(beside);
  return {
    what,
    samples,
    besides: { what: name, samples: { unit: 'ms', values: others } },
    goal: { sentence: `under ${mostMs} ms`, isMet: medianOf(samples) < mostMs },
  };
}

/** ms from the navigation to the first frame with `content` in it, each time by a browser that has nothing of it yet. */
async function timesTo(browser: Browser, served: ServedPage, screen: Shown): Promise<number[]> {
  const times: number[] = [];
  for (let run = 0; run <= runs; run += 1) {
    const shown = await openAt(browser, served, screen);
    times.push(Number(await shown.evaluate('contentAt')));
    await shown.context().close();
  }
  // The first one wakes up whatever sleeps.
  return times.slice(1);
}

/** A page that keeps in `contentAt` when its content was there, in ms since the navigation. */
async function openAt(browser: Browser, { url, tokens }: ServedPage, shown: Shown): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  await context.addInitScript(`
    sessionStorage.setItem('mortar-token', '${tokens.viewer}');
    // The first frame in which \`look\` finds something.
    frameWith = (look) => new Promise((resolve) => {
      const wait = () => requestAnimationFrame(() => look() ? resolve(performance.now()) : wait());
      wait();
    });
    contentAt = frameWith(() => document.querySelector('${shown.content}'));
  `);
  const page = await context.newPage();
  await page.goto(`${url}/${shown.address}`);
  return page;
}

/**
 * ms from the moment at which the coordinator tells that there is something new to the frame that shows it, on a list of which the first
 * line has changed; and how long the bare list takes, which the page has to ask for. All servers send a beat each second, as they do.
 */
async function timesToUpdate(
  browser: Browser,
  served: ServedPage,
  state: State,
): Promise<{ updateMs: number[]; requestMs: number[] }> {
  const { hear, clock, apiOptions } = served.served;
  const { changes } = apiOptions.coordination;
  const list = { address: '#/servers?order=fullest', content: screens.servers.content };
  const shown = await openAt(browser, served, list);
  await shown.evaluate('contentAt');
  const [updateMs, requestMs]: [number[], number[]] = [[], []];
  for (let run = 1; run <= runs; run += 1) {
    const freePercent = 30 - run;
    hear(
      [...state.servers.values()].map(({ report }, index) =>
        beatAfter(report, run, index === 0 ? freePercent : null),
      ),
    );
    const seen = shown.evaluate(
      `frameWith(() => document.querySelector('${list.content}').textContent.includes('${freePercent}.0')).then((at) => performance.timeOrigin + at)`,
    );
    let toldAt = 0;
    const leave = changes.follow((change) => {
      if (change !== null) toldAt = now();
    });
    await clock.advance(1_000);
    updateMs.push(Number(await seen) - toldAt);
    leave();
    const asked = now();
    const headers = { authorization: `Bearer ${served.tokens.viewer}` };
    await (await fetch(`${served.url}/v1/servers?order=fullest`, { headers })).json();
    requestMs.push(now() - asked);
  }
  return { updateMs, requestMs };
}

const now = () => performance.timeOrigin + performance.now();

/** The beat of a server `seconds` after its report; `freePercent` is what its disks have free, null for what they had. */
function beatAfter(report: Report, seconds: number, freePercent: number | null): Beat {
  const beat = beatOf(report);
  const filesystems = beat.filesystems.map((filesystem) => ({
    ...filesystem,
    ...(freePercent !== null && { freeBytes: Math.ceil((tebibyte * freePercent) / 100) }),
  }));
  return { ...beat, sequence: beat.sequence + seconds, sentAt: beat.sentAt + seconds * 1_000, filesystems };
}

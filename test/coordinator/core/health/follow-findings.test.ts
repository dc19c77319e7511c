// Since when a finding is known: what flaps is one finding, what was mended and breaks again is another one.
import { expect, test } from 'vitest';
import {
  damp,
  followFindings,
  type KnownFindings,
  returnMs,
} from '../../../../coordinator/core/health/follow-findings.ts';
import { listFindings } from '../../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { findMatters } from '../../../../coordinator/core/notifications/find-matters.ts';

const down = makeFinding('brick-down', 'gluster1:/b', 'it is down');
const away = makeFinding('peer-disconnected', 'gluster2', 'it is away');
const probed = makeFinding('peer-unreadable', 'gluster9', 'it has no UUID');

/** What is known after each of these moments, at which `down` was there or not. */
function followed(
  moments: readonly (readonly [at: number, isThere: boolean])[],
  finding = down,
): KnownFindings {
  return moments.reduce<KnownFindings>(
    (known, [at, isThere]) => followFindings(known, isThere ? [finding] : [], at),
    new Map(),
  );
}

test.each([
  [
    'stays',
    [
      [5, true],
      [9, true],
    ],
    { since: 5, goneAt: null },
  ],
  [
    'has gone',
    [
      [5, true],
      [9, false],
      [11, false],
    ],
    { since: 5, goneAt: 9 },
  ],
  [
    'comes back soon',
    [
      [5, true],
      [returnMs + 5, false],
      [2 * returnMs, true],
    ],
    { since: 5, goneAt: null, backAt: 2 * returnMs },
  ],
  [
    'comes back late',
    [
      [5, true],
      [9, false],
      [9 + returnMs, true],
    ],
    { since: 9 + returnMs, goneAt: null },
  ],
] as const)('what %s is known since its first or its new beginning', (_, moments, expected) => {
  expect([...followed(moments).values()]).toEqual([
    { code: 'brick-down', subject: 'gluster1:/b', ...expected },
  ]);
});

test('what has been gone for long is forgotten', () => {
  expect(
    followed([
      [5, true],
      [9, false],
      [9 + returnMs, false],
    ]).size,
  ).toBe(0);
});

test('where nothing comes or goes there is nothing new to remember', () => {
  const known = followFindings(new Map(), [down, away], 5);
  expect(followFindings(known, [away, { ...down, sentence: 'in other words' }], 6)).toBe(known);
});

test.each([
  [away, 0, 'info'],
  [away, 19_999, 'info'],
  [away, 20_000, 'critical'],
  [down, 0, 'critical'],
  [probed, 19_999, 'info'],
  [probed, 20_000, 'warning'],
] as const)('%o counts after %i ms as %s', (finding, ageMs, severity) => {
  expect(damp(finding, ageMs).severity).toBe(severity);
});

test.each([
  ['volume-diverged', 1_400, 20_000, 'info'],
  ['volume-diverged', 5_000, 60_000, 'info'],
  ['peer-disconnected', 15_000, 300_000, 'info'],
  ['peer-disconnected', 5_000, 20_000, 'critical'],
  ['brick-not-healed', 1_000, 60_000, 'warning'],
] as const)('%s for %i ms in every %i ms ends as %s', (code, forMs, everyMs, severity) => {
  const finding = makeFinding(code, 'it', 'it flaps');
  const starts = Array.from({ length: 50 }, (_, round) => round * everyMs);
  const moments = starts.flatMap(
    (at) =>
      [
        [at, true],
        [at + forMs, false],
      ] as const,
  );
  const [known] = followed(moments, finding).values();
  expect(damp(finding, known!.goneAt! - known!.since).severity).toBe(severity);
});

test.each([
  ['not-as-declared', 5_000, 440_000, 0],
  ['not-as-declared', 5_000, 30_000, 30_000],
  ['not-as-declared', 300_000, 440_000, 440_000],
  ['peer-disconnected', 60_000, 440_000, 20_000],
] as const)('%s that lasted %i ms and returns at %i has the age %i', (code, goneAt, backAt, ageMs) => {
  const moments = [0, goneAt, backAt].map((at) => [at, at !== goneAt] as const);
  const [known] = followed(moments, makeFinding(code, 'it', 'it returns')).values();
  expect(backAt - known!.since).toBe(ageMs);
});

test.each([
  ['server-dead', 30_000, undefined, 90_000],
  ['peer-disconnected', 30_000, undefined, 90_000],
  ['server-dead', 2_000, undefined, 0],
  ['server-dead', 30_000, 60_000, 0],
  ['disk-failed', 30_000, undefined, 0],
] as const)(
  '%s after a gap of %i ms, with a restart at %s, shows the start %i, and is one alert',
  (code, gapMs, firstAt, since) => {
    const [found, now] = [[makeFinding(code, 'gluster1', 'it is back')], 60_000 + gapMs];
    const known = followFindings(
      followed(
        [
          [0, true],
          [60_000, false],
        ],
        found[0],
      ),
      found,
      now,
      firstAt,
    );
    const findings = listFindings(found, known, [], now);
    expect(findings).toMatchObject([{ since, severity: 'critical' }]);
    expect(findMatters({ findings, plans: [] } as never, now)).toMatchObject([
      { isDue: true, news: { at: 0 } },
    ]);
  },
);

test('short outages of a brick add up', () => {
  const [known] = followed([
    [0, true],
    [8_000, false],
    [300_000, true],
  ]).values();
  expect(known?.since).toBe(292_000);
});

test.each([
  ['a new brief finding', [away], 19_999, 'Wait before you act: normal operations can cause this for 20s. '],
  ['one that has lasted', [away], 20_000, ''],
  ['one with a severe consequence', [away, { ...down, causedBy: [away] }], 0, ''],
  ['one with a long grace period', [makeFinding('heals-waiting', 'films', 'they wait')], 0, ''],
])('the remedy of %s', (_, findings, ageMs, advice) => {
  const { code, remedy } = findings[0]!;
  const listed = listFindings(findings, followFindings(new Map(), findings, 0), [], ageMs);
  expect(listed.find((each) => each.code === code)?.remedy).toBe(advice + remedy);
});

test.each([
  ['stays', true],
  ['returns', false],
])('a finding that %s when the clock is set back keeps its severity', (_, isThere) => {
  const [known] = followed([
    [10_000_000, true],
    [10_060_000, isThere],
    [5, true],
  ]).values();
  expect(damp(down, 5 - known!.since).severity).toBe('critical');
});

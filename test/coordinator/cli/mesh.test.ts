// How the mesh reads at a terminal: all of a small cluster, only the trouble of a large one.
import { expect, test } from 'vitest';
import type { MeshView, ObserverView, ReadingView } from '../../../coordinator/api/views/mesh-view.ts';
import { renderMesh } from '../../../coordinator/cli/commands/mesh.ts';
import type { ServerName } from '../../../shared/model/names.ts';

function items(
  count: number,
  change: (from: number, to: number) => Partial<Record<keyof ReadingView, unknown>> | null,
): ObserverView[] {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  return numbers.map((from) => ({
    ...{ server: `g${from}` as ServerName, isHeard: true, viewAgeMs: 1_000, slowness: 0 },
    readings: numbers.flatMap((to) => {
      const changed = change(from, to);
      if (changed === null) return [];
      const reading = {
        server: `g${to}`,
        address: `10.0.0.${to}`,
        reach: 'answers',
        result: 'open',
        probedAgeMs: 1_500,
        answeredAgeMs: 1_500,
        closed: [],
      };
      return [{ ...reading, ...changed } as ReadingView];
    }),
  }));
}

const block = {
  code: 'path-blocked',
  sentence: 'g2 cannot reach g1:24007, 2 others can',
} as MeshView['conclusions'][number];

test('a small cluster is a table of all pairs with a mark for each', () => {
  const marks: Record<string, Partial<Record<keyof ReadingView, unknown>> | null> = {
    '1 2': { result: 'refused' },
    '2 1': { reach: 'unreachable', result: 'timeout' },
    '3 1': { reach: 'suspect', result: 'timeout' },
    '3 2': { closed: [{ port: 49_152, result: 'timeout' }] },
    '1 3': null,
  };
  const answer = {
    conclusions: [block],
    conclusionCount: 1,
    items: items(3, (from, to) => (`${from} ${to}` in marks ? (marks[`${from} ${to}`] ?? null) : {})),
  };
  expect(renderMesh(answer, 80)).toBe(
    [
      'path-blocked: g2 cannot reach g1:24007, 2 others can',
      '',
      '        1  2  3',
      '  1 g1  .  R  -',
      '  2 g2  x  .  .',
      '  3 g3  ?  b  .',
      '',
      '. answers   R refused   ? checking   x unreachable   b brick port closed   - not probed recently',
      '',
    ].join('\n'),
  );
});

test('of a large cluster, or on a narrow terminal, only the pairs in trouble are shown', () => {
  const change = (from: number, to: number) =>
    from === 2 && to === 1 ? { reach: 'unreachable' as const, result: 'timeout', answeredAgeMs: null } : {};
  for (const [count, width] of [
    [40, 200],
    [8, 20],
  ] as const) {
    const text = renderMesh({ conclusions: [block], conclusionCount: 1, items: items(count, change) }, width);
    const rows = text.split('\n').filter((line) => line.startsWith('g') && !line.startsWith('g2 cannot'));
    expect(rows).toHaveLength(1);
    expect(rows[0]).toMatch(/^g2 +g1 /);
  }
});

test('when all is well it says so, and when nothing is known yet it says that', () => {
  expect(renderMesh({ conclusions: [], conclusionCount: 0, items: items(3, () => ({})) }, 80)).toMatch(
    /^All probed servers respond \(3 servers\)\.\n/,
  );
  expect(renderMesh({ conclusions: [], conclusionCount: 0, items: items(3, () => null) }, 80)).toMatch(
    /^No probes yet \(3 servers\)\.\n/,
  );
  const unsure = items(3, (from) => (from === 2 ? { reach: 'suspect', result: 'timeout' } : {}));
  expect(renderMesh({ conclusions: [], conclusionCount: 0, items: unsure }, 80)).toMatch(
    /^Some probes fail; the cause is not known yet \(3 servers\)\.\n/,
  );
  expect(renderMesh({ conclusions: [], conclusionCount: 0, items: [] }, 80)).toBe(
    'No servers. To add one: mortar join-token create\n',
  );
});

test('one server in full has a line for each pair that it is part of', () => {
  const text = renderMesh({ conclusions: [], conclusionCount: 0, items: items(2, () => ({})) }, null, true);
  expect(text).toMatch(/^g1 +g2 +10\.0\.0\.2 +answers +open +- +2s ago +2s ago$/m);
});

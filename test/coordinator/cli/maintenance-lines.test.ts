// What a running `mortar maintenance` prints while the reports of a restarting server change.
import { expect, test } from 'vitest';
import type { MaintenanceView } from '../../../coordinator/api/views/maintenance-view.ts';
import { lastingMs, nothingTold, tellProgress } from '../../../coordinator/cli/maintenance-lines.ts';

type Moment = Partial<Record<keyof MaintenanceView, unknown>> & { afterMs?: number; hasRun?: boolean };

function linesOf(moments: readonly Moment[]): string[] {
  let [told, now, output] = [nothingTold, 0, ''];
  for (const { afterMs = 1_000, hasRun = false, ...moment } of moments) {
    now += afterMs;
    const view = { server: 'a', next: ['b'], total: 2, reasons: [], effects: [], warnings: [], ...moment };
    const progress = tellProgress(told, view as MaintenanceView, { now, hasRun });
    [told, output] = [progress.told, output + progress.text];
  }
  return output.trimEnd().split('\n');
}

const back = { phase: 'returning', wasOffline: true };

test('each phase has one line, each warning is given once, and passing reasons are left out', () => {
  const ready = { phase: 'ready', effects: ['degraded', 'locks'], warnings: ['locks'] };
  expect(
    linesOf([
      ready,
      { phase: 'waiting', reasons: ['glusterd does not respond'], hasRun: true },
      { phase: 'returning' },
      { phase: 'returning', reasons: ['a firewall blocks it'] },
      { phase: 'offline' },
      { ...back, isOnline: false, reasons: ['no recent data'] },
      { phase: 'offline' },
      { ...back, reasons: ['pending heals'] },
      back,
      { ...ready, server: 'b', next: [] },
    ]),
  ).toEqual([
    'MAINTENANCE  a can go offline now (server 1 of 2)',
    '  - locks',
    'MAINTENANCE  the work on a is done; waiting for a restart, or two healthy minutes (server 1 of 2)',
    'MAINTENANCE  a is offline (server 1 of 2)',
    'MAINTENANCE  a is online again; waiting for heals and one healthy minute (server 1 of 2)',
    'MAINTENANCE  a is online and healed',
    'MAINTENANCE  b can go offline now (server 2 of 2)',
  ]);
});

test('a reason that lasts is shown once', () => {
  const stuck = { ...back, reasons: ['a brick is down'] };
  const lines = linesOf([{ phase: 'offline' }, stuck, { ...stuck, afterMs: lastingMs }, stuck]);
  expect(lines.slice(2)).toEqual(['  Reason: a brick is down']);
});

test('a permission is taken back at once', () => {
  const lines = linesOf([{ phase: 'ready' }, { phase: 'waiting', reasons: ['pending heals'] }]);
  expect(lines.at(-1)).toBe('MAINTENANCE  a must not go offline yet (server 1 of 2)');
});

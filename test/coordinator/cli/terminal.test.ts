// This process's own terminal, whatever kind that is.
import { afterEach, expect, test, vi } from 'vitest';
import { ownTerminal } from '../../../coordinator/cli/terminal.ts';

const { isTTY, columns, rows } = process.stdout;
afterEach(() => {
  Object.assign(process.stdout, { isTTY, columns, rows });
  vi.unstubAllEnvs();
});

test.each([
  ['a window', { isTTY: true, columns: 132, rows: 50 }, { width: 132, height: 50 }],
  [
    'a serial console, which does not know its size',
    { isTTY: true, columns: 0, rows: 0 },
    { width: 80, height: 24 },
  ],
  ['a pipe', { isTTY: false, columns: 132, rows: 50 }, { width: null, height: null }],
])('%s', (_, stream, size) => {
  vi.stubEnv('TERM', 'xterm');
  Object.assign(process.stdout, stream);
  expect(ownTerminal()).toMatchObject(size);
});

test.each([
  ['xterm', '', '\u001b[31mdown\u001b[39m', 50],
  ['xterm', '1', 'down', 50],
  ['dumb', '', 'down', null],
])('TERM=%s NO_COLOR=%s', (TERM, NO_COLOR, painted, height) => {
  vi.stubEnv('TERM', TERM);
  vi.stubEnv('NO_COLOR', NO_COLOR);
  Object.assign(process.stdout, { isTTY: true, columns: 80, rows: 50 });
  const terminal = ownTerminal();
  expect([terminal.paint('down', 'red'), terminal.height]).toEqual([painted, height]);
});

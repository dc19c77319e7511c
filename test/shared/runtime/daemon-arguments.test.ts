// What a daemon does with its command line: it starts, or replies without a start.
import { expect, test } from 'vitest';
import { version } from '../../../shared/lib/version.ts';
import { readDaemonArguments } from '../../../shared/runtime/daemon-arguments.ts';
import { runScript } from '../../support/runtime/run-script.ts';

const read = (...args: string[]) =>
  readDaemonArguments({ name: 'mortar-x', usage: 'usage: mortar-x\n', configPath: '/etc/x.toml' }, args);

test.each([
  [[], '/etc/x.toml'],
  [['--config', 'x.toml'], 'x.toml'],
  [['--config=y.toml'], 'y.toml'],
])('%j names %s', (args, path) => {
  expect(read(...args)).toBe(path);
});

test.each([
  [['--help'], 0, /^usage: /],
  [['-h', '--config', 'x'], 0, /^usage: /],
  [['--version'], 0, new RegExp(`^${version}\n$`)],
  [['-V'], 0, new RegExp(`^${version}\n$`)],
  [['--conf', 'x'], 78, /^mortar-x: .*'--conf'.*\nusage: /],
  [['status'], 78, /^mortar-x: unknown argument "status"\nusage: /],
  [['--config'], 78, /^mortar-x: .*--config.*\nusage: /s],
])('%j is answered', (args, exitCode, text) => {
  expect(read(...args)).toEqual({ exitCode, text: expect.stringMatching(text) });
});

test.each(['coordinator', 'agent', 'agent/privileged'])(
  '%s/main.ts answers without a start',
  async (program) => {
    const { ended } = runScript(`process.argv.push('--help'); await import('./${program}/main.ts');`);
    expect(await ended).toMatchObject({
      code: 0,
      output: expect.stringMatching(/^usage: mortar-\w+ [^{]*$/),
    });
  },
);

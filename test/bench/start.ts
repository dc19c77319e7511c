// How long the `mortar` command takes to start: CPU time of the bundled program beside that of an empty Node program, in turns. Other
// programs on the machine change the elapsed time, but hardly the CPU time.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundlePrograms } from '../../packaging/bundle.ts';
import { freePort } from '../support/bus/nats-server-process.ts';
import { createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf } from './bench.ts';

const runs = 15;
/** What the command may take in addition to an empty program. */
const commands = [
  { what: 'mortar status', args: ['status'], mostMs: 100 },
  { what: 'completion of "mortar st"', args: ['complete', 'mortar st'], mostMs: 50 },
];

export const start: Bench = {
  name: 'start',
  question: 'How much longer does the mortar command take than an empty Node program?',
  async run(say) {
    const directory = mkdtempSync(join(tmpdir(), 'mortar-start-'));
    const coordinator = createCoordinatorProcess({
      directory,
      nats: { host: '127.0.0.1', port: await freePort() },
      joinPort: await freePort(),
      httpPort: await freePort(),
    });
    try {
      await coordinator.start();
      await bundlePrograms(['mortar'], directory);
      symlinkSync(join(import.meta.dirname, '../../node_modules'), join(directory, 'node_modules'));
      return commands.map(({ what, args, mostMs }): BenchRow => {
        say(`  ${what}`);
        const own: number[] = [];
        const empty: number[] = [];
        for (let run = 0; run < runs; run += 1) {
          empty.push(cpuMsOf(['-e', '0'], coordinator.url));
          own.push(cpuMsOf([join(directory, 'mortar.mjs'), ...args], coordinator.url));
        }
        const samples = { unit: 'ms', values: own };
        const besides = { unit: 'ms', values: empty };
        return {
          ...{ what, samples, besides: { what: 'node -e 0', samples: besides } },
          goal: {
            sentence: `at most ${mostMs} ms more`,
            isMet: medianOf(samples) - medianOf(besides) <= mostMs,
          },
        };
      });
    } finally {
      await coordinator.stop();
      rmSync(directory, { recursive: true });
    }
  },
};

/** Runs Node with `args` and returns its CPU time. */
function cpuMsOf(args: readonly string[], url: string): number {
  const script = 'TIMEFORMAT="%U %S"; time "$@" >/dev/null 2>&1';
  const { stderr } = spawnSync('bash', ['-c', script, 'bash', process.execPath, ...args], {
    encoding: 'utf8',
    env: { ...process.env, MORTAR_URL: url },
  });
  const [user = Number.NaN, system = Number.NaN] = stderr.trim().split(' ').map(Number);
  return (user + system) * 1_000;
}

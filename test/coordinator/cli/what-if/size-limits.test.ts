// Files for `mortar what-if` and `mortar apply` at the limits of their size, read with little memory.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { randomCases } from '../../../support/random/random-cases.ts';
import { runScript } from '../../../support/runtime/run-script.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'mortar-size-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs `mortar ARGS -f FILE` with a heap of `mebibytes`. Returns its output, exit code and CPU time, which does not depend on other work. */
async function runCapped(args: readonly string[], file: string, mebibytes: number) {
  const path = join(folder, 'cluster.toml');
  writeFileSync(path, file);
  const script = `process.argv.push(...${JSON.stringify(['mortar', ...args, '-f', path])});
    process.on('exit', () => console.log('cpu', process.cpuUsage().user / 1e6));
    await import('./coordinator/cli/main.ts');`;
  const ended = await runScript(script, { NODE_OPTIONS: `--max-old-space-size=${mebibytes}` }).ended;
  const [, output = ended.output, cpu] = /^(.*)cpu ([\d.]+)\n$/s.exec(ended.output) ?? [];
  return { code: ended.code, output, cpuSeconds: Number(cpu) };
}

/** `servers` with ten disks each, and a brick on each disk. */
function whatIf(servers: number): string {
  const volumes = Array.from(
    { length: 10 },
    (_, index) =>
      `[[volumes]]\nname = "v${index}"\nshape = "replica 2"\nsubvolumes = ${servers / 2}\nused = "50%"\ngrowth_per_day = "0"\n`,
  );
  return `days = 1\n[[servers]]\nnames = "s{1..${servers}}"\ndisks = [{ count = 10, size = "10TiB" }]\n${volumes.join('')}`;
}

/** The full size takes ten seconds, so it shrinks in `npm test` as the random cases do. */
const mostServers = 10 * Math.min(100, randomCases(100));

test(`what-if takes time in proportion to the size, up to ${mostServers} servers with ten bricks each`, async () => {
  const small = await runCapped(['what-if'], whatIf(mostServers / 5), 512);
  const large = await runCapped(['what-if'], whatIf(mostServers), 512);
  expect([small.code, large.code]).toEqual([0, 0]);
  expect(large.output).toMatch(new RegExp(`^${mostServers} servers with 10 volumes, 1 day: `));
  expect(large.output.match(/^v\d +\d+ +0 /gm)).toHaveLength(10 * mostServers);
  expect(large.cpuSeconds / small.cpuSeconds).toBeLessThan(8);
});

/** `servers` with ten disks each, and one volume that is expanded at once by almost half of its bricks. */
function growing(servers: number): string {
  const volume = `[[volumes]]\nname = "films"\nshape = "replica 2"\nsubvolumes = ${(servers * 7) / 2}\nused = "85%"\ngrowth_per_day = "0"\n`;
  return `days = 1\n[[servers]]\nnames = "s{1..${servers}}"\ndisks = [{ count = 10, size = "10TiB" }]\n${volume}`;
}

test('the time of an expansion by hundreds of bricks is in proportion to their number, too', async () => {
  const small = await runCapped(['what-if'], growing(50), 512);
  const large = await runCapped(['what-if'], growing(250), 512);
  expect(large.output).toMatch(/1 expansion adds 320 subvolumes/);
  expect(large.cpuSeconds / small.cpuSeconds).toBeLessThan(4);
});

const [server, volume] = ['[[servers]]\nnames = "s1"\n', '[[volumes]]\nname = "v"\ngrowth_per_day = "0"\n'];
const machines = (count: number) =>
  Array.from({ length: count }, (_, index) => `[[servers]]\nname = "s${index}"\naddress = "10.0.0.1"\n`).join(
    '',
  );

test.each([
  [
    'what-if',
    whatIf(1_000).replace(
      's{1..1000}',
      'more-{1..2}"\ndisks = [{ size = "1TiB" }]\n[[servers]]\nnames = "s{1..1000}',
    ),
    '1002 servers exceed the limit of 1000',
  ],
  [
    'what-if',
    `${server.replace('s1', 's{1..1000}')}disks = [${'{ count = 256, size = "1TiB" }, '.repeat(64)}]\n${volume}shape = "replica 3"\nsubvolumes = 1\n`,
    '16384000 disks exceed the limit of 20000',
  ],
  [
    'what-if',
    `${server}disks = [{ size = "1TiB" }]\n${volume}shape = "disperse 30 redundancy 4"\nsubvolumes = 1000\n`,
    '30000 bricks exceed the limit of 20000',
  ],
  ['apply', machines(10_000), 'servers has 10000 entries; the limit is 1000'],
  ['apply', `# ${'x'.repeat(5 * 1024 * 1024)}\n`, 'cluster.toml has more than 4 MiB'],
])(
  '%s refuses a file that is too large at once, with the limit: case %#',
  async (command, file, sentence) => {
    const { code, output } = await runCapped([command], file, 128);
    expect(code).toBe(1);
    expect(output.trim()).toMatch(new RegExp(`^mortar: .*${sentence}$`));
  },
);

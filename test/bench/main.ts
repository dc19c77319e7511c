// npm run bench [-- NAME …] [--json]: runs the named benches, or all but those that take very long. With --json standard output is
// one JSON object alone, and with --check the list of figures that are worse than the baseline; what is going on is told on standard error.

import { readFile, writeFile } from 'node:fs/promises';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { describeError } from '../../shared/lib/errors.ts';
import { activation } from './activation.ts';
import { api } from './api.ts';
import { balance } from './balance.ts';
import { baselinePath, formatBaseline, parseBaseline, recordFigures, worseFigures } from './baseline.ts';
import type { Bench } from './bench.ts';
import { etcd } from './etcd.ts';
import { failover } from './failover.ts';
import { writeFiguresPage } from './figures-page.ts';
import { footprint } from './footprint.ts';
import { forecast } from './forecast.ts';
import { growth } from './growth.ts';
import { health } from './health.ts';
import { mesh } from './mesh.ts';
import { packages } from './packages.ts';
import { page } from './page.ts';
import { placement } from './placement.ts';
import { type BenchResult, jsonOf, tableOf } from './print.ts';
import { reader } from './reader.ts';
import { repair } from './repair.ts';
import { scale } from './scale.ts';
import { scrub } from './scrub.ts';
import { start } from './start.ts';
import { throughput } from './throughput.ts';
import { whatIf } from './what-if.ts';
import { year } from './year.ts';

const benches: Bench[] = [
  growth,
  balance,
  scrub,
  repair,
  year,
  whatIf,
  reader,
  health,
  footprint,
  forecast,
  activation,
  placement,
  mesh,
  api,
  failover,
  etcd,
  page,
  start,
  packages,
  scale,
  throughput,
];

const options = ['--json', '--check', '--record', '--guide'];
const args = process.argv.slice(2);
const [isJson, isCheck, isRecording, isGuideOnly] = options.map((option) => args.includes(option));
const names = args.filter((arg) => !arg.startsWith('-'));
const unknown = names.filter((name) => !benches.some((bench) => bench.name === name));
const say = (line: string): void => void process.stderr.write(`${line}\n`);

if (unknown.length > 0 || args.some((arg) => arg.startsWith('-') && !options.includes(arg))) {
  if (unknown.length > 0) say(`No bench is called ${unknown.join(', ')}.`);
  say('npm run bench [-- NAME …] [--json] runs these, or the named ones:');
  for (const { name, question, isOnlyByName } of benches)
    say(`  ${name.padEnd(10)} ${question}${isOnlyByName === true ? ' (in full only when it is named)' : ''}`);
  say('  --check    runs a short form and lists the figures that are worse than the baseline');
  say('  --record   writes the figures into the baseline and the guide');
  say('  --guide    measures nothing, and writes the figures of the baseline into the guide');
  process.exit(args.includes('--help') ? 0 : 1);
}

if (isCheck && isRecording) {
  say('The baseline needs full measurements: use --record without --check.');
  process.exit(1);
}

const baseline = parseBaseline(await readFile(baselinePath, 'utf8'));
if (isGuideOnly) {
  await writeFiguresPage();
  process.exit(0);
}

const isChosen = ({ name, isOnlyByName }: Bench): boolean =>
  names.length > 0 ? names.includes(name) : isCheck === true || isOnlyByName !== true;
const results: BenchResult[] = [];
const unmeasured: string[] = [];
for (const bench of benches.filter(isChosen)) {
  say(`${bench.name}: ${bench.question}`);
  const [loadBefore = 0] = loadavg();
  const beganAt = performance.now();
  const rows = await bench.run(say, isCheck).catch((error) => {
    if (!isCheck) throw error;
    unmeasured.push(`${bench.name} was not measured: ${describeError(error)}`);
    return [];
  });
  say(`  ${bench.name} took ${Math.round((performance.now() - beganAt) / 1000)} s`);
  const [loadAfter = 0] = loadavg();
  const result = { bench, rows, machine: { cores: availableParallelism(), loadBefore, loadAfter } };
  results.push(result);
  if (!isJson && !isCheck) process.stdout.write(`\n${tableOf(result)}\n\n`);
}
if (isJson) process.stdout.write(`${JSON.stringify(jsonOf(results))}\n`);

if (isRecording) {
  const hardware = `${availableParallelism()} × ${cpus()[0]?.model.trim()}`;
  const recorded = recordFigures(baseline, results, hardware);
  await writeFile(baselinePath, formatBaseline(recorded));
  await writeFiguresPage();
}
const worse = isCheck ? worseFigures(baseline, results) : [];
for (const sentence of [...worse, ...unmeasured]) process.stdout.write(`${sentence}\n`);
const isMissed = results.some(({ rows }) => rows.some((row) => row.goal?.isMet === false));
if (unmeasured.length > 0) process.exitCode = 1;
else if (isMissed || worse.length > 0) process.exitCode = 2;

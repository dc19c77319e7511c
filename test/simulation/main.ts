// npm run simulate: runs many seeds (--seeds N, --from N), or one seed with a log of all events (--seed N --trace).
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { describeFailure } from './describe-failure.ts';
import { type FocusName, focusNames } from './focuses.ts';
import { countOrders, formatOrderCounts } from './order-counts.ts';
import { loadSimulation } from './plant-mutation.ts';
import { runSeeds } from './run-seeds.ts';
import { drillSeeds, gateSeeds, type Seed, seedsFrom } from './seed-lists.ts';
import type { Run } from './simulation.ts';

const usage = `npm run simulate -- [OPTIONS]
  --seeds N       how many seeds to run (2000), after one of each drill
  --from N        the first of them (1)
  --gate          the seeds of every landing instead
  --workers N     in how many processes (one for each core)
  --seed N        one seed alone
  --trace         with --seed: everything that happens, as it happens
  --mutation X    with a bug planted, by its name in test/simulation/mutations.ts
  --focus X       only scenarios of one kind, by its name in test/simulation/focuses.ts
  --keep-going    all seeds, whatever the first failure
  --renew-seeds   look for a seed for each bug of mutations.ts that its own one does not find any more`;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '2000' },
    from: { type: 'string', default: '1' },
    workers: { type: 'string', default: `${availableParallelism()}` },
    gate: { type: 'boolean', default: false },
    seed: { type: 'string' },
    trace: { type: 'boolean', default: false },
    focus: { type: 'string' },
    mutation: { type: 'string' },
    'keep-going': { type: 'boolean', default: false },
    'renew-seeds': { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const say = (text: string) => void process.stdout.write(`${text}\n`);

if (values.help) say(usage);
else if (values['renew-seeds']) await renew();
else if (values.seed === undefined) await runMany();
else await runOne(wholeNumber('seed', values.seed));

async function renew(): Promise<void> {
  // It loads parts of Mortar, in which `runOne` could then plant no bug.
  const { renewSeeds } = await import('./renew-seeds.ts');
  const search = {
    from: wholeNumber('from', values.from),
    count: wholeNumber('seeds', values.seeds),
    workers: wholeNumber('workers', values.workers),
  };
  if ((await renewSeeds(search, say)).length > 0) process.exitCode = 1;
}

async function runOne(seed: number): Promise<void> {
  const { runSimulation } = await loadSimulation(values.mutation);
  const beganAt = performance.now();
  const cpuBefore = process.cpuUsage();
  const run = await runSimulation(seed, { focus: chosenFocus(), onLine: values.trace ? say : null });
  const cpu = process.cpuUsage(cpuBefore);
  say(describeFailure(run));
  say(
    `${run.fingerprint}: ${run.events} events, ${run.simulatedMs / 1000} s in ${Math.round(performance.now() - beganAt)} ms (${Math.round(cpu.user / 1000 + cpu.system / 1000)} ms of a core), plans ${JSON.stringify(run.plans)}`,
  );
  if (run.failure !== null) process.exitCode = 1;
}

async function runMany(): Promise<void> {
  const orders: Pick<Run, 'ordered' | 'hit'>[] = [];
  const beganAt = performance.now();
  const sum = { runs: 0, failures: 0, simulatedMs: 0, done: 0, failed: 0, cancelled: 0 };
  const onRun = (run: Run): boolean => {
    orders.push({ ordered: run.ordered, hit: run.hit });
    sum.runs += 1;
    sum.simulatedMs += run.simulatedMs;
    for (const key of ['done', 'failed', 'cancelled'] as const) sum[key] += run.plans[key];
    if (run.failure === null) return true;
    sum.failures += 1;
    say(
      values['keep-going']
        ? `seed ${run.seed}${run.focus === undefined ? '' : ` of ${run.focus}`} law ${run.failure.law}: ${run.failure.sentence}`
        : describeFailure(run),
    );
    return values['keep-going'];
  };
  await runSeeds({
    seeds: chosenSeeds(),
    workers: wholeNumber('workers', values.workers),
    mutation: values.mutation ?? null,
    onRun,
  });
  say(formatOrderCounts(countOrders(orders)));
  const seconds = (performance.now() - beganAt) / 1000;
  say(
    `${sum.runs} seeds, ${sum.failures} failed; ${Math.round(sum.simulatedMs / 3_600_000)} simulated hours in ${seconds.toFixed(1)} s (${(sum.runs / seconds).toFixed(1)} seeds/s); plans: ${sum.done} done, ${sum.failed} failed, ${sum.cancelled} cancelled`,
  );
  if (sum.failures > 0) process.exitCode = 1;
}

function chosenSeeds(): Seed[] {
  if (values.gate) return gateSeeds;
  const [from, focus] = [wholeNumber('from', values.from), chosenFocus()];
  const seeds = seedsFrom(from, wholeNumber('seeds', values.seeds), focus);
  return focus === undefined ? [...drillSeeds(from, 1), ...seeds] : seeds;
}

function wholeNumber(name: string, text: string): number {
  const number = Number(text);
  if (Number.isSafeInteger(number) && number > 0) return number;
  say(`--${name} must be a whole number above 0, and is "${text}"\n\n${usage}`);
  process.exit(2);
}

function chosenFocus(): FocusName | undefined {
  const focus = focusNames.find((name) => name === values.focus);
  if (focus === values.focus) return focus;
  say(`--focus must be one of ${focusNames.join(', ')}, and is "${values.focus}"`);
  process.exit(2);
}

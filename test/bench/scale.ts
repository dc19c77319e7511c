// What a coordinator costs with 100 and 1,000 storage servers that send a beat each second and a report every 30 s over a real NATS
// server. After it a process does the minimum with the same messages: receive, parse, check, and write into SQLite. Not
// beside it: the machines' process and the bus take a core, and a coordinator that waits for the other one is not slow.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { freePort, natsServerProcess } from '../support/bus/nats-server-process.ts';
import { createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import type { Bench, BenchRow } from './bench.ts';

const sizes = [100, 1_000];
/** Node compiles what is hot within the first reports. Reports are spread evenly, so a short window has its share of them. */
const full = { settleMs: 15_000, measuredMs: 30_000 };
const short = { settleMs: 8_000, measuredMs: 8_000 };
type Timing = typeof full;
/** As mortar-coordinator.service limits it. */
const mostMebibytes = 2_048;
/** What Node allows itself for lasting objects on a machine with so much memory. */
export const heapOption = `--max-old-space-size=${mostMebibytes / 2}`;
/** A bucket of the histogram of activations ends here. */
const mostActivationSeconds = 0.5;

export const scale: Bench = {
  name: 'scale',
  question: 'What does a coordinator cost as the cluster grows?',
  isOnlyByName: true,
  async run(say, isShort) {
    const rows: BenchRow[] = [];
    let before: Cost | null = null;
    for (const count of isShort ? sizes.slice(-1) : sizes) {
      const cost = await measure(count, isShort ? short : full);
      say(`  ${count} servers: ${cost.cpu.toFixed(0)} % of a core, ${cost.mebibytes.toFixed(0)} MiB`);
      rows.push(...rowsOf(count, cost, before ?? cost));
      before = cost;
    }
    return rows;
  },
};

/** CPU in percent of a core over the measured time. */
interface Cost {
  readonly count: number;
  /** At the end. */
  readonly online: number;
  readonly cpu: number;
  readonly bareCpu: number;
  readonly mebibytes: number;
  readonly activations: number;
  readonly quickActivations: number;
  readonly activationMs: number;
  readonly beats: number;
}

async function measure(count: number, timing: Timing): Promise<Cost> {
  const stack = new ReleaseStack();
  try {
    const directory = await mkdtemp(join(tmpdir(), 'mortar-scale-'));
    stack.defer('the directory', () => rm(directory, { recursive: true, force: true }));
    const nats = await natsServerProcess();
    stack.defer('nats-server', () => nats.kill());
    await nats.start();
    const httpPort = await freePort();
    const coordinator = createCoordinatorProcess({
      directory,
      nats: { host: '127.0.0.1', port: nats.port, url: nats.url },
      ...{ joinPort: await freePort(), httpPort },
      environment: { NODE_OPTIONS: heapOption },
    });
    stack.defer('the coordinator', () => coordinator.stop(), 15_000);
    await coordinator.start();
    await run(stack, './scale/agents.ts', [nats.url, `${count}`]);
    const { grown, seconds } = await watch(timing, () => readMeters(httpPort));
    const last = await readMeters(httpPort);
    await coordinator.stop();

    const bare = await run(stack, './scale/bare-receiver.ts', [nats.url, join(directory, 'bare.db')]);
    const besides = await watch(timing, async () => {
      bare.send('how much?');
      const [{ user, system }] = await once(bare, 'message');
      return new Map([['microseconds', user + system]]);
    });
    const activations = grown('mortar_activation_duration_seconds_count');
    return {
      count,
      online: [...last].filter(([name, value]) => name.startsWith('mortar_server_fresh{') && value === 1)
        .length,
      cpu: (100 * grown('process_cpu_seconds_total')) / seconds,
      bareCpu: (100 * besides.grown('microseconds')) / 1e6 / besides.seconds,
      mebibytes: (last.get('process_resident_memory_bytes') ?? 0) / 1024 ** 2,
      activations,
      quickActivations: grown(`mortar_activation_duration_seconds_bucket{le="${mostActivationSeconds}"}`),
      activationMs: (1_000 * grown('mortar_activation_duration_seconds_sum')) / activations,
      beats: grown('mortar_messages_received_total{kind="beat"}') / seconds,
    };
  } finally {
    for (const error of await stack.release()) process.stderr.write(`${error.message}\n`);
  }
}

/** By how much each meter grows over the measured time, once the program that `read` reads has settled. */
async function watch({ settleMs, measuredMs }: Timing, read: () => Promise<Map<string, number>>) {
  await sleep(settleMs);
  const [first, beganAt] = [await read(), performance.now()];
  await sleep(measuredMs);
  const [last, endedAt] = [await read(), performance.now()];
  return {
    grown: (name: string) => (last.get(name) ?? 0) - (first.get(name) ?? 0),
    seconds: (endedAt - beganAt) / 1_000,
  };
}

/** Starts a program beside this one and resolves when it has said its first word. */
async function run(stack: ReleaseStack, program: string, args: string[]): Promise<ChildProcess> {
  const child = fork(fileURLToPath(new URL(program, import.meta.url)), args);
  stack.defer(program, () => child.kill('SIGKILL'));
  await Promise.race([
    once(child, 'message'),
    once(child, 'exit').then(() => Promise.reject(new Error(`${program} has ended`))),
  ]);
  return child;
}

/** What Prometheus would be told, by name and labels. */
async function readMeters(port: number): Promise<Map<string, number>> {
  const answer = await fetch(`http://127.0.0.1:${port}/metrics`);
  const lines = (await answer.text()).split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  return new Map(
    lines.map((line) => {
      const at = line.lastIndexOf(' ');
      return [line.slice(0, at), Number(line.slice(at + 1))] as const;
    }),
  );
}

function rowsOf(count: number, cost: Cost, before: Cost): BenchRow[] {
  const group = `${count} servers`;
  const row = (
    what: string,
    unit: string,
    value: number,
    besides: [string, number],
    goal: BenchRow['goal'] = null,
  ): BenchRow => ({
    ...{ group, what, samples: { unit, values: [value] }, goal },
    besides: { what: besides[0], samples: { unit, values: [besides[1]] } },
  });
  const isQuick = cost.quickActivations >= 0.99 * cost.activations;
  return [
    {
      ...row('beats taken in', '/s', cost.beats, ['that are sent', count]),
      isHigherBetter: true,
      goal: { sentence: 'all but 1 %', isMet: cost.beats >= 0.99 * count },
    },
    row('CPU', '% of a core', cost.cpu, ['receive, parse, check, write alone', cost.bareCpu], {
      sentence: 'at most twice that',
      isMet: cost.cpu <= 2 * cost.bareCpu,
    }),
    {
      ...row('online', 'servers', cost.online, ['that report', count]),
      isHigherBetter: true,
      goal: { sentence: 'all', isMet: cost.online === count },
    },
    row('memory', 'MiB', cost.mebibytes, [`with ${before.count} servers`, before.mebibytes], {
      sentence: `below the ${mostMebibytes} of the unit`,
      isMet: cost.mebibytes < mostMebibytes,
    }),
    row('an activation', 'ms', cost.activationMs, [`with ${before.count} servers`, before.activationMs], {
      sentence: `99 of 100 within ${1_000 * mostActivationSeconds} ms`,
      isMet: isQuick,
    }),
  ];
}

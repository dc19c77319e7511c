// What the API costs beside Node's own server: a whole coordinator, while its servers beat and report, and a bare node:http that sends the
// same bytes, each in a process of its own and asked in turn in short windows.
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { type Address, press } from './api/press.ts';
import type { ApiAddress } from './api/tell-parent.ts';
import { type Bench, type BenchRow, ratioOf, spreadOf, withoutGoals } from './bench.ts';

const fewServers = 10;
const manyServers = 1_000;
const paths = ['/v1/health', '/v1/servers', '/v1/volumes'];
/** The first ones are for the engine to learn what is asked. */
const learningWindows = 3;
/** A new coordinator is slow until Node has compiled it. A slow machine needs longer for that, so requests count, not seconds. */
const warmUpRequests = 40_000;
const fullWindows = 15;
const shortWindows = 3;
const windowMs = 300;
const leastShare = 0.8;
const mostMs = 5;

interface Served {
  readonly program: ChildProcess;
  readonly place: ApiAddress;
}

interface Pair {
  readonly coordinator: Served;
  readonly bare: Served;
}

export const api: Bench = {
  name: 'api',
  question: 'How many requests does the API answer beside a bare node:http server that sends the same bytes?',
  async run(say, isShort) {
    const windows = isShort ? shortWindows : fullWindows;
    const rows = await withServers(fewServers, async (pair) => {
      const found: BenchRow[] = [];
      for (const path of paths) {
        const compared = await compareRates(path, pair, windows);
        for (const row of compared) say(`  ${row.what}: ${ratioOf(row)?.toFixed(2)} of the bare server`);
        found.push(...compared);
      }
      return found;
    });
    say(`  ${manyServers} servers: /v1/servers`);
    const times = await withServers(manyServers, (pair) => compareTimes(pair, windows));
    // Three windows vary too much for a goal of 80%.
    return isShort ? withoutGoals([...rows, times]) : [...rows, times];
  },
};

async function withServers<T>(servers: number, measure: (pair: Pair) => Promise<T>): Promise<T> {
  const coordinator = await start('coordinator', { servers });
  try {
    const bare = await start('bare', await answersOf(coordinator.place));
    try {
      for (const { place } of [coordinator, bare]) await warmUp(place.port, coordinator.place.token);
      return await measure({ coordinator, bare });
    } finally {
      bare.program.disconnect();
    }
  } finally {
    coordinator.program.disconnect();
  }
}

async function warmUp(port: number, token: ApiAddress['token']): Promise<void> {
  let requests = 0;
  while (requests < warmUpRequests)
    requests += (await press({ port }, { path: '/v1/servers', token, windowMs })).length;
}

/** `order` is what the program is told to serve. */
async function start(name: 'coordinator' | 'bare', order: object): Promise<Served> {
  const program = fork(join(import.meta.dirname, 'api', name, 'main.ts'), {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  program.send(order);
  const [place] = await Promise.race([
    once(program, 'message'),
    once(program, 'exit').then(([code]) => {
      throw new Error(`the ${name} ended with ${code}`);
    }),
  ]);
  return { program, place };
}

/** What the coordinator says to each question, except for what Node's server adds. */
async function answersOf({ port, token }: ApiAddress): Promise<object> {
  const answers = paths.map(async (path) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      headers: { authorization: `Bearer ${token}` },
    });
    const headers = [...response.headers].filter(
      ([name]) => !['date', 'connection', 'keep-alive'].includes(name),
    );
    return [path, { headers: Object.fromEntries(headers), body: await response.text() }];
  });
  return Object.fromEntries(await Promise.all(answers));
}

/** Requests in a second: over the port with a token, and over the socket. */
async function compareRates(path: string, { coordinator, bare }: Pair, windows: number): Promise<BenchRow[]> {
  const ways = [
    {
      name: 'with a token',
      addressOf: ({ port }: ApiAddress): Address => ({ port }),
      token: coordinator.place.token,
    },
    { name: 'on the socket', addressOf: ({ socketPath }: ApiAddress): Address => ({ path: socketPath }) },
  ];
  const rows: BenchRow[] = [];
  for (const { name, addressOf, token } of ways) {
    const ask = async ({ place }: Served) => {
      const beganAt = performance.now();
      const { length } = await press(addressOf(place), { path, token, windowMs });
      return (length / (performance.now() - beganAt)) * 1_000;
    };
    const [own, besides] = await inTurn(
      windows,
      () => ask(coordinator),
      () => ask(bare),
    );
    const row = {
      what: `${path} ${name}`,
      samples: { unit: '/s', values: own },
      isHigherBetter: true,
      besides: { what: 'bare node:http', samples: { unit: '/s', values: besides } },
    };
    const share = ratioOf({ ...row, goal: null }) ?? 0;
    rows.push({
      ...row,
      goal: { sentence: `at least ${leastShare * 100} % of it`, isMet: share >= leastShare },
    });
  }
  return rows;
}

/** How long one waits for a page of many servers, asked one after the other. */
async function compareTimes({ coordinator, bare }: Pair, windows: number): Promise<BenchRow> {
  const { token } = coordinator.place;
  const ask = async ({ place: { port } }: Served) => {
    const values = await press({ port }, { path: '/v1/servers', token, windowMs, connections: 1 });
    return spreadOf({ unit: 'ms', values }).median;
  };
  const [own, besides] = await inTurn(
    windows,
    () => ask(coordinator),
    () => ask(bare),
  );
  const samples = { unit: 'ms', values: own };
  return {
    what: `a page of /v1/servers, of ${manyServers}`,
    samples,
    besides: { what: 'bare node:http', samples: { unit: 'ms', values: besides } },
    goal: { sentence: `at most ${mostMs} ms at the median`, isMet: spreadOf(samples).median <= mostMs },
  };
}

/** What each of two measures gives, in turn, so that what else the machine does meets both. */
async function inTurn(
  windows: number,
  one: () => Promise<number>,
  other: () => Promise<number>,
): Promise<[number[], number[]]> {
  const values: [number[], number[]] = [[], []];
  for (let window = 0; window < learningWindows + windows; window += 1) {
    const pair = [await one(), await other()] as const;
    if (window < learningWindows) continue;
    values[0].push(pair[0]);
    values[1].push(pair[1]);
  }
  return values;
}

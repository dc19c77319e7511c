// How fast a full subvolume is relieved: a rebalance of Mortar beside `gluster volume rebalance start`. Both move the same files in one
// lab, in turn, on a volume whose layout has been fixed since its expansion. The time begins with the request.
import { setTimeout as sleep } from 'node:timers/promises';
import { makeVolume } from '../lab/machinery/cluster/volume.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import { unmount } from '../lab/machinery/servers/unmount.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported } from '../lab/mortar.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf, withoutGoals } from './bench.ts';

const runs = 3;
const mebibyte = 1024 ** 2;
const slot = '/bricks/b1';
/** Mortar moves no file that is younger. */
const coldMs = 61_000;

interface Load {
  readonly what: string;
  /** A script that fills the working directory. */
  readonly files: string;
  readonly goal: string;
  readonly mostTimes: number;
}

/** The subvolume has 960 MiB, and about half of its files may leave it. The clock stops when it has gained this much. */
const freedMebibytes = 288;

const loads: readonly Load[] = [
  {
    what: '30% of a subvolume is free, with mixed files',
    files: `head -c 16M /dev/urandom >/run/large; for n in $(seq 50); do mkdir $n; cp /run/large $n/large$n
      head -c 640K /dev/urandom | split -b 16K - $n/small; done`,
    goal: 'at most 0.25 times as long',
    mostTimes: 0.25,
  },
  {
    what: '30% of a subvolume is free, with large files',
    files: 'head -c 16M /dev/urandom >/run/large; for n in $(seq 52); do cp /run/large large$n; done',
    goal: 'at least 0.7 times the rate',
    mostTimes: 1 / 0.7,
  },
];

export const balance: Bench = {
  name: 'balance',
  question: 'How long does a rebalance take to relieve a full subvolume?',
  async run(say, isShort) {
    const mortar = await startMortarLab({
      name: 'bench-balance',
      servers: 2,
      slots: [slot],
      diskSizeBytes: 1024 * mebibyte,
      say,
    });
    try {
      const rows: BenchRow[] = [];
      for (const [at, load] of loads.slice(0, isShort ? 1 : undefined).entries()) {
        const [byMortar, byHand]: [number[], number[]] = [[], []];
        for (let run = 1; run <= (isShort ? 1 : runs); run += 1) {
          byHand.push(await relieve(mortar, `hand${at}-${run}`, load, false));
          byMortar.push(await relieve(mortar, `mortar${at}-${run}`, load, true));
          say(`  ${load.what}, run ${run}: ${byMortar.at(-1)} ms, by hand ${byHand.at(-1)} ms`);
        }
        rows.push(rowOf(load, byMortar, byHand));
      }
      return isShort ? withoutGoals(rows) : rows;
    } finally {
      await mortar.stop();
    }
  },
};

function rowOf({ what, goal, mostTimes }: Load, byMortar: number[], byHand: number[]): BenchRow {
  const samples = { unit: 'ms', values: byMortar };
  const besides = { what: 'gluster volume rebalance start', samples: { unit: 'ms', values: byHand } };
  const isMet = medianOf(samples) / medianOf(besides.samples) <= mostTimes;
  return { what, samples, besides, goal: { sentence: goal, isMet } };
}

/** Returns the time in ms. */
async function relieve(
  mortar: MortarLab,
  name: string,
  { files }: Load,
  isByMortar: boolean,
): Promise<number> {
  const [first] = mortar.lab.servers as [Server];
  const plans = `/v1/volumes/${name}/plans`;
  const { mountPoint } = await makeVolume([first], { name, shape: 'distribute', slot });
  await first.sh(`cd ${mountPoint}; ${files}; sync -f ${slot}`, { timeoutMs: 600_000 });
  const cold = sleep(isByMortar ? coldMs : 0);
  await first.sh(`gluster --mode=script volume add-brick ${name} gluster2:${slot}/${name}-2`);
  await untilReported(mortar, name, 2);
  await carryOut(mortar, plans, { goal: 'rebalance', layoutOnly: true });
  await cold;

  const free = `$(df --output=avail --block-size=1M ${slot} | tail -n 1)`;
  const beganAt = performance.now();
  const relieved = first
    .sh(`goal=$((${free} + ${freedMebibytes})); until [ ${free} -ge $goal ]; do sleep 0.1; done`, {
      timeoutMs: 600_000,
    })
    .then(() => performance.now() - beganAt);
  if (isByMortar) await carryOut(mortar, plans, { goal: 'rebalance' });
  else
    await first.sh(
      `gluster volume rebalance ${name} start; while gluster volume rebalance ${name} status | grep -q 'in progress'; do sleep 2; done`,
      { timeoutMs: 600_000 },
    );
  const ms = Math.round(await relieved);
  await first.sh(`${unmount(mountPoint)}
    gluster --mode=script volume stop ${name} && gluster --mode=script volume delete ${name}`);
  for (const server of mortar.lab.servers) await server.sh(`rm -rf ${slot}/${name}-*`);
  return ms;
}

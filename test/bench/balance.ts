// How long one subvolume stays below its threshold while the other has space: Mortar in mode auto beside `gluster volume rebalance start`,
// which is typed at the moment of the crossing. Both move the same files in one lab, in turn, hold set to 0.
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import { eagerPolicy } from '../lab/machinery/cluster/eager-policy.ts';
import { makeVolume } from '../lab/machinery/cluster/volume.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import { unmount } from '../lab/machinery/servers/unmount.ts';
import { type MortarLab, planLimitMs, startMortarLab } from '../lab/mortar.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf, withoutGoals } from './bench.ts';

const runs = 7;
const shortRuns = 1;
const mebibyte = 1024 ** 2;
const slot = '/bricks/b1';
const fileBytes = 4 * mebibyte;
const thresholdPercent = 30;
const mostTimes = 1.2;

const policy: Policy = {
  ...eagerPolicy(2),
  level: { ...defaultPolicy.level, freePercent: thresholdPercent },
  target: { freePercent: thresholdPercent + 10 },
  balance: { ...defaultPolicy.balance, mode: 'auto' },
};

interface Relief {
  /** From the write that crosses the threshold until the brick is above it again. */
  readonly ms: number;
  readonly movedMebibytes: number;
}

export const balance: Bench = {
  name: 'balance',
  question: 'How long is a subvolume below its threshold while another has space, and how much is moved?',
  async run(say, isShort) {
    const mortar = await startMortarLab({
      ...{ name: 'bench-balance', servers: 2, slots: [slot], diskSizeBytes: 400 * mebibyte, say },
    });
    try {
      const byMortar: Relief[] = [];
      const byHand: Relief[] = [];
      for (let run = 1; run <= (isShort ? shortRuns : runs); run += 1) {
        byHand.push(await relieve(mortar, `hand${run}`, false));
        byMortar.push(await relieve(mortar, `mortar${run}`, true));
        say(`  run ${run}: ${JSON.stringify({ byHand: byHand.at(-1), byMortar: byMortar.at(-1) })}`);
      }
      const { time, moved } = rowsOf(byMortar, byHand);
      // On both sides a run takes from 2 to 12 s, so only the full form can compare the times.
      return isShort ? withoutGoals([moved]) : [time, moved];
    } finally {
      await mortar.stop();
    }
  },
};

function rowsOf(byMortar: readonly Relief[], byHand: readonly Relief[]): Record<'time' | 'moved', BenchRow> {
  const row = (what: string, unit: string, figureOf: (relief: Relief) => number) => {
    const samples = { unit, values: byMortar.map(figureOf) };
    const besides = {
      what: 'gluster volume rebalance start',
      samples: { unit, values: byHand.map(figureOf) },
    };
    return { what, samples, besides, times: medianOf(samples) / medianOf(besides.samples) };
  };
  const { times, ...time } = row('below the threshold', 'ms', ({ ms }) => ms);
  const { times: share, ...moved } = row('moved', 'MiB', ({ movedMebibytes }) => movedMebibytes);
  return {
    time: { ...time, goal: { sentence: `at most ${mostTimes} times as long`, isMet: times <= mostTimes } },
    moved: { ...moved, goal: { sentence: 'no more', isMet: share <= 1 } },
  };
}

/** Fills one of two bricks until it crosses the threshold. Then Mortar moves its files if `isAuto`, else a command that is typed at once. */
async function relieve(mortar: MortarLab, name: string, isAuto: boolean): Promise<Relief> {
  const [first, second] = mortar.lab.servers as [Server, Server];
  const { mountPoint } = await makeVolume([first], { name, shape: 'distribute', slot });
  // Existing directories do not use the second brick, so all files are on the first.
  await first.sh(`mkdir ${mountPoint}/files
    gluster --mode=script volume add-brick ${name} ${second.name}:${slot}/${name}-2`);
  await mortar.until('both bricks to be known', async () => {
    const { subvolumes } = await mortar.get(`/v1/volumes/${name}`);
    const known = subvolumes.filter(
      ({ freePercent }: { freePercent: number | null }) => freePercent !== null,
    );
    return known.length === 2;
  });
  if (isAuto) {
    const { status, body } = await mortar.send('PUT', `/v1/volumes/${name}/policy`, policy);
    if (status !== 200) throw new Error(JSON.stringify(body));
  }
  const free = `$(df --output=avail --block-size=1 ${slot} | tail -n 1)`;
  const size = `$(df --output=size --block-size=1 ${slot} | tail -n 1)`;
  const isAbove = `[ $((100 * ${free})) -gt $((${thresholdPercent} * ${size})) ]`;
  const crossedAt = Number(
    await first.sh(`number=0
      while ${isAbove}; do
        head -c ${fileBytes} /dev/urandom >${mountPoint}/files/$number; number=$((number + 1))
      done
      date +%s%3N`),
  );
  const relievedAt = first.sh(`until ${isAbove}; do sleep 0.05; done; date +%s%3N`).then(Number);
  const movedBytes = await (isAuto ? awaitRebalance : rebalanceByHand)(mortar, name);
  const ms = (await relievedAt) - crossedAt;
  await first.sh(`${unmount(mountPoint)}
    gluster --mode=script volume stop ${name} && gluster --mode=script volume delete ${name}`);
  for (const server of mortar.lab.servers) await server.sh(`rm -rf ${slot}/${name}-*`);
  return { ms, movedMebibytes: movedBytes / mebibyte };
}

async function rebalanceByHand({ lab }: MortarLab, name: string): Promise<number> {
  const answer = await lab.server(1).sh(`gluster volume rebalance ${name} start >/dev/null
    while status=$(gluster --xml volume rebalance ${name} status); echo "$status" | grep -q 'in progress'; do
      sleep 0.2
    done
    echo "$status"`);
  return Number(/<aggregate>.*<size>(\d+)/s.exec(answer)?.[1]);
}

async function awaitRebalance(mortar: MortarLab, name: string): Promise<number> {
  const id = await mortar.until(
    'the rebalance to end',
    async () => {
      const { items } = await mortar.get(`/v1/plans?volume=${name}&open=false`);
      return items[0]?.status === 'done' && items[0].id;
    },
    planLimitMs,
  );
  const { steps } = await mortar.get(`/v1/plans/${id}`);
  return steps.findLast(({ progress }: { progress: object }) => 'movedBytes' in progress).progress.movedBytes;
}

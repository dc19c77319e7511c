// The throughput that the agent costs a server under full load, over one hour. The agent is alternately run and stopped for ten seconds, so
// the changing speed of the machine affects both sides alike. Stopping it distorts its work in both directions: the reads of every 30 seconds
// all fall into the half in which it runs, and a brick walk that was interrupted rests longer.

import { MortarError } from '../../shared/lib/errors.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import type { MortarLab } from '../lab/mortar.ts';
import { type Bench, type BenchRow, withoutGoals } from './bench.ts';
import { startFullServer } from './footprint/full-server.ts';

/** Each round has four turns: with the agent, twice without it, and with it again. */
const full = { blocks: 12, roundsPerBlock: 15 };
const short = { blocks: 2, roundsPerBlock: 1 };
const turnSeconds = 5;
/** A full block takes five minutes. */
const blockLimitMs = 600_000;
const workers = 8;
const fileMebibytes = 16;
const mostLossPercent = 1;

type Side = 'with' | 'without';

export const throughput: Bench = {
  name: 'throughput',
  question: 'How much throughput does the agent cost a server under full load?',
  isOnlyByName: true,
  async run(say, isShort) {
    const { blocks, roundsPerBlock } = isShort ? short : { ...full, blocks: blockCount() };
    const { mortar, server } = await startFullServer(say);
    const rates: Record<Side, number[]> = { with: [], without: [] };
    try {
      await stopOthers(mortar, server);
      await startLoad(server);
      for (let block = 1; block <= blocks; block += 1) {
        const rate = await measureBlock(server, roundsPerBlock);
        say(`  block ${block}: ${rate.with.toFixed(1)} MiB/s with it, ${rate.without.toFixed(1)} without`);
        rates.with.push(rate.with);
        rates.without.push(rate.without);
      }
    } finally {
      mortar.coordinator().kill('SIGCONT');
      await mortar.stop();
    }
    const rows = [rowOf(rates)];
    // The short form only shows a large loss.
    return isShort ? withoutGoals(rows) : rows;
  },
};

/** A standard error needs two blocks. */
function blockCount(): number {
  const count = Number(process.env.MORTAR_BENCH_BLOCKS ?? full.blocks);
  if (Number.isInteger(count) && count >= 2) return count;
  throw new MortarError('bad-input', 'MORTAR_BENCH_BLOCKS must be a whole number of at least 2');
}

/** The coordinator and the other agents share the cores of this machine, but would not share those of a real server. The bus keeps running. */
async function stopOthers(mortar: MortarLab, measured: Server): Promise<void> {
  mortar.coordinator().kill('SIGSTOP');
  const others = mortar.lab.servers.filter((server) => server !== measured);
  await Promise.all(others.map((server) => server.sh('systemctl stop mortar-agent mortar-privileged')));
}

/** Each worker writes its file through the mount, syncs it and reads it again, without a pause. If one fails, all end. */
async function startLoad(server: Server): Promise<void> {
  await server.writeFile(
    '/run/load',
    `for file in $(seq -f /mnt/films/load%g ${workers}); do
       while dd if=/dev/zero of=$file bs=128k count=${fileMebibytes * 8} conv=notrunc,fsync status=none &&
         dd if=$file of=/dev/null bs=128k iflag=direct status=none; do :; done && kill $$ &
     done; wait`,
  );
  await server.sh('systemd-run --quiet --unit load sh /run/load');
}

/** Returns MiB/s. All data that is written or read passes through the client process, so the bytes that it has read count both. */
async function measureBlock(server: Server, rounds: number): Promise<Record<Side, number>> {
  const script = `
    client=$(pgrep -f '^/usr/sbin/glusterfs .* /mnt/films$')
    count() { read -r _ bytes </proc/$client/io; read -r seconds _ </proc/uptime; echo $bytes $seconds; }
    for round in $(seq ${rounds}); do for signal in CONT STOP STOP CONT; do
      systemctl kill --signal=$signal mortar-agent mortar-privileged
      printf '%s ' $signal $(count); sleep ${turnSeconds}; count
    done; done
    for unit in load mortar-agent mortar-privileged; do systemctl is-active --quiet $unit; done`;
  const turns = (await server.sh(script, { timeoutMs: blockLimitMs })).trim().split('\n');
  return { with: rateOf(turns, 'CONT'), without: rateOf(turns, 'STOP') };
}

/** Each of `turns` has the signal, then bytes and seconds at its start and at its end. */
function rateOf(turns: readonly string[], signal: string): number {
  let [bytes, seconds] = [0, 0];
  for (const turn of turns.filter((each) => each.startsWith(signal))) {
    const [, bytesBefore = 0, began = 0, bytesAfter = 0, ended = 0] = turn.split(' ').map(Number);
    bytes += bytesAfter - bytesBefore;
    seconds += ended - began;
  }
  return bytes / 1024 ** 2 / seconds;
}

function rowOf(rates: Record<Side, number[]>): BenchRow {
  const losses = rates.with.map((rate, block) => 100 * (1 - rate / (rates.without[block] ?? Number.NaN)));
  const mean = losses.reduce((sum, loss) => sum + loss) / losses.length;
  const variance = losses.reduce((sum, loss) => sum + (loss - mean) ** 2, 0) / (losses.length - 1);
  const error = Math.sqrt(variance / losses.length);
  return {
    what: 'a server under full load, with the agent',
    samples: { unit: 'MiB/s', values: rates.with },
    isHigherBetter: true,
    besides: { what: 'without it', samples: { unit: 'MiB/s', values: rates.without } },
    goal: {
      sentence: `less than ${mostLossPercent}% lost, with two standard errors (${mean.toFixed(2)}%, standard error ${error.toFixed(2)})`,
      isMet: mean + 2 * error < mostLossPercent,
    },
  };
}

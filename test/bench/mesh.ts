// What the mesh of quiet agents costs and how soon it knows, at 30 and at 1,000 servers, in simulation: the real agents' code, but no real network.
// Beside it stand memberlist's figures as they are known: measured on serf 0.9.4 with 30 members (kill -9 to the first "failed",
// bytes and packets sent by each), and the least time that its own formulas give for 1,000.
import type { ServerName } from '../../shared/model/names.ts';
import { createMeshWorld, type MeshWorld, type Traffic } from '../simulation/mesh/mesh-world.ts';
import type { Bench, BenchRow } from './bench.ts';

/** Every server has been probed, and what was new at first has been said. */
const settleMs = 70_000;
const measuredMs = 60_000;
/** What each agent sends for one probe that it makes and for one that it answers: SYN, SYN-ACK, ACK, twice FIN and ACK. */
const bytesPerProbe = 380;
const mostDeathMs = 10_000;

/** memberlist's suspicion, config.go and util.go: SuspicionMult 4, ProbeInterval 1 s; 1.58 periods to the first probe (SWIM). */
const memberlistLeastMs = (count: number) => 1_580 + 4 * Math.max(1, Math.log10(count)) * 1_000;
const serf = { detectMs: [8_700, 8_900], bytes: [271], packets: [1.4] };

export const mesh: Bench = {
  name: 'mesh',
  question: 'How soon is a death known, and what does each agent send meanwhile?',
  async run(say) {
    const rows: BenchRow[] = [];
    for (const [count, deaths] of [
      [30, 10],
      [1_000, 3],
    ] as const) {
      const world = createMeshWorld({ count, seed: `bench ${count}` });
      world.pass(settleMs);
      world.slowDown();
      const before = { ...world.traffic };
      world.pass(measuredMs);
      const quiet = trafficSince(before, world.traffic, count);
      const deathMs: number[] = [];
      for (let number = 1; number <= deaths; number += 1) {
        const server = world.servers[Math.floor((number * count) / (deaths + 1))] as ServerName;
        deathMs.push(timeToDeath(world, server));
        say(`  ${count} servers: ${server} was known to be dead after ${deathMs.at(-1)} ms`);
      }
      rows.push(...rowsOf(count, deathMs, quiet));
    }
    return rows;
  },
};

interface Quiet {
  readonly messagesSent: number;
  readonly messageBytesSent: number;
  readonly bytesSent: number;
}

function trafficSince(before: Traffic, after: Traffic, count: number): Quiet {
  const each = (key: keyof Traffic) => ((after[key] - before[key]) / count / measuredMs) * 1_000;
  return {
    messagesSent: each('sent'),
    messageBytesSent: each('sentBytes'),
    bytesSent: each('sentBytes') + each('probes') * bytesPerProbe,
  };
}

/** Simulated ms from the death of `server` to the conclusion; it lives again afterwards. */
function timeToDeath(world: MeshWorld, server: ServerName): number {
  world.slowDown();
  world.pass(5_000);
  world.network.down.add(server);
  const diedAt = world.now();
  const isKnown = () =>
    world.conclusions().some(({ code, subject }) => code === 'server-dead' && subject === server);
  world.pass(3_000);
  while (!isKnown() && world.now() - diedAt < 60_000) world.pass(250);
  const tookMs = world.now() - diedAt;
  world.pass(20_000);
  return tookMs;
}

function rowsOf(count: number, deathMs: readonly number[], quiet: Quiet): BenchRow[] {
  const group = `${count} servers`;
  const isMeasured = count === 30;
  const rival = isMeasured
    ? { what: 'serf, first "failed"', samples: { unit: 'ms', values: serf.detectMs } }
    : {
        what: 'memberlist, least by its formulas',
        samples: { unit: 'ms', values: [memberlistLeastMs(count)] },
      };
  const row = (what: string, unit: string, value: number, besides: number[], of: string): BenchRow => ({
    group,
    what,
    samples: { unit, values: [value] },
    besides: { what: of, samples: { unit, values: besides } },
    goal: null,
  });
  return [
    {
      group,
      what: 'from the failure of a server to its finding',
      samples: { unit: 'ms', values: deathMs },
      besides: rival,
      goal: {
        sentence: `within ${mostDeathMs / 1_000} s each time`,
        isMet: Math.max(...deathMs) <= mostDeathMs,
      },
    },
    row(
      'messages that an agent sends',
      '1/s',
      quiet.messagesSent,
      serf.packets,
      'packets of serf with 30 members',
    ),
    row('bytes of these messages', 'B/s', quiet.messageBytesSent, serf.bytes, 'serf with 30 members'),
    row('bytes of messages and probes', 'B/s', quiet.bytesSent, serf.bytes, 'serf with 30 members'),
  ];
}

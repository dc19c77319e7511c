// Memory (PSS, which counts shared pages once) and CPU time of both agent processes with their children, on a server with 24 bricks in a
// cluster of 30, compared with Debian's prometheus-node-exporter scraped every 15 s on the same server.
import { setTimeout as sleep } from 'node:timers/promises';
import { quietAfterMs } from '../../agent/quiet.ts';
import type { Server } from '../lab/machinery/servers/server.ts';
import type { Bench, BenchRow } from './bench.ts';
import { medianOf, withoutGoals } from './bench.ts';
import { markForHeal, startFullServer } from './footprint/full-server.ts';

const windows = 5;
const shortWindows = 1;
const degradedWindows = 2;
/** Each window contains a full round of a quiet agent, and all together one turn of the scan. */
const windowSeconds = 60;
/** The first reports and the first look at each brick are over by then. */
const settleSeconds = 40;
/** A change is seen within a full round, and the quiet begins with another one. */
const untilQuietMs = quietAfterMs + 90_000;
const scrapeSeconds = 15;
/** As some hours after another server has failed. */
const pendingHeals = 20_000;
const mostMebibytes = 85;
/** Of the CPU time of node-exporter. */
const mostCpuRatio = 4;

interface Cost {
  mebibytes: number;
  /** The rest are pages of programs, which the kernel can drop at any time. */
  anonymousMebibytes: number;
  cpuSeconds: number;
}

export const footprint: Bench = {
  name: 'footprint',
  question: 'What do the two agent processes cost beside prometheus-node-exporter?',
  async run(say, isShort) {
    const { mortar, server } = await startFullServer(say);
    try {
      await giveOwnNode(server);
      await server.sh('systemctl start prometheus-node-exporter');
      await sleep(settleSeconds * 1000);
      const [awake] = await Promise.all([measure(server, 1, say), sleep(untilQuietMs)]);
      const healthy = await measure(server, isShort ? shortWindows : windows, say);
      // One window can miss the turn of the scan, or have all of it.
      if (isShort) return [...healthy.slice(0, 1), ...withoutGoals(healthy.slice(1))];
      await markForHeal(server, pendingHeals);
      await sleep(untilQuietMs);
      const degraded = await measure(server, degradedWindows, say);
      return [
        ...healthy,
        ...labelled(awake, 'after a change'),
        ...labelled(degraded, `${pendingHeals} pending heals per brick`),
      ];
    } finally {
      await mortar.stop();
    }
  },
};

function labelled(rows: BenchRow[], label: string): BenchRow[] {
  return withoutGoals(rows).map((each) => ({ ...each, what: `${each.what}, ${label}` }));
}

/**
 * The servers of a lab, and this machine, share one node binary and its pages in memory; a server of its own shares
 * them with no other process. So this one gets a copy, or its PSS would look better than it is.
 */
async function giveOwnNode(server: Server): Promise<void> {
  await server.sh(`
    cp /usr/lib/mortar/bin/node /usr/lib/mortar/own-node
    sed -i 's#/usr/lib/mortar/bin/node#/usr/lib/mortar/own-node#' /etc/systemd/system/mortar-*.service
    systemctl daemon-reload
    systemctl restart mortar-privileged mortar-agent`);
}

async function measure(server: Server, windows: number, say: (line: string) => void) {
  const figures = {
    agent: { pss: [] as number[], core: [] as number[] },
    exporter: { pss: [] as number[], core: [] as number[] },
  };
  for (let window = 1; window <= windows; window += 1) {
    const before = await costs(server);
    const beganAt = performance.now();
    for (let second = 0; second < windowSeconds; second += scrapeSeconds) {
      await server.sh('curl -s -o /dev/null http://127.0.0.1:9100/metrics');
      await sleep(scrapeSeconds * 1000);
    }
    const after = await costs(server);
    const seconds = (performance.now() - beganAt) / 1000;
    for (const who of ['agent', 'exporter'] as const) {
      figures[who].pss.push(after[who].mebibytes);
      figures[who].core.push((100 * (after[who].cpuSeconds - before[who].cpuSeconds)) / seconds);
    }
    say(
      `  window ${window}: agent ${figures.agent.pss.at(-1)?.toFixed(1)} MiB PSS (${after.agent.anonymousMebibytes.toFixed(1)} anonymous), ${figures.agent.core.at(-1)?.toFixed(2)} % of a core`,
    );
  }
  const { agent, exporter } = figures;
  // The median of the windows would hide the turn of the scan.
  const [core, exporterCore] = [meanOf(agent.core), meanOf(exporter.core)];
  return [
    row('memory of both processes', 'MiB PSS', agent.pss, exporter.pss, {
      sentence: `at most ${mostMebibytes} MiB PSS`,
      isMet: medianOf({ unit: 'MiB PSS', values: agent.pss }) <= mostMebibytes,
    }),
    row('CPU of both processes and their children', '% of a core', [core], [exporterCore], {
      sentence: `at most ${mostCpuRatio} times node-exporter`,
      isMet: core <= mostCpuRatio * exporterCore,
    }),
  ];
}

function meanOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function row(
  what: string,
  unit: string,
  agent: number[],
  exporter: number[],
  goal: BenchRow['goal'],
): BenchRow {
  const besides = { what: 'node-exporter', samples: { unit, values: exporter } };
  return { what, samples: { unit, values: agent }, besides, goal };
}

async function costs(server: Server): Promise<{ agent: Cost; exporter: Cost }> {
  const [agent, privileged, exporter] = await Promise.all(
    ['mortar-agent', 'mortar-privileged', 'prometheus-node-exporter'].map((unit) => costOf(server, unit)),
  );
  if (!agent || !privileged || !exporter) throw new Error('a process to measure is missing');
  return {
    agent: {
      mebibytes: agent.mebibytes + privileged.mebibytes,
      anonymousMebibytes: agent.anonymousMebibytes + privileged.anonymousMebibytes,
      cpuSeconds: agent.cpuSeconds + privileged.cpuSeconds,
    },
    exporter,
  };
}

/** PSS of a unit's main process, and its CPU time with that of its ended children (utime, stime, cutime, cstime: 1/100 s). */
export async function costOf(server: Server, unit: string): Promise<Cost> {
  const text = await server.sh(
    `pid=$(systemctl show -p MainPID --value ${unit}); grep -E '^Pss(_Anon)?:' /proc/$pid/smaps_rollup; sed 's/.*) //' /proc/$pid/stat`,
  );
  const [pss = '', anonymous = '', stat = ''] = text.trim().split('\n');
  const ticks = stat.split(' ').slice(11, 15).map(Number);
  const mebibytesIn = (line: string) => Number(line.replaceAll(/[^0-9]/g, '')) / 1024;
  return {
    mebibytes: mebibytesIn(pss),
    anonymousMebibytes: mebibytesIn(anonymous),
    cpuSeconds: ticks.reduce((sum, tick) => sum + tick, 0) / 100,
  };
}

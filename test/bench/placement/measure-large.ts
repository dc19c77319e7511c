// The largest cluster that Mortar is meant for: how long the core takes to look at it and to plan in it. Reports change a few
// at a time, so some are renewed before each run: what is remembered of a report must not make the figures prettier.
// The core waits for nothing, so what counts is the processor's time of its thread: on a busy machine the clock on the wall
// tells how many others there are. Of crushtool it is the clock, the start of the program counted.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import { planGrowth } from '../../../coordinator/core/growth/plan-growth.ts';
import { placeVolumes } from '../../../coordinator/core/placement/place-bricks.ts';
import { policyOf } from '../../../coordinator/core/plans/policy-of.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { largeNow, largeState, tebibyte } from '../../support/clusters/large-cluster.ts';
import { previewGrowthAt } from '../../support/plans/preview-growth-at.ts';
import { type BenchRow, medianOf } from '../bench.ts';
import { mapByCrush } from './crush.ts';
import { newVolumes } from './place-by-mortar.ts';
import { treeOf } from './trees.ts';

/** Not counted: Node compiles the core during these, which a coordinator has behind it after its first minute. */
const warmUps = 4;
/** A server reports every 30 s: of 1,000, some 33 do so between two activations a second apart. */
const renewedPerRun = 33;
const size = '1000 servers × 24 slots, 500 volumes';

/** The rows; each time beside another of the same run, for machines differ. */
export async function measureLarge(runs: number): Promise<BenchRow[]> {
  const tree = treeOf('', 1000, 40, () => Array.from({ length: 24 }, () => 10));
  let state = largeState({
    zones: tree.servers.map(({ zone }) => zone),
    disksOf: (server) => tree.servers[server]?.disks ?? [],
    ...{ volumes: 500, subvolumes: 12, freePercent: 30, emptyFreePercent: 99 },
  });
  const took = {
    read: [],
    view: [],
    first: [],
    later: [],
    json: [],
    quiet: [],
    preview: [],
    places: [],
    crush: [],
  };
  const times: Record<keyof typeof took, number[]> = took;
  for (let run = 0; run < warmUps + runs; run += 1) {
    if (run === warmUps) for (const samples of Object.values(times)) samples.length = 0;
    state = renewSome(state, run);
    const { value: cluster, tookMs } = timed(() => viewCluster(state, largeNow));
    times.view.push(tookMs);
    for (const [index, volume] of cluster.volumes.slice(run * 3, run * 3 + 3).entries()) {
      const policy = policyOf(state, volume.volume.name);
      const before = volume.space;
      if (before === null) throw new Error('the space of the volume is not known');
      const plan = timed(() => planGrowth({ state, cluster, volume, policy, before, trigger: 'the bench' }));
      if (plan.value.kind !== 'planned') throw new Error('no plan');
      times[index === 0 ? 'first' : 'later'].push(plan.tookMs);
      times.json.push(timed(() => JSON.stringify(plan.value)).tookMs);
    }
    times.quiet.push(timed(() => reconcile(state, largeNow)).tookMs);
    const name = cluster.volumes[run]?.volume.name;
    if (name !== undefined) times.preview.push(timed(() => previewGrowthAt(state, name, largeNow)).tookMs);
    const volumes = newVolumes(cluster, 1000, tebibyte / 10);
    times.places.push(
      timed(() => placeVolumes({ cluster, reserved: [], minFreePercent: 20 }, volumes)).tookMs,
    );
    // The references are machine code, and need no warm-up.
    if (run < warmUps) continue;
    const texts = [...state.servers.values()].map(({ report }) => withoutGluster(report));
    times.read.push(timed(() => texts.map((text) => JSON.parse(text))).tookMs);
    times.crush.push((await mapByCrush(tree, run * 1000, 1000)).tookMs);
  }
  const row = (
    what: string,
    key: keyof typeof took,
    other: [string, keyof typeof took],
    mostMs: number | null,
  ) => rowOf(what, times[key], [other[0], times[other[1]]], mostMs);
  return [
    row('building the view', 'view', ['parsing its reports without the gluster section', 'read'], 100),
    row('planning and checking the first expansion', 'first', ['that plan as JSON', 'json'], 50),
    row('planning and checking a later expansion', 'later', ['that plan as JSON', 'json'], 50),
    row('a preview, including the view', 'preview', ['building the view', 'view'], null),
    row('an idle activation', 'quiet', ['building the view', 'view'], 250),
    row('1000 placements', 'places', ['crushtool', 'crush'], 2000),
  ];
}

function rowOf(
  what: string,
  values: number[],
  [beside, others]: [string, number[]],
  mostMs: number | null,
): BenchRow {
  const samples = { unit: 'ms', values };
  const goal =
    mostMs === null ? null : { sentence: `within ${mostMs} ms`, isMet: medianOf(samples) <= mostMs };
  return {
    group: size,
    what,
    samples,
    besides: { what: beside, samples: { unit: 'ms', values: others } },
    goal,
  };
}

/** The state after other servers have reported the same again. */
function renewSome(state: State, run: number): State {
  const servers = new Map(state.servers);
  const all = [...servers.values()];
  for (let n = 0; n < renewedPerRun; n += 1) {
    const server = all[(run * renewedPerRun + n) % all.length];
    if (server === undefined) continue;
    const { gluster } = server.report.sections;
    if (gluster.kind !== 'seen') continue;
    const { peers, volumes } = gluster.value;
    // The volumes are listed again and not copied: 1,000 copies of 500 volumes do not fit into the memory.
    const value = { ...gluster.value, peers: structuredClone(peers), volumes: [...volumes] };
    const sections = { ...server.report.sections, gluster: { ...gluster, value } };
    servers.set(server.name, { ...server, report: { ...server.report, sections } });
  }
  return { ...state, servers };
}

function withoutGluster(report: { readonly sections: object }): string {
  return JSON.stringify({ ...report, sections: { ...report.sections, gluster: null } });
}

function timed<T>(work: () => T): { value: T; tookMs: number } {
  const before = process.threadCpuUsage();
  const value = work();
  const { user, system } = process.threadCpuUsage(before);
  return { value, tookMs: (user + system) / 1000 };
}

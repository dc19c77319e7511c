// Declares the pool of a large cluster as `mortar export` would, with a mount on each member, and lets the members apply that.
import { compileBundles } from '../../../coordinator/core/configuration/compile-bundles.ts';
import { exportCluster } from '../../../coordinator/core/declared/export-cluster.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { LiveState } from '../../../coordinator/loop/live-state.ts';
import type { PlainPath } from '../../../shared/model/report/disk.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seenAt } from '../reports/seen-at.ts';

const applied = { state: 'applied' as const, problem: null, difference: [], repaired: null };

/** Declares the pool that `live` knows at `now`. Returns what `reports` become when all members have applied their configuration. */
export function declareFleet(live: LiveState, reports: readonly Report[], now: number): Report[] {
  const { cluster } = exportCluster(null, viewCluster(live.view(), now));
  const mounts = cluster.volumes.slice(0, 1).map(({ name }) => ({
    volume: name,
    on: cluster.servers.map((server) => server.name),
    at: '/mnt/data' as PlainPath,
    options: [],
  }));
  live.apply({ declaration: { cluster: { ...cluster, mounts }, changedAt: now, consents: [] } });
  live.apply({ configurations: compileBundles(live.view(), viewCluster(live.view(), now)) });
  const seen = seenAt(now);
  return reports.map((report) => {
    const wanted = live.view().configurations.get(report.server);
    if (wanted === undefined) return report;
    const parts = { hosts: { ...applied, conflicts: [] }, mounts: { ...applied, mounts: [] } };
    const configuration = seen({ generation: wanted.generation, hash: wanted.hash, parts });
    return { ...report, sections: { ...report.sections, configuration } };
  });
}

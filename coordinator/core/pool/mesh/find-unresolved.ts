// Finds names that GlusterFS needs on a host which cannot resolve them.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { probedHost } from '../../cluster/seen-view.ts';
import { listed } from '../../cluster/wording.ts';
import type { Evidence } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';

export function findUnresolved(cluster: Cluster, { unresolved, hosts }: Evidence): MeshConclusion[] {
  const usesGluster = (name: ServerName): boolean =>
    hosts.has(name) || (seen(serverNamed(cluster, name)?.state.report.sections.mounts)?.length ?? 0) > 0;
  const needed = unresolved.filter(
    ({ observer, reading }) =>
      usesGluster(observer) && hosts.get(reading.server)?.includes(probedHost(reading)),
  );
  const byHost = Map.groupBy(needed, ({ reading }) => probedHost(reading));
  return sortedByText(byHost, ([host]) => host).map(([host, witnesses]) => {
    const observers = witnesses.map(({ observer }) => observer);
    const owners = [...new Set(witnesses.map(({ reading }) => reading.server))];
    const sentence = `${listed(observers)} cannot resolve ${host}, the name by which GlusterFS reaches ${listed(owners)}`;
    return { code: 'name-unresolved', subject: host, servers: [...owners, ...observers], sentence };
  });
}

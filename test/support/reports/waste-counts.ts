// Clusters in mode `auto` whose bricks report a count of waste.

import type { State } from '../../../coordinator/core/cluster/state.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { BrickWaste, WasteKind } from '../../../shared/model/report/waste.ts';
import { autoPolicy, buildState, type ClusterSpec, GiB, morning } from '../clusters/cluster-builder.ts';

export const counted = (
  gibibytes: number,
  inodes = 4,
  kind: WasteKind = 'orphans',
  askedAt = morning,
): BrickWaste => ({
  count: {
    askedAt,
    tookMs: 50,
    list: 'a',
    parts: inodes ? [{ kind, inodes, bytes: gibibytes * GiB }] : [],
    examples: [],
  },
});

type OnBricks = Partial<Brick> | ((brick: Brick, server: string) => Partial<Brick>);

export function stateOf(
  of: ClusterSpec,
  fields: OnBricks,
  rest: Partial<State> = {},
  now = morning,
  mode: 'auto' | 'plan' = 'auto',
): State {
  const change = (report: Report): Report => {
    const section = report.sections.bricks;
    if (section.kind !== 'seen') return report;
    const value = section.value.map((brick) => ({
      ...brick,
      ...(typeof fields === 'function' ? fields(brick, report.server) : fields),
    }));
    const ports = (seen(report.sections.ports) ?? []).map((port) => ({ ...port, connected: [] }));
    return {
      ...report,
      sections: { ...report.sections, bricks: { ...section, value }, ports: { ...section, value: ports } },
    };
  };
  const since = new Map([['vol1', morning - 3_600_000]]) as unknown as State['crossedSince'];
  const policies = { vol1: { ...autoPolicy, mode, cooldownSeconds: 0 } };
  return buildState(of, {
    now,
    change,
    policies,
    rest: { crossedSince: since, emergencySince: since, ...rest },
  });
}

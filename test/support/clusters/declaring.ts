// A state with a declared cluster in which every server has applied its configuration: its block of host names, with generation 1.
import { contentFor } from '../../../coordinator/core/configuration/compile-bundles.ts';
import {
  type Declaration,
  type DeclaredCluster,
  machinesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seenAt } from '../reports/seen-at.ts';
import type { StateSpec } from './cluster-builder.ts';

/** Adds the declaration to the state of a described cluster. It was declared at `changedAt` (ms since 1970) after a preview. */
export function declaring(
  declared: DeclaredCluster,
  changedAt = 0,
  consents: Declaration['consents'] = declared.volumes.map(({ name }) => ({ subject: name, hash: null })),
): StateSpec {
  const machines = machinesOf(declared);
  const configurations = machines.map(({ name }) => ({
    server: name,
    generation: 1,
    hash: contentFor(declared, name).hash,
  }));
  const change = (report: Report): Report => {
    const own = configurations.find(({ server }) => server === report.server);
    if (own === undefined) return report;
    const seen = seenAt(report.sentAt);
    const names = machines.map(({ name, address }) => ({
      ...{ name, addresses: [address], error: null },
      ...{ isLocal: name === report.server, isLoopback: false },
    }));
    const hosts = { state: 'applied' as const, problem: null, difference: [], repaired: null, conflicts: [] };
    const configuration = { generation: own.generation, hash: own.hash, parts: { hosts } };
    return {
      ...report,
      sections: { ...report.sections, names: seen(names), configuration: seen(configuration) },
    };
  };
  return {
    change,
    rest: {
      declaration: { cluster: declared, changedAt, consents },
      configurations: new Map(configurations.map((each) => [each.server, each])),
    },
  };
}

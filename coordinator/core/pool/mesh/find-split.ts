// Detects a split storage network among servers that are all online on the bus: servers reach each other within each part, but not between
// parts.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { listed } from '../../cluster/wording.ts';
import type { Evidence } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';
import type { Witness } from './witness.ts';

interface Split {
  readonly conclusions: readonly MeshConclusion[];
  /** The part that each server is in. Failed connections between different parts are explained by the split. */
  readonly partOf: ReadonlyMap<ServerName, number>;
}

const noSplit: Split = { conclusions: [], partOf: new Map() };

/** Readings about `starting` servers are ignored. */
export function findSplit({ heard, about, unreachable }: Evidence, starting: ReadonlySet<ServerName>): Split {
  const isTarget = (server: ServerName): boolean => heard.has(server) && !starting.has(server);
  if (!unreachable.some(({ reading }) => isTarget(reading.server))) return noSplit;
  const parts = partsOf([...about].filter(([target]) => isTarget(target)));
  // A part without failed connections from or to other parts is not cut off; too few probes are known yet.
  const cut = new Set<number>();
  const partOf = new Map(parts.flatMap((part, index) => part.map((server) => [server, index] as const)));
  for (const { observer, reading } of unreachable) {
    const target = reading.server;
    if (!isTarget(target) || partOf.get(observer) === partOf.get(target)) continue;
    cut.add(partOf.get(observer) ?? -1).add(partOf.get(target) ?? -1);
  }
  const [main, ...rest] = parts.filter((_, index) => cut.has(index));
  if (main === undefined || rest.length === 0) return noSplit;
  return { conclusions: rest.map((part) => describe(part, main)), partOf };
}

function describe(part: readonly ServerName[], main: readonly ServerName[]): MeshConclusion {
  const [first] = part;
  const others = main.length > 5 ? counted(main.length, 'other') : listed(main);
  const sentence =
    part.length === 1
      ? `${first} is cut off from the storage network: it is online, but does not reach ${others}`
      : `the storage network is split: ${listed(part, 8)} are online, but do not reach ${others}`;
  return { code: 'network-split', subject: first ?? '', servers: [...part], sentence };
}

/** The groups of servers connected by successful probes, the largest first, each sorted by name. */
function partsOf(about: readonly (readonly [ServerName, readonly Witness[]])[]): ServerName[][] {
  const next = new Map<ServerName, ServerName[]>();
  const neighboursOf = (server: ServerName): ServerName[] => {
    const neighbours = next.get(server) ?? [];
    if (neighbours.length === 0) next.set(server, neighbours);
    return neighbours;
  };
  for (const [target, witnesses] of about) {
    const ofTarget = neighboursOf(target);
    for (const { observer, reading } of witnesses) {
      const ofObserver = neighboursOf(observer);
      if (reading.reach !== 'answers') continue;
      ofTarget.push(observer);
      ofObserver.push(target);
    }
  }
  const left = new Set(next.keys());
  const parts: ServerName[][] = [];
  for (const node of left) {
    const part = new Set([node]);
    for (const each of part) {
      left.delete(each);
      for (const other of next.get(each) ?? []) part.add(other);
    }
    parts.push([...part].sort(compareText));
  }
  return parts.sort((a, b) => b.length - a.length || compareText(a[0] ?? '', b[0] ?? ''));
}

// Search over everything with a name, PURE: servers, volumes, shares, plans, bricks and findings. The list of names lets the dashboard link
// them in texts.

import { type Static, Type } from 'typebox';
import { describeGoal } from '../../../shared/model/plan/goal.ts';
import { OneOf } from '../../../shared/model/schema.ts';
import { brickSpec } from '../../core/cluster/cluster.ts';
import type { Current } from '../../loop/current.ts';
import { nameKey } from './page.ts';

const mostHits = 20;
/** Older plans are rarely named in a text that is still shown. */
const mostPlans = 200;

export const hitKinds = ['volume', 'share', 'server', 'plan', 'brick', 'finding'] as const;

export const NamesView = Type.Object({
  servers: Type.Array(Type.String()),
  volumes: Type.Array(Type.String()),
  /** The newest 200. */
  plans: Type.Array(Type.String()),
});
export type NamesView = Static<typeof NamesView>;

export const SearchView = Type.Object({
  /** At most 20. Exact names come first, then those that begin with the text. */
  items: Type.Array(
    Type.Object({
      kind: OneOf(hitKinds),
      name: Type.String(),
      /** The volume of a brick, the purpose of a plan, or the code of a finding. Null for others. */
      of: Type.Union([Type.String(), Type.Null()]),
    }),
  ),
});
export type SearchView = Static<typeof SearchView>;
type Hit = SearchView['items'][number];

export function viewNames({ state, cluster }: Current): NamesView {
  return {
    servers: cluster.servers.map(({ name }) => name),
    volumes: cluster.volumes.map(({ volume }) => volume.name),
    plans: [...state.plans.keys()].slice(-mostPlans),
  };
}

/** Returns the objects whose names contain `text`. Ignores case and outer spaces. */
export function viewSearch(current: Current, text: string): SearchView {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return { items: [] };
  const found: { readonly hit: Hit; readonly key: string }[] = [];
  for (const hit of hitsIn(current)) {
    const at = hit.name.toLowerCase().indexOf(wanted);
    if (at < 0 && !hit.of?.toLowerCase().includes(wanted)) continue;
    const rank = hit.name.toLowerCase() === wanted ? 0 : at === 0 ? 1 : 2;
    found.push({ hit, key: `${rank}${hitKinds.indexOf(hit.kind)}${nameKey(hit.name)}` });
  }
  return {
    items: found
      .sort((a, b) => (a.key < b.key ? -1 : 1))
      .slice(0, mostHits)
      .map(({ hit }) => hit),
  };
}

function* hitsIn({ state, cluster, findings }: Current): Generator<Hit> {
  for (const { volume, subvolumes } of cluster.volumes) {
    yield { kind: 'volume', name: volume.name, of: null };
    for (const { bricks } of subvolumes)
      for (const { brick } of bricks) yield { kind: 'brick', name: brickSpec(brick), of: volume.name };
  }
  for (const { name } of cluster.servers) yield { kind: 'server', name, of: null };
  for (const { name } of state.shares) yield { kind: 'share', name, of: null };
  for (const [name, { plan }] of state.plans) yield { kind: 'plan', name, of: describeGoal(plan.goal) };
  for (const { code, sentence } of findings) yield { kind: 'finding', name: sentence, of: code };
}

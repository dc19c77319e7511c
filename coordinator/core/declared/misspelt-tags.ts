// Refuses declared tags that differ by a few letters from one that slots have. Others may belong to servers that have not joined yet.
import { misspeltFor } from '../../../shared/lib/did-you-mean.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { noSuchTag } from '../../../shared/model/declared/unknown-tag.ts';
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';
import { readPolicyTable } from '../../../shared/model/policy/policy-table.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** The misspelt tags of the volumes in `declared`, for their first bricks and in their policies. */
export function misspeltTags({ volumes }: DeclaredCluster, { slots, servers }: Cluster): PlacedProblem[] {
  // Slots that could not be read may have the tag.
  if (servers.some(({ state }) => hasFailed(state.report.sections.slots))) return [];
  const known = [...new Set(slots.flatMap(({ tags }) => tags))];
  if (known.length === 0) return [];
  return volumes.flatMap(({ tags = [], policy = {} }, index) => {
    const placement = Object.entries(policy).filter(([key]) => key.startsWith('placement'));
    const { allowTags, excludeTags } = readPolicyTable(defaultPolicy, Object.fromEntries(placement)).policy
      .placement;
    const places: [string, readonly string[]][] = [
      ['tags', tags],
      ['policy', [...allowTags, ...excludeTags]],
    ];
    return places.flatMap(([place, all]) =>
      all
        .filter((tag) => !known.includes(tag) && misspeltFor(tag, known) !== null)
        .map((tag) => ({ pointer: `/volumes/${index}/${place}`, sentence: noSuchTag(tag, known) })),
    );
  });
}

// Warns about tags that no slot has. Files and scripts may name them before their servers exist, so they are not refused there.
import { didYouMean } from '../../shared/lib/did-you-mean.ts';
import type { Policy } from '../../shared/model/policy.ts';
import type { SlotAnswer } from './answers.ts';
import type { Run } from './api-command.ts';
import { warn } from './warn.ts';

/** Returns the tags by which `policy` allows or excludes slots. */
export function tagsIn({ placement }: Policy): string[] {
  return [...placement.allowTags, ...placement.excludeTags];
}

/** Returns a sentence for each of `tags` that is on none of `slots`. */
export function describeUnknownTags(
  tags: readonly string[],
  slots: readonly { readonly tags: readonly string[] }[],
): string[] {
  const known = new Set(slots.flatMap((slot) => slot.tags));
  const unknown = new Set(tags).difference(known);
  return [...unknown].map((tag) => `no slot has the tag ${tag}${didYouMean(tag, [...known])}`);
}

/** Writes a warning for each of `tags` that no slot of the cluster has, unless it was in use `before`. */
export async function warnOfUnknownTags(
  { client, terminal }: Run,
  tags: readonly string[],
  before: readonly string[],
): Promise<void> {
  const added = tags.filter((tag) => !before.includes(tag));
  if (added.length === 0) return;
  const slots = await client.list<SlotAnswer>('/v1/slots');
  for (const sentence of describeUnknownTags(added, slots)) warn(terminal, sentence);
}

// Warns about tags that no slot has. Files and scripts may name them before their servers exist, so they are not refused there.

import { MortarError } from '../../shared/lib/errors.ts';
import { noSuchTag } from '../../shared/model/declared/unknown-tag.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import type { Run } from './run.ts';
import { warn } from './terminal.ts';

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
  return [...unknown].map((tag) => noSuchTag(tag, [...known]));
}

/**
 * Writes a warning for each of `tags` that no slot of the cluster has, unless it is one of `tagsBefore`. A failed request is only a warning,
 * too: the change does not depend on it, and may have been made already.
 */
export async function warnOfUnknownTags(
  { client, terminal }: Run,
  tags: readonly string[],
  tagsBefore: () => string[] | Promise<string[]>,
): Promise<void> {
  if (tags.length === 0) return;
  try {
    const before = await tagsBefore();
    const added = tags.filter((tag) => !before.includes(tag));
    if (added.length === 0) return;
    const slots = await client.list('/v1/slots');
    for (const sentence of describeUnknownTags(added, slots)) warn(terminal, sentence);
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    warn(terminal, `the tags were not checked: ${error.message}`);
  }
}

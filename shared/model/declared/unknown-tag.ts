// The sentence about a tag that no slot has, for the declaration, the API and the command line.
import { didYouMean } from '../../lib/did-you-mean.ts';

/** Returns `no slot has the tag sdd; did you mean ssd?`. `known` are the tags of all slots. */
export function noSuchTag(tag: string, known: readonly string[]): string {
  return `no slot has the tag ${tag}${didYouMean(tag, known)}`;
}

// The words for the results of scrubs, for the command and the page. This file has no schemas, so the command can load it quickly.
import type { Aspect } from '../report/scrub.ts';
import type { ScrubTimes } from './scrub-record.ts';

const aspectWords: Readonly<Record<Aspect, string>> = {
  name: 'missing on a brick',
  gfid: 'different files',
  size: 'size',
  version: 'version',
  content: 'content',
  metadata: 'owner, mode or attributes',
};

export function describeAspects(aspects: readonly Aspect[]): string {
  return aspects.map((aspect) => aspectWords[aspect] ?? aspect).join('; ');
}

/** `metadata 3d ago, content never`. `when` writes a time. */
export function describeProof({ metadataAt, contentAt }: ScrubTimes, when: (at: number) => string): string {
  if (metadataAt === null) return 'never';
  if (metadataAt === contentAt) return `metadata and content ${when(metadataAt)}`;
  return `metadata ${when(metadataAt)}, content ${contentAt === null ? 'never' : when(contentAt)}`;
}

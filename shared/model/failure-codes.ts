// Gives codes to the failures that agents describe only in words: those of a released agent, or of GlusterFS. The coordinator does this on
// arrival, so that its decisions never depend on a sentence.
import type { Outcome, RefusalCode } from './plan/order.ts';
import { glusterdNeverRan } from './report/brick.ts';
import type { Report } from './report/report.ts';
import type { Section } from './report/section.ts';

const refusals: readonly (readonly [RegExp, RefusalCode])[] = [
  // Only agents of the first release have these words. They cannot search a brick after its removal.
  [/ is no brick of /, 'unknown-brick'],
  [/Self-heal daemon is not running/, 'heal-daemon-down'],
];

export function withRefusalCode(outcome: Outcome): Outcome {
  const code = refusals.find(([words]) => words.test(outcome.message))?.[1];
  return code === undefined ? outcome : { ...outcome, code };
}

/** Agents send this without a code of its own, because earlier coordinators would then not report that glusterd is down. */
export const hasBadPeerFiles = 'peer files are lost or damaged';

export function withSectionCodes(report: Report): Report {
  const { sections } = report;
  const bricks = recoded(sections.bricks, new RegExp(glusterdNeverRan), 'never-started');
  // Agents of the first release have no other way to read the state of a glusterd that is up.
  const down = recoded(sections.gluster, /^get-state: Failed to get daemon state/, 'get-state-failed');
  const gluster = recoded(down, new RegExp(hasBadPeerFiles), 'bad-peer-files');
  return { ...report, sections: { ...sections, bricks, gluster } };
}

function recoded<T>(section: Section<T>, words: RegExp, code: string): Section<T> {
  return section.kind === 'failed' && words.test(section.message) ? { ...section, code } : section;
}

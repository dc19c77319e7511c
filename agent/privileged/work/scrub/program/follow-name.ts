// Keeps a suspect open wherever clients move it. A path that is gone or equal says nothing about the file that it had before. PURE.
import { asDigits } from '../../../brick/handles.ts';
import { type Judging, judgeName, type Look, mostLooks, type Suspect, type Verdict } from './judge-name.ts';

const mostTraces = 256;

export interface Followed extends Suspect {
  /** Of what was seen under the name, and is not yet judged equal (traces.ts). */
  readonly traces: readonly string[];
  /** Whether an earlier result has reported it as a difference. */
  readonly hasDiffered: boolean;
}

export interface Judged {
  readonly verdict: Verdict;
  readonly next: Followed;
}

/** `moved` are the paths that must be judged in its place. */
export function followName(
  looks: readonly Look[],
  before: Followed | null,
  judging: Judging,
): Judged & { moved: [string, Judged][] } {
  const isSmall = looks.every(({ copy }) => (copy?.size ?? 0) <= judging.mostBytes);
  const needsContent = judging.needsContent || (before?.hasDiffered === true && isSmall);
  const { verdict, next } = judgeName(looks, before, { ...judging, needsContent });
  const present = looks.flatMap(tracesOf);
  if (before === null)
    return { verdict, next: { ...next, traces: limited(present), hasDiffered: false }, moved: [] };

  // Renames do not prolong a scrub.
  const isLast = before.looks + 1 >= mostLooks;
  const open = { kind: isLast ? 'busy' : 'suspect' } as const;
  const count = isLast ? 0 : before.looks + 1;
  const moved: [string, Judged][] = [];
  const lost: string[] = [];
  for (const trace of before.traces.filter((each) => !present.includes(each))) {
    const paths = new Set(looks.flatMap(({ moves }) => moves?.[trace] ?? []));
    const there = { ...before, looks: count, last: [], wanted: null, steady: [], traces: [trace] };
    for (const path of paths) moved.push([path, { verdict: open, next: there }]);
    const mayExist = looks.some(({ moves, isUnreadable }) => isUnreadable ?? moves?.[trace] === null);
    if (paths.size === 0 && mayExist) lost.push(trace);
  }
  const traces = limited([...lost, ...present]);
  const gfids = before.traces.filter((trace) => !trace.includes('/'));
  const isReplaced = lost.length === 0 && gfids.length > 0 && !gfids.some((gfid) => traces.includes(gfid));
  const hasDiffered = verdict.kind === 'differs' || (before.hasDiffered && !isReplaced);
  return verdict.kind === 'equal' && lost.length > 0
    ? { verdict: open, next: { ...next, looks: count, traces, hasDiffered }, moved }
    : { verdict, next: { ...next, traces, hasDiffered }, moved };
}

/** What is known of a name after something else has moved there. */
export function joinFollowed(known: Followed, arrived: Followed): Followed {
  return {
    ...known,
    traces: limited([...known.traces, ...arrived.traces]),
    needsContent: known.needsContent || arrived.needsContent,
    hasDiffered: known.hasDiffered || arrived.hasDiffered,
  };
}

export function tracesOf({ copy, place }: Look): string[] {
  if (copy?.isLinkFile) return [];
  return [...(copy?.gfid ? [asDigits(copy.gfid)] : []), ...(place ? [place] : [])];
}

function limited(traces: readonly string[]): string[] {
  return [...new Set(traces)].slice(0, mostTraces);
}

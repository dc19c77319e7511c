// The result of the census of a move, as its plan keeps it.
import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { ServerName } from '../names.ts';
import { Comparison } from '../report/census.ts';

export const Verification = Type.Union([
  Type.Object({ kind: Type.Literal('compared'), server: ServerName, ...Comparison.properties }),
  Type.Object({ kind: Type.Literal('failed'), problem: Type.String() }),
]);
export type Verification = Static<typeof Verification>;

const words = {
  lost: ['name', 'lost'],
  doubtful: ['name', 'deleted by a client or lost in a restart'],
  doubled: ['name', 'on several subvolumes'],
  changed: ['name', 'with other permissions or attributes, or shorter'],
  directories: ['directory name', 'with permissions or attributes changed through a client'],
} as const;
export type Difference = keyof typeof words;

export function isAccountedFor(result: Verification): boolean {
  return result.kind === 'compared' && result.lost.count + result.doubtful.count === 0;
}

/** `2 names lost (a, b/c)`, for those of `kinds` that were found. */
export function describeDifferences(result: Comparison, kinds: readonly Difference[]): string[] {
  return kinds.flatMap((kind) => {
    const { count, examples } = result[kind];
    const [noun, state] = words[kind];
    const more = count > examples.length ? ', …' : '';
    return count === 0 ? [] : `${counted(count, noun)} ${state} (${examples.join(', ')}${more})`;
  });
}

export function describeVerification(result: Verification): string {
  if (result.kind === 'failed') return `nothing is verified: ${result.problem}`;
  const found = describeDifferences(result, Object.keys(words) as Difference[]);
  const outcome =
    found.length === 0
      ? 'none is lost, doubled or changed'
      : `${found.join('; ')}; all paths are in ${result.server}:${result.report}`;
  return `verified ${counted(result.names, 'name')}, but no content: ${outcome}`;
}

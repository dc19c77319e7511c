// The one state of an object, PURE. Each view computes it; the command and the page only render it. `good` needs evidence: whatever is
// stale, refused, muted, stopped, in maintenance or untested has another severity, and says so.
import { type Static, Type } from 'typebox';
import { counted } from '../../../shared/lib/counted.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';

/** From best to worst. */
const severities = ['good', 'quiet', 'busy', 'warning', 'critical'] as const;

export const Standing = Type.Object({
  word: Type.String({ description: 'The state for people, such as `online`.' }),
  notes: Type.Array(Type.String(), { description: 'What qualifies the word, such as `stale` or `1 muted`.' }),
  severity: OneOf(severities, {
    description: '`good`: proved to work. `quiet`: idle, muted or unknown. `busy`: changing',
  }),
  since: Nullable(Type.Number({ description: 'The start of this state, in ms since 1970, if it is known.' })),
  reason: Nullable(Type.String()),
});
export type Standing = Static<typeof Standing>;

export function standing(
  word: string,
  severity: Standing['severity'],
  { since = null, reason = null }: Partial<Pick<Standing, 'since' | 'reason'>> = {},
): Standing {
  return { word, notes: [], severity, since, reason };
}

/** Adds `note`, and raises the severity to `least`. */
export function withNote(base: Standing, note: string, least: Standing['severity']): Standing {
  const severity = severities.indexOf(least) > severities.indexOf(base.severity) ? least : base.severity;
  return { ...base, notes: [...base.notes, note], severity };
}

/** Marks a state that is from the last report of an offline host. */
export function ifFresh(isFresh: boolean, base: Standing): Standing {
  return isFresh ? base : withNote(base, 'stale', 'quiet');
}

/** Adds the numbers of the `findings` about the object. The oldest of the worst ones gives the age and the reason, if they are missing. */
export function withFindings(base: Standing, findings: readonly ListedFinding[] = []): Standing {
  const { critical, warning, muted } = Object.groupBy(
    findings.filter(({ severity }) => severity !== 'info'),
    ({ severity, mutedUntil }) => (mutedUntil === null ? severity : 'muted'),
  );
  const first = (critical ?? warning ?? muted)?.reduce((a, b) => (b.since < a.since ? b : a));
  if (first === undefined) return base;
  let noted: Standing = { ...base, since: base.since ?? first.since, reason: base.reason ?? first.sentence };
  if (critical) noted = withNote(noted, `${critical.length} critical`, 'critical');
  if (warning) noted = withNote(noted, counted(warning.length, 'warning'), 'warning');
  return muted ? withNote(noted, `${muted.length} muted`, 'quiet') : noted;
}

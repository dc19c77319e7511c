// The words for volumes, their policies and decisions. They are in a file without schemas, so the command can load them quickly.
import { formatDuration } from '../../lib/duration.ts';

export const volumeKinds = ['distribute', 'replicate', 'arbiter', 'disperse'] as const;

export const policyModes = ['off', 'plan', 'auto'] as const;

export const decisionKinds = [
  'nothing-to-do',
  'off',
  'waiting',
  'blocked',
  'no-room',
  'proposed',
  'growing',
  /** A plan with another goal than growth changes the volume. */
  'changing',
] as const;

/** As people read them, in the command and on the dashboard. */
export const decisionWords: Readonly<Record<(typeof decisionKinds)[number], string>> = {
  'nothing-to-do': 'OK',
  off: 'monitoring only',
  waiting: 'waiting',
  blocked: 'blocked',
  'no-room': 'no suitable slots',
  proposed: 'pending approval',
  growing: 'expanding',
  changing: 'change in progress',
};

/** The word for the decision about a volume. It is "OK" only if the volume `isWell`, even if no expansion is needed or would help. */
export function decisionWordOf(kind: Decided['kind'], isWell: boolean): string {
  return kind === 'nothing-to-do' && !isWell ? 'no expansion' : decisionWords[kind];
}

interface Decided {
  readonly kind: (typeof decisionKinds)[number];
  readonly sentence: string;
  readonly reasons: readonly string[];
}

/** Returns the reasons of a decision that its sentence does not name. */
export function furtherReasons({ sentence, reasons }: Decided): string[] {
  return reasons.filter((reason) => !sentence.includes(reason));
}

/** Returns `blocked: …`. The sentence about a plan already says what happens with it. */
export function describeDecision(
  { kind, sentence }: Omit<Decided, 'reasons'>,
  word: string = decisionWords[kind],
): string {
  const isAboutPlan = kind === 'proposed' || kind === 'growing' || kind === 'changing';
  return isAboutPlan ? sentence : `${word}: ${sentence}`;
}

/** The schedule of snapshots. */
export function describeSchedule({
  intervalSeconds,
  keep,
}: {
  intervalSeconds: number | null;
  keep: number;
}): string {
  return intervalSeconds === null
    ? 'none'
    : `every ${formatDuration(intervalSeconds * 1000)}, keeping ${keep}`;
}

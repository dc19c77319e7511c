// Decides whether waiting can heal an entry, from the answers of all bricks of its set. GlusterFS heals from a copy that no brick blames.
// Without one, it merges the names of a directory, but gives up on content, on metadata, and on a name with several gfids.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Copy } from '../../../../shared/model/report/heal-entries.ts';
import type { HealFault } from '../../../../shared/model/report/heal-reasons.ts';
import { brickSpec } from '../../cluster/cluster.ts';
import { type Answer, sharedMs } from './compared-entries.ts';

interface FaultRule {
  readonly fault: HealFault;
  readonly needsReplicas: boolean;
  /** What must be unchanged on all bricks, and for how long. */
  readonly parts: Parameters<typeof sharedMs>[1];
  readonly provenAfterMs: number;
  applies(answers: readonly Answer[]): boolean;
}

export interface FoundFault {
  readonly fault: HealFault;
  /** Until then it is only a reason to keep asking. */
  readonly isProven: boolean;
  readonly lastedMs: number;
}

/** The time is more than the error in comparing the clocks of servers. */
const split = { needsReplicas: true, provenAfterMs: 5_000 } as const;
const stuck = { needsReplicas: false, parts: ['copy'], provenAfterMs: 25_000 } as const;

/** The first that applies counts. */
const rules: readonly FaultRule[] = [
  { fault: 'type-split', ...split, parts: ['path'], applies: (answers) => differAtPath(answers, 'type') },
  { fault: 'gfid-split', ...split, parts: ['path'], applies: (answers) => differAtPath(answers, 'gfid') },
  { fault: 'nameless', ...stuck, applies: isNameless },
  { fault: 'data-split', ...split, parts: ['copy'], applies: isDataSplit },
  { fault: 'metadata-split', ...split, parts: ['copy'], applies: isMetadataSplit },
  { fault: 'not-created', ...stuck, needsReplicas: true, parts: ['copy', 'path'], applies: isNotCreated },
  // The self-heal daemon removes such marks when it reads the index, every ten minutes.
  { fault: 'stale-mark', ...stuck, provenAfterMs: 15 * minuteMs, applies: isStaleMark },
];

export function findFault(answers: readonly Answer[], isReplicated: boolean): FoundFault | null {
  const rule = rules.find(
    ({ needsReplicas, applies }) => (isReplicated || !needsReplicas) && applies(answers),
  );
  if (rule === undefined) return null;
  const lastedMs = sharedMs(answers, rule.parts);
  return { fault: rule.fault, isProven: lastedMs >= rule.provenAfterMs, lastedMs };
}

/** The bricks whose names in the directory count. A heal replaces those of the others. */
export function sourcesOfName(answers: readonly Answer[]): readonly Answer[] {
  const sources = unblamed(answers, ({ parent }) => parent?.blames);
  return sources.length > 0 ? sources : answers;
}

/** Whether no brick can be the source. An arbiter has no content. */
export function lacksSource(answers: readonly Answer[], aspect: 'data' | 'metadata'): boolean {
  return unblamed(answers, ({ copy }) => copy?.blames[aspect]).every(
    ({ member }) => aspect === 'data' && member.brick.isArbiter,
  );
}

/** A brick that blames itself is no witness. */
function unblamed(
  answers: readonly Answer[],
  blamesOf: (answer: Answer) => readonly string[] | undefined,
): Answer[] {
  const blamed = answers.flatMap((answer) => {
    const blames = blamesOf(answer) ?? [];
    return blames.includes(brickSpec(answer.member.brick)) ? [] : blames;
  });
  return answers.filter(({ member }) => !blamed.includes(brickSpec(member.brick)));
}

/** If the directories differ too, the conflict is theirs. */
function differAtPath(answers: readonly Answer[], field: 'type' | 'gfid'): boolean {
  if (areDifferent(answers.map(({ parent }) => parent?.gfid))) return false;
  return areDifferent(sourcesOfName(answers).map(({ atPath }) => atPath?.[field]));
}

/** GlusterFS itself chooses among copies that are all empty. */
function isDataSplit(answers: readonly Answer[]): boolean {
  return (
    copiesIn(answers).some(({ type, sizeBytes }) => type === 'file' && sizeBytes > 0) &&
    lacksSource(answers, 'data')
  );
}

/** It also chooses if only their times differ. */
function isMetadataSplit(answers: readonly Answer[]): boolean {
  const states = copiesIn(answers).map(
    ({ uid, gid, mode, attributesHash }) => `${uid} ${gid} ${mode} ${attributesHash}`,
  );
  return areDifferent(states) && lacksSource(answers, 'metadata');
}

function isNameless(answers: readonly Answer[]): boolean {
  const copies = copiesIn(answers);
  return answers.some(isMarked) && copies.length > 0 && copies.every((copy) => copy.isNameless);
}

/** Only the heal of its directory, or a client's lookup, creates a missing file. */
function isNotCreated(answers: readonly Answer[]): boolean {
  return (
    answers.some((answer) => isMarked(answer) && answer.atPath?.gfid === answer.gfid) &&
    answers.some(({ copy, atPath }) => copy === null && atPath === null) &&
    !answers.some(({ isBelowHeal }) => isBelowHeal)
  );
}

function isStaleMark(answers: readonly Answer[]): boolean {
  return answers.some(isMarked) && copiesIn(answers).length === 0;
}

export function isMarked({ markedSince }: Answer): boolean {
  return markedSince !== null;
}

function copiesIn(answers: readonly Answer[]): Copy[] {
  return answers.flatMap(({ copy }) => copy ?? []);
}

function areDifferent(values: readonly (string | undefined)[]): boolean {
  return new Set(values.filter((value) => value !== undefined)).size > 1;
}

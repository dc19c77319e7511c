// The findings that Mortar can repair, and the request for a repair, PURE.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { Consequence, type FindingCode } from '../../../shared/model/findings/finding.ts';
import { PlanId } from '../../../shared/model/names.ts';
import { type PlanRequest, repairsFinding } from '../../../shared/model/plan/goal.ts';
import { RepairChoices } from '../../../shared/model/plan/repair.ts';
import { choiceNames, typedChoices } from '../../../shared/model/plan/typed-choices.ts';
import { Nullable, OneOf, Strict } from '../../../shared/model/schema.ts';
import { openPlans } from '../../core/cluster/plan-index.ts';
import { listed } from '../../core/cluster/wording.ts';
import { repairOf, repairTable } from '../../core/goals/repairs/repair-table.ts';
import type { Current } from '../../loop/current.ts';

export const RepairView = Type.Object({
  ...Consequence.properties,
  /** What the repair does. */
  summary: Type.String(),
  /** The fields that a request for it accepts. */
  choices: Type.Array(OneOf(choiceNames)),
  /** Its plan, if one is pending approval or in progress. */
  plan: Nullable(PlanId),
});
export type RepairView = Static<typeof RepairView>;

export function viewRepairs({ findings, state }: Current): RepairView[] {
  return findings.flatMap((finding) => {
    const repair = repairOf(finding);
    if (repair === undefined) return [];
    const { code, severity, subject, sentence } = finding;
    const plan =
      openPlans(state).findLast((each) => repairsFinding(each.plan.goal, finding))?.plan.id ?? null;
    return {
      code,
      severity,
      subject,
      sentence,
      summary: repair.summary,
      choices: [...(repair.choices ?? [])],
      plan,
    };
  });
}

export const RepairRequestBody = Strict({
  subject: Type.Optional(
    Type.String({
      maxLength: 4096,
      'x-kind': 'place',
      description: 'Required if several findings have the code',
    }),
  ),
  ...RepairChoices.properties,
  propose: Type.Optional(Type.Boolean({ description: 'Create the plan, pending approval' })),
});

/** Throws MortarError('bad-input') for a choice of another repair, and as `onlySubject` does. */
export function repairRequestIn(
  code: FindingCode,
  { subject, propose: _, ...choices }: Static<typeof RepairRequestBody>,
  current: Current,
): PlanRequest {
  const accepted = repairTable[code]?.choices ?? [];
  const stray = choiceNames.find((name) => name in choices && !accepted.includes(name));
  if (stray !== undefined)
    throw new MortarError(
      'bad-input',
      `${stray} (--${typedChoices[stray].option}) is not a choice for the repair of ${code}`,
    );
  return { kind: 'repair', code, subject: subject ?? onlySubject(code, current), choices };
}

/** Throws MortarError('not-found') if no finding has the code, and MortarError('bad-input') if several have it. */
function onlySubject(code: FindingCode, { findings }: Current): string {
  const subjects = [...new Set(findings.flatMap((each) => (each.code === code ? each.subject : [])))];
  const [subject, other] = subjects;
  if (subject === undefined) throw new MortarError('not-found', `there is no finding ${code}`);
  if (other === undefined) return subject;
  throw new MortarError('bad-input', `${code} has several subjects, so name one of ${listed(subjects)}`);
}

// The list of required actions, PURE: open findings and plans that need approval. A plan that repairs a finding is part of its entry.

import { isWithin } from '../../../shared/lib/mount-table.ts';
import { isAboutDisk } from '../../../shared/model/findings/about-disks.ts';
import type { FindingCode, ListedFinding } from '../../../shared/model/findings/finding.ts';
import { causesAmong } from '../../../shared/model/findings/root-causes.ts';
import type { ListedPlan } from '../../api/views/plan-view.ts';

export interface Problem {
  readonly finding: ListedFinding | null;
  readonly plan: ListedPlan | null;
}

interface VolumeParts {
  readonly name: string;
  readonly subvolumes: readonly {
    readonly index: number;
    readonly bricks: readonly { host: string; server: string | null; path: string }[];
  }[];
}

/** Findings that more or better distributed space repairs. */
const aboutSpace: readonly FindingCode[] = ['volume-full', 'volume-low-on-space', 'no-room-to-grow'];

/** Returns critical findings first, then what only needs an approval, then other warnings. Findings of severity info need no action. */
export function problemsIn(findings: readonly ListedFinding[], proposals: readonly ListedPlan[]): Problem[] {
  const open = new Set(proposals);
  const problems = causesAmong(findings)
    .filter(({ severity }) => severity !== 'info')
    .map((finding): Problem => {
      const plan = [...open].find((each) => repairs(each, finding)) ?? null;
      if (plan !== null) open.delete(plan);
      return { finding, plan };
    });
  const isCritical = ({ finding }: Problem) => finding?.severity === 'critical';
  return [
    ...problems.filter(isCritical),
    ...[...open].map((plan) => ({ finding: null, plan })),
    ...problems.filter((problem) => !isCritical(problem) && problem.plan !== null),
    ...problems.filter((problem) => !isCritical(problem) && problem.plan === null),
  ];
}

/** Returns the findings about a volume, its subvolumes, bricks and disks, and those that cause them. Other consequences are left out. */
export function findingsAbout(
  { name, subvolumes }: VolumeParts,
  findings: readonly ListedFinding[],
): ListedFinding[] {
  const subjects = new Set([
    name,
    ...subvolumes.flatMap(({ index, bricks }) => [
      `${name}/${index + 1}`,
      ...bricks.flatMap(({ host, server, path }) => [`${host}:${path}`, `${server ?? host}:${path}`]),
    ]),
  ]);
  return findings.flatMap((finding) => {
    const consequences = finding.consequences?.filter(({ subject }) => subjects.has(subject)) ?? [];
    const isOfDisk =
      isAboutDisk(finding.code) && [...subjects].some((each) => isWithin(each, finding.subject));
    return subjects.has(finding.subject) || isOfDisk || consequences.length > 0
      ? [{ ...finding, consequences }]
      : [];
  });
}

/** Identifies the card of a finding, also while its sentence changes: a new card would take the focus from its form. */
export function cardKeyOf(finding: ListedFinding, all: readonly (ListedFinding | null)[]): string {
  const { code, subject } = finding;
  return `${code} ${subject} ${all.filter((each) => each?.code === code && each.subject === subject).indexOf(finding)}`;
}

function repairs({ volume, goal, finding }: ListedPlan, { code, subject }: ListedFinding): boolean {
  if (finding !== undefined) return finding.code === code && finding.subject === subject;
  return volume === subject && ['grow', 'rebalance'].includes(goal) && aboutSpace.includes(code);
}

// Generates the manual page mortar-findings(7) from the catalogue: each code with its severity, usual cause and remedy.
import { sortedByText } from '../../shared/lib/compare-text.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { version } from '../../shared/lib/version.ts';
import type { FindingKind } from '../../shared/model/findings/catalogue/finding-kind.ts';
import { findingCatalogue } from '../../shared/model/findings/finding.ts';
import { writeRemedy } from '../../shared/model/findings/remedy.ts';
import { troff } from './troff.ts';

/** Returns the page in man(7) format. */
export function findingsPage(): string {
  const codes = sortedByText(Object.entries<FindingKind>(findingCatalogue), ([code]) => code);
  return [
    `.TH MORTAR\\-FINDINGS 7 "" "Mortar ${version}" "Mortar"`,
    '.SH NAME',
    'mortar\\-findings \\- findings of Mortar with causes and remedies',
    '.SH DESCRIPTION',
    'Each finding has a stable code for searches, mutes and alerts.',
    '.B mortar health',
    'shows the current findings,',
    '.B mortar finding mute',
    'excludes a finding from cluster health for a limited time.',
    '.PP',
    'Some findings have several causes, which are numbered here.',
    '.B mortar findings CODE',
    'shows the one that applies.',
    '.PP',
    'Words in capitals, such as VOLUME or SERVER, stand for names, addresses and IDs of your cluster.',
    '.B mortar health',
    'shows each command with the right values: copy it from there.',
    '.PP',
    '\\(lqWarning after 45s\\(rq means that the problem is only reported as info until it has lasted 45 seconds.',
    '.SH FINDINGS',
    ...codes.flatMap(([code, kind]) => [`.SS ${troff(code)}`, ...linesOf(kind)]),
    '.SH SEE ALSO',
    '.BR mortar (1),',
    '.BR mortar\\-coordinator.toml (5)',
    '',
  ].join('\n');
}

function linesOf({ severity, graceMs, cases = {}, ...usual }: FindingKind): string[] {
  const grace = graceMs === undefined ? '' : ` after ${formatDuration(graceMs)}`;
  const advice = [usual, ...Object.values(cases)];
  return [
    `.I ${severity}${grace}`,
    ...advice.flatMap((each, index) => {
      const number = advice.length === 1 ? '' : ` ${index + 1}`;
      return [
        ...['.PP', `.B Cause${number}:`, troff(each.cause)],
        ...['.br', `.B Remedy${number}:`, troff(writeRemedy(each).remedy)],
      ];
    }),
  ];
}

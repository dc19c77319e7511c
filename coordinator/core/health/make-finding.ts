// Creates a finding with the texts of its code in the catalogue.

import { assert } from '../../../shared/lib/assert.ts';
import { compareText } from '../../../shared/lib/compare-text.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { actionRules, type FindingAction } from '../../../shared/model/findings/action.ts';
import type { FindingKind } from '../../../shared/model/findings/catalogue/finding-kind.ts';
import { aboutVolumes } from '../../../shared/model/findings/catalogue/volumes.ts';
import { type Finding, type FindingCode, findingCatalogue } from '../../../shared/model/findings/finding.ts';
import { writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { severities } from '../../../shared/model/findings/severity.ts';

/** The words in capitals in a remedy that stand for a value. */
type Placeholder =
  | 'VOLUME'
  | 'BRICK'
  | 'SERVER'
  | 'PEER'
  | 'OTHER'
  | 'IDENTITY'
  | 'MOUNT'
  | 'SOURCE'
  | 'OPTIONS'
  | 'DEVICE'
  | 'DIRECTORY'
  | 'DISKS'
  | 'PLAN'
  | 'NAME'
  | 'NUMBER'
  | 'ROLE'
  | 'TOKEN'
  | 'TARGET';

/** One word of a command, or a list of several. */
type Value = string | readonly string[] | undefined;

/** The values fill the remedy, quoted for a shell so that its commands can be pasted. */
type Details = { readonly [K in Placeholder]?: Value } & {
  /** The case of the code in the catalogue. */
  readonly as?: string | undefined;
  /** Names of servers as prose, which is never part of a command. */
  readonly PEERS?: string;
};

/** A finding about `subject` (one word, for searching) in one sentence. A subject that names a volume is the default of VOLUME. */
export function makeFinding(
  code: FindingCode,
  subject: string,
  sentence: string,
  { as, PEERS, VOLUME = volumeIn(code, subject), ...others }: Details = {},
): Finding {
  const kind: FindingKind = findingCatalogue[code];
  const advice = as === undefined ? kind : kind.cases?.[as];
  assert(advice !== undefined, `${code} has no case ${as}`);
  const values: Readonly<Record<string, Value>> = { ...others, VOLUME, CODE: code, SUBJECT: subject };
  const fill = (text: string): string =>
    text.replace(/\b[A-Z]{4,}\b/g, (word) =>
      word === 'PEERS' ? (PEERS ?? word) : [values[word] ?? word].flat().map(shellWord).join(' '),
    );
  const actions = (advice.actions ?? []).flatMap((name) => {
    const { fields, command } = actionRules[name];
    const entries = fields.map((field) => [field, values[field.toUpperCase()]]);
    // An operator can replace a placeholder that is left in the text, but a program cannot.
    if (
      entries.some(([field, value]) =>
        field === 'disks' ? !Array.isArray(value) : typeof value !== 'string',
      )
    )
      return [];
    return [{ kind: name, command: fill(command), ...Object.fromEntries(entries) } as FindingAction];
  });
  const finding = {
    code,
    severity: kind.severity,
    subject,
    sentence,
    cause: advice.cause,
    ...(advice.isAutomatic && { isAutomatic: true }),
  };
  return { ...finding, ...writeRemedy(advice, fill), ...(actions.length > 0 && { actions }) };
}

/** The volume that `subject` names; undefined if it names something else, such as a subvolume (`films/2`). */
function volumeIn(code: FindingCode, subject: string): string | undefined {
  return code in aboutVolumes && /^[\w-]+$/.test(subject) ? subject : undefined;
}

/** The most severe first, causes before consequences, then by code, subject and sentence. Of the codes, `plan-failed` is last: it is in the past. */
export function sortFindings<T extends Finding>(findings: readonly T[]): T[] {
  return [...findings].sort(
    (a, b) =>
      severities.indexOf(b.severity) - severities.indexOf(a.severity) ||
      Number(a.causedBy !== undefined) - Number(b.causedBy !== undefined) ||
      Number(a.code === 'plan-failed') - Number(b.code === 'plan-failed') ||
      compareText(a.code, b.code) ||
      compareText(a.subject, b.subject) ||
      compareText(a.sentence, b.sentence),
  );
}

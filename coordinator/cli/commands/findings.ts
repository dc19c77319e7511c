// `mortar findings`, `mute`, `unmute` and `mutes`: show and mute findings.
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { atTime } from '../../../shared/lib/time.ts';
import type { FindingKind } from '../../../shared/model/findings/catalogue/finding-kind.ts';
import type { FindingCode, ListedFinding } from '../../../shared/model/findings/finding.ts';
import { longestMuteMs } from '../../../shared/model/findings/longest-mute.ts';
import type { Mute } from '../../../shared/model/findings/mute.ts';
import { writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { findingFields, findingNamesOf, muteFields } from '../../columns/findings.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readDuration } from '../read-option.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { renderConsequences, renderRemedy } from './health.ts';

export function addFindingCommands(program: MortarCommand): void {
  const summary = 'List findings; with CODE, show cause and remedy';
  program
    .listCommand('findings [code] [subject]', summary)
    .watchAction(async (run, code: string | undefined, subject: string | undefined) => {
      const items = await run.client.list('/v1/findings', { code, subject });
      if (code === undefined) await run.showList({ items }, findingList);
      else if (items.length > 0) run.show({ items }, (answer) => renderInFull(answer.items));
      else {
        const advice = await adviceFor(code);
        run.show({ items }, () => `No matching findings.\n${advice}`);
      }
    });

  program
    .apiCommand('mute <code> [subject]', 'Mute all findings with CODE, or only the one of SUBJECT')
    .option('--for <duration>', 'Duration, up to 90d (default 1d)')
    .option('--reason <text>', 'Reason, shown with the mute')
    .apiAction(async (run, code: string, subject: string | undefined, options: MuteOptions) => {
      const forMs = readDuration('--for', options.for ?? '1d', longestMuteMs);
      const body = { subject, reason: options.reason, forMs };
      const mute = await run.client.send('POST', pathOf(code), body);
      const unknown = subject === undefined ? null : await whyUnknown(run, subject);
      run.show(mute, (answer) => describeMute(answer) + (unknown === null ? '' : `So far, ${unknown}\n`));
    });

  program
    .apiCommand('unmute <code> [subject]', 'Unmute a finding')
    .apiAction(async (run, code: string, subject: string | undefined) => {
      const mute = await run.client.send('DELETE', pathOf(code), undefined, { subject });
      run.show(mute, (answer) => `${nameOf(answer)} is unmuted.\n`);
    });

  program.listCommand('mutes', 'List muted findings').apiAction(async (run) => {
    await run.showList(await run.client.get('/v1/mutes'), muteList);
  });
}

/** Returns why there can be no finding about `subject` now, or null. */
async function whyUnknown({ client }: Run, subject: string): Promise<string | null> {
  try {
    await client.get('/v1/findings', { subject, limit: 1 });
    return null;
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    // The mute is set, whatever fails now.
    return error.code === 'not-found' ? error.message : null;
  }
}

interface MuteOptions {
  for?: string;
  reason?: string;
}

function pathOf(code: string): `/v1/findings/${string}/mute` {
  return `/v1/findings/${encodeURIComponent(code)}/mute`;
}

function nameOf({ code, subject }: Mute): string {
  return subject === null ? `Every ${code} finding` : `${code} of ${printable(subject)}`;
}

function describeMute(mute: Mute): string {
  const { code, subject, until } = mute;
  const back = `mortar finding unmute ${code}${subject === null ? '' : ` ${shellWord(subject)}`}`;
  return `${nameOf(mute)} is muted until ${atTime(until)}. To unmute: ${back}\n`;
}

export const findingList: List<ListedFinding> = {
  fields: findingFields,
  name: ({ code, subject }) => `${code} ${printable(subject)}`,
  empty: 'No findings.\n',
};

/** Returns the explanation of a code that no current finding has. */
async function adviceFor(code: string): Promise<string> {
  // Imported here because its schemas take longer to load than most commands to run.
  const { findingCatalogue } = await import('../../../shared/model/findings/finding.ts');
  const kind: FindingKind | undefined = findingCatalogue[code as FindingCode];
  if (kind === undefined) return '';
  return `If this finding appears:\n  Cause: ${kind.cause}\n${renderRemedy(writeRemedy(kind), 'Remedy: ')}`;
}

function renderInFull(findings: readonly ListedFinding[]): string {
  return findings
    .map(
      ({
        severity,
        code,
        subject,
        sentence,
        cause,
        since,
        mutedUntil,
        causedBy,
        consequences,
        ...remedy
      }) => {
        const muted = mutedUntil === null ? '' : `, muted until ${atTime(mutedUntil)}`;
        const head = `${severity} ${code} ${printable(subject)}, since ${atTime(since)}${muted}`;
        const origin = causedBy === undefined ? '' : `  Caused by: ${printable(findingNamesOf(causedBy))}\n`;
        const advice = `  Cause: ${cause}\n${renderRemedy(remedy, 'Remedy: ')}`;
        return `${head}\n  ${printable(sentence)}\n${origin}${advice}${renderConsequences(consequences)}`;
      },
    )
    .join('\n');
}

const muteList: List<Mute> = {
  fields: muteFields,
  empty: 'No muted findings.\n',
};

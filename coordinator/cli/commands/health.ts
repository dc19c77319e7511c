// `mortar health`: shows the status in one line, and the findings. The exit code contains the status for monitoring.

import { Option } from 'commander';
import { counted } from '../../../shared/lib/counted.ts';
import { atTime, hourMs } from '../../../shared/lib/time.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { type Remedy, wordsBeforeCommand } from '../../../shared/model/findings/remedy.ts';
import { causesAmong, fewOfEachCode } from '../../../shared/model/findings/root-causes.ts';
import type { HealthView } from '../../api/views/health-view.ts';
import { everydayHelp } from '../everyday-help.ts';
import { unbroken } from '../fold.ts';
import { type MortarCommand, oneOf } from '../mortar-command.ts';
import { type CheckState, checkHealth } from '../nagios.ts';
import { readDuration } from '../read-option.ts';
import { printable } from '../table.ts';
import type { Terminal } from '../terminal.ts';
import { renderMaintenance } from './maintenance.ts';

interface Options {
  readonly nagios?: true;
  readonly timeout?: string;
  readonly unreachable: CheckState;
}

export function addHealthCommand(program: MortarCommand): void {
  program
    .apiCommand('health', 'Show cluster health; exit with 2 unless it is "ok"')
    .addHelpText('after', everydayHelp.health)
    .addOption(
      new Option('--nagios', 'Act as a monitoring plugin; exit with 0 to 3').conflicts([
        'json',
        'output',
        'watch',
      ]),
    )
    .option('-t, --timeout <seconds>', 'Time limit (default 30, or 10 with --nagios)')
    .addOption(
      oneOf(new Option('--unreachable <state>', 'State of --nagios without a coordinator'), [
        'critical',
        'unknown',
      ]).default('critical'),
    )
    .watchAction(async (run, { nagios, timeout = nagios ? '10' : '30', unreachable }: Options) => {
      // Plugins take seconds without a unit.
      const client = run.client.within(readDuration('--timeout', timeout.replace(/^[\d.]+$/, '$&s'), hourMs));
      if (nagios) return await checkHealth(client, run.terminal, unreachable);
      const health = await client.get('/v1/health');
      run.show(health, (answer) =>
        [
          renderHealth(answer, run.terminal),
          answer.maintenance === undefined ? '' : renderMaintenance(answer.maintenance),
          renderFindings(answer),
        ].join(''),
      );
      if (health.status !== 'ok') run.terminal.exitWith(2);
    });
}

/** An offline server can cause findings for hundreds of bricks. */
const mostConsequences = 8;

export const severityColours = { ok: 'green', info: 'green', warning: 'yellow', critical: 'red' } as const;

/** Returns the health in one line, with the most severe finding. */
export function renderHealth({ status, summary, standing }: HealthView, terminal: Terminal): string {
  // The summary of another status already says what is wrong.
  const notes = status === 'ok' ? standing.notes : [];
  if (notes.length > 0) return `OK  ${printable(summary)} (${printable(notes.join(', '))})\n`;
  return `${terminal.paint(status.toUpperCase(), severityColours[status])}  ${printable(summary)}\n`;
}

function renderFindings({ summary, findings, counts }: HealthView): string {
  // The most severe one is in the first line already.
  const wordsOf = (sentence: string) => (summary.startsWith(sentence) ? '' : `  ${printable(sentence)}\n`);
  const causes = causesAmong(findings);
  const shown = fewOfEachCode(causes);
  const lines = shown.map(
    ({ severity, code, subject, sentence, since, consequences, ...remedy }) =>
      `\n${severity} ${code} ${printable(subject)}\n${wordsOf(sentence)}  Found at ${atTime(since)}\n${renderRemedy(remedy)}${renderConsequences(consequences)}`,
  );
  if (counts.muted > 0) lines.push(`\n${counted(counts.muted, 'finding')} muted: mortar findings\n`);
  const rest = causes.length - shown.length + (counts.unlisted ?? 0);
  if (rest > 0) lines.push(`\nand ${rest} more: mortar findings\n`);
  return lines.join('');
}

/** Returns the remedy after `label`. Commands get a line of their own, which is never wrapped. */
export function renderRemedy(remedy: Remedy, label = ''): string {
  const { command } = remedy;
  const advice = `  ${label}${printable(wordsBeforeCommand(remedy))}\n`;
  if (command === undefined) return advice;
  return `${advice}  ${printable(command.where)} ${unbroken(printable(command.text))}\n`;
}

/** Returns the consequences of a finding, most severe first, or an empty text. */
export function renderConsequences(consequences: ListedFinding['consequences'] = []): string {
  if (consequences.length === 0) return '';
  const lines = consequences
    .slice(0, mostConsequences)
    .map(({ severity, sentence }) => `    - ${severity}: ${printable(sentence)}\n`);
  const rest = consequences.length - lines.length;
  return `  Consequences:\n${lines.join('')}${rest === 0 ? '' : `    - and ${rest} more: mortar findings\n`}`;
}

// `mortar health --nagios`: a check by the guidelines of the Monitoring Plugins. Monitoring reads only standard output and the exit code,
// so every failure must become a status line.
import { describeError, MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { causesAmong } from '../../shared/model/findings/root-causes.ts';
import type { HealthView } from '../api/views/health-view.ts';
import type { VolumeSummary } from '../api/views/volume-view.ts';
import type { Client } from './client.ts';
import { printable } from './table.ts';
import type { Terminal } from './terminal.ts';

const exitCodes = { ok: 0, warning: 1, critical: 2, unknown: 3 } as const;
export type CheckState = keyof typeof exitCodes;

/** These keep the output below the 8 KiB that Nagios reads. */
const most = { volumes: 25, findings: 8, lineChars: 300 };

/** Writes the state of the cluster. `unreachable` is the state if no coordinator answers. Throws for other failures. */
export async function checkHealth(
  client: Client,
  terminal: Terminal,
  unreachable: CheckState,
): Promise<void> {
  try {
    const [health, volumes] = await Promise.all([
      client.get('/v1/health'),
      client.get('/v1/volumes', { limit: most.volumes }),
    ]);
    const details = causesAmong(health.findings)
      .filter(({ severity }) => severity !== 'info')
      .slice(0, most.findings)
      .map(({ severity, code, sentence }) => `${plain(`${severity} ${code}: ${sentence}`)}\n`);
    const data = performanceData(health, volumes.items);
    terminal.write(`${statusLine(health.status, health.summary)} | ${data}\n${details.join('')}`);
    terminal.exitWith(exitCodes[health.status]);
  } catch (error) {
    if (!isOutage(error)) throw error;
    terminal.write(`${statusLine(unreachable, error.message)}\n`);
    terminal.exitWith(exitCodes[unreachable]);
  }
}

/** Runs a command line as a check. Whatever ends it without a status line is UNKNOWN: a usage error, a refused token or a bug. */
export async function runAsCheck(
  terminal: Terminal,
  run: (terminal: Terminal) => Promise<void>,
): Promise<void> {
  let output = '';
  const complaints: string[] = [];
  await run({
    ...terminal,
    write(text) {
      output += text;
    },
    complain: (text) => void complaints.push(text.replace(/^(mortar|error): /, '').trim()),
  }).catch((error: unknown) => complaints.push(describeError(error)));
  terminal.write(output || `${statusLine('unknown', complaints.join('; '))}\n`);
  if (output !== '') for (const complaint of complaints) terminal.complain(`mortar: ${complaint}\n`);
  // Help must not pass for a healthy cluster either.
  if (!output.startsWith(service)) terminal.exitWith(exitCodes.unknown);
}

const service = 'MORTAR';

function statusLine(state: CheckState, sentence: string): string {
  return `${service} ${state.toUpperCase()} - ${plain(sentence)}`;
}

/** On every line, `|` would begin performance data. */
function plain(text: string): string {
  const line = printable(text.replaceAll('\n', ' ')).replaceAll('|', '/');
  return line.length > most.lineChars ? `${line.slice(0, most.lineChars)}...` : line;
}

/** A socket that this user may not open is a mistake in the setup of the check. */
function isOutage(error: unknown): error is MortarError {
  if (!(error instanceof MortarError)) return false;
  return ['command-failed', 'bad-output'].includes(error.code) && systemCodeOf(error.cause) !== 'EACCES';
}

/** Each value is `label=value;warning;critical;least;most`. `U` is unknown. */
function performanceData({ counts }: HealthView, volumes: readonly VolumeSummary[]): string {
  const { findings, servers, bricks, plans } = counts;
  return [
    `critical=${findings.critical};;0;0`,
    `warnings=${findings.warning};0;;0`,
    `servers_online=${servers.fresh};;;0;${servers.total}`,
    `bricks_up=${bricks.up};;;0;${bricks.total}`,
    `plans_pending=${plans.proposed};;;0`,
    ...volumes.map(
      ({ name, space }) =>
        `${name}_used=${space === null ? 'U' : `${Math.round(space.usedBytes)}B;;;0;${Math.round(space.sizeBytes)}`}`,
    ),
  ].join(' ');
}

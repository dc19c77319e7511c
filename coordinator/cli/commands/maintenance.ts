// `mortar server maintenance`: takes servers offline one after another. The coordinator keeps the state; this command only shows it and runs the
// maintenance command. It can be interrupted and run again at any time.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { MortarError } from '../../../shared/lib/errors.ts';
import { readListOf } from '../../../shared/lib/read-value.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { readHostName } from '../../../shared/lib/value-kinds.ts';
import { longestMaintenanceMs } from '../../../shared/model/longest-maintenance.ts';
import type { MaintenanceView } from '../../api/views/maintenance-view.ts';
import { everydayHelp } from '../everyday-help.ts';
import { compareNames } from '../list/choose.ts';
import { lastingMs, nothingTold, tellProgress } from '../maintenance-lines.ts';
import { collect, type MortarCommand } from '../mortar-command.ts';
import { readDuration } from '../read-option.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { complainOnce } from '../watch.ts';

interface Options {
  all?: boolean;
  check?: boolean;
  for?: string;
  reason?: string;
  run?: string;
  allowOutage?: readonly string[];
  allowLockLoss?: boolean;
  done?: boolean;
  end?: boolean;
}

interface Answer {
  maintenance: MaintenanceView | null;
}

const path = '/v1/maintenance';
const pollMs = 1_000;
const byHand = `  If a server is offline for less than 10 seconds, or not at all, run this afterwards: mortar server maintenance --done
  Ctrl-C ends only this display, not the maintenance.
`;

export function addMaintenanceCommand(program: MortarCommand): void {
  program
    .apiCommand('maintenance [server]', 'Take servers offline safely, one at a time')
    .option('--check', 'Check if the server can go offline; exit with 2 if not')
    .option('--all', 'All servers; the next follows when the previous one is healed')
    .option('--run <command>', 'Command to run here for each server; $SERVER is its name')
    .option('--allow-outage <volumes>', 'Let these volumes without copies go offline', collect)
    .option('--allow-lock-loss', 'Continue even if two programs could then hold one lock')
    .option('--for <duration>', 'Time limit for each server (default 4h)')
    .option('--reason <text>', 'Reason, shown to others')
    .option('--done', 'Report that work is finished; needed only if offline under 10s')
    .option('--end', 'End at once, without waiting until the server is healed')
    .addHelpText('after', everydayHelp.maintenance)
    .apiAction(async (run, server: string | undefined, options: Options) => {
      const limitMs =
        options.for === undefined ? undefined : readDuration('--for', options.for, longestMaintenanceMs);
      const problem = problemOf(server, options);
      if (problem !== null) throw new MortarError('bad-input', problem);
      if (options.check === true) return await check(run, server ?? '');
      if (options.end === true) return show(run, await run.client.send('DELETE', path, {}));
      const { maintenance } = await run.client.get(path);
      if (options.done === true) {
        const body = { server: server ?? maintenance?.server ?? '', isDone: true } as const;
        if (body.server === '') throw new MortarError('conflict', 'no server is in maintenance');
        return show(run, await run.client.send('PATCH', path, body));
      }
      if (server === undefined && options.all !== true) return show(run, { maintenance });
      const named = server === undefined ? null : readListOf('host-name', server).map(readHostName);
      // An interrupted maintenance of all servers continues where it stopped.
      const isResumed = options.all === true && maintenance !== null && maintenance.total > 1;
      const allowOutage = options.allowOutage?.flatMap((names) =>
        names.split(',').map((name) => name.trim()),
      );
      if (!isResumed || allowOutage !== undefined || options.allowLockLoss) {
        const servers = isResumed ? [maintenance.server] : (named ?? (await allServers(run)));
        const { reason, allowLockLoss } = options;
        await run.client.send('POST', path, { servers, reason, limitMs, allowOutage, allowLockLoss });
      }
      await follow(run, options.run, named);
    });
}

function problemOf(
  server: string | undefined,
  { all, check, done, end, run, allowOutage, allowLockLoss }: Options,
): string | null {
  if ([all, check, done, end].filter(Boolean).length > 1)
    return 'use only one of --all, --check, --done and --end';
  if (all === true && server !== undefined) return 'name a server, or use --all, not both';
  if (check === true && server === undefined)
    return 'name the server to check: mortar server maintenance SERVER --check';
  const starts = all === true || (server !== undefined && !done && !end && !check);
  if (run !== undefined && !starts) return '--run needs a server or --all';
  if ((allowOutage !== undefined || allowLockLoss) && !starts)
    return `--allow-${allowLockLoss ? 'lock-loss' : 'outage'} only applies to the start of a maintenance`;
  return null;
}

async function check(run: Run, server: string): Promise<void> {
  const answer = await run.client.get(`/v1/servers/${encodeURIComponent(server)}/outage`);
  run.show(answer, ({ isSafe, obstacles, effects }) => {
    const head = isSafe ? `${server} can go offline now.` : `${server} must not go offline now:`;
    return `${head}\n${lines(obstacles)}${effects.length === 0 ? '' : `Effects:\n${lines(effects)}`}`;
  });
  if (!answer.isSafe) run.terminal.exitWith(2);
}

async function allServers({ client }: Run): Promise<string[]> {
  const servers = await client.list('/v1/servers');
  return servers
    .filter(({ role }) => role === 'server')
    .map(({ name }) => name)
    .sort(compareNames);
}

/**
 * Shows each phase until the maintenance of `wanted` is over, or that of all servers if null. Runs `command` once for each of these servers
 * when it can go offline; others may be in maintenance before and after `wanted`.
 */
async function follow(
  run: Run,
  command: string | undefined,
  wanted: readonly string[] | null,
): Promise<void> {
  const client = run.clientForRestarts();
  /** The exit code of the command for each server; null while it runs. */
  const codes = new Map<string, number | null>();
  let running: Promise<unknown> | undefined;
  let told = nothingTold;
  let answeredAt = Date.now();
  let problem: string | null = null;

  /** Does not wait for the command, which may outlast the restart of its server. */
  async function work(line: string, { server, phase }: MaintenanceView): Promise<void> {
    if (phase === 'ready' && !codes.has(server) && !codes.values().some((code) => code === null)) {
      codes.set(server, null);
      running = execute(run, line, server).then((code) => codes.set(server, code));
    }
    // Repeated until the coordinator has accepted it.
    if (codes.get(server) === 0 && (phase === 'ready' || phase === 'waiting'))
      await client.send('PATCH', path, { server, isDone: true });
  }

  // A reason that lasts causes no event.
  for (; ; await delay(pollMs)) {
    try {
      const { maintenance } = await client.get(path);
      const isOver =
        maintenance === null ||
        (wanted !== null && ![maintenance.server, ...maintenance.next].some((name) => wanted.includes(name)));
      if (isOver) {
        await running;
        return finish(run, { maintenance }, told.last, wanted);
      }
      const { server, sentence } = maintenance;
      const before = told.last;
      const progress = tellProgress(told, maintenance, { now: Date.now(), hasRun: codes.has(server) });
      told = progress.told;
      const text = `${progress.text}${before === null && command === undefined ? byHand : ''}`;
      if (text !== '' || sentence !== before?.sentence) run.show({ maintenance }, () => text);
      if (command !== undefined && wanted?.includes(server) !== false) await work(command, maintenance);
      [answeredAt, problem] = [Date.now(), null];
    } catch (error) {
      if (!(error instanceof MortarError)) throw error;
      // The coordinator may be restarting with its server. The maintenance does not depend on this command.
      const isRefused = error.code === 'unauthenticated' || error.code === 'forbidden';
      if (!isRefused && Date.now() - answeredAt < lastingMs) continue;
      complainOnce(run.terminal, problem, error.message);
      problem = error.message;
    }
  }
}

/** A time limit or `--end` also ends a maintenance, and skips the remaining servers. */
function finish(
  run: Run,
  answer: Answer,
  last: MaintenanceView | null,
  wanted: readonly string[] | null,
): void {
  const skipped = last?.next.filter((name) => wanted?.includes(name) ?? true) ?? [];
  const isBack =
    last === null ||
    last.next[0] === (answer.maintenance?.server ?? '') ||
    (last.phase === 'returning' && last.reasons.length === 0);
  const whose = answer.maintenance === null ? '' : ` of ${wanted?.join(', ')}`;
  const failure = isBack
    ? `ended without ${skipped.join(', ')}`
    : `of ${last.server} ended before the server was online and healed`;
  const isComplete = isBack && skipped.length === 0;
  const result = isComplete
    ? `The maintenance${whose} is complete.`
    : `The maintenance ${failure}. For details: mortar journal`;
  run.show(answer, () => `${printable(result)}\n`);
  if (!isComplete) run.terminal.exitWith(2);
}

async function execute({ terminal }: Run, command: string, server: string): Promise<number> {
  const child = spawn('/bin/sh', ['-c', command], {
    stdio: 'inherit',
    env: { ...process.env, SERVER: server },
  });
  const code: number = (await once(child, 'exit'))[0] ?? 1;
  if (code !== 0)
    terminal.complain(
      `mortar: the command for ${server} failed with exit code ${code}. The maintenance continues when the server has restarted. If it is offline for less than 10 seconds, or not at all, run this afterwards: mortar server maintenance --done\n`,
    );
  return code;
}

function show(run: Run, answer: Answer): void {
  run.show(answer, ({ maintenance }) =>
    maintenance === null ? 'No server is in maintenance.\n' : renderMaintenance(maintenance),
  );
}

/** Returns the state of the maintenance, its start, effects, next steps and end. */
export function renderMaintenance(maintenance: MaintenanceView): string {
  const { server, phase, sentence, reasons, effects, startedAt, endsAt, reason, by } = maintenance;
  const { next, total, findings } = maintenance;
  const place = total === 1 ? '' : ` (server ${total - next.length} of ${total})`;
  const because = reason === null ? '' : `: ${printable(reason)}`;
  const more = reasons.slice(1);
  return [
    `MAINTENANCE  ${printable(sentence)}${place}\n`,
    more.length === 0 ? '' : `  Other reasons:\n${lines(more)}`,
    effects.length === 0 ? '' : `  Effects:\n${lines(effects)}`,
    phase === 'ready'
      ? `  To do: update or restart ${server}. If it is offline for less than 10 seconds, or not at all, run this afterwards: mortar server maintenance --done\n`
      : '',
    findings.length === 0 ? '' : `  Expected meanwhile:\n${lines(findings.map((each) => each.sentence))}`,
    `  Started ${atTime(startedAt)} by ${printable(by)}${because}. Ends when ${server} is back and healed, at the latest ${atTime(endsAt)}.\n`,
  ].join('');
}

function lines(sentences: readonly string[]): string {
  const shown = sentences.slice(0, mostLines).map((sentence) => `  - ${printable(sentence)}\n`);
  const rest = sentences.length - shown.length;
  return `${shown.join('')}${rest === 0 ? '' : `  - and ${rest} more: --json\n`}`;
}

const mostLines = 8;

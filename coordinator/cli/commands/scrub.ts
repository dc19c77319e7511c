// `mortar volume scrub VOLUME`: compares the copies. The coordinator keeps the state, so the command can be interrupted and run again.

import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { describeProof } from '../../../shared/model/volume/scrub-words.ts';
import type { ScrubView } from '../../api/views/scrub-view.ts';
import { differenceFields } from '../../columns/volumes.ts';
import { size } from '../../columns/wording.ts';
import { everydayHelp } from '../everyday-help.ts';
import { follow, waitByDefault } from '../follow.ts';
import { renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Progress } from '../progress-lines.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';

interface Options {
  content?: boolean;
  show?: boolean;
  cancel?: boolean;
  accept?: boolean;
  wait: boolean;
}

const mostRows = 20;
const mostRequests = 3;

export function addScrubCommand(program: MortarCommand): void {
  const command = program
    .apiCommand('scrub <volume>', 'Compare the copies; exit with 2 unless they are equal')
    .addHelpText('after', everydayHelp.scrub)
    .option('--content', 'Also compare the content, which reads every file')
    .option('--show', 'Only show the progress and the last result')
    .option('--cancel', 'Cancel the scrub in progress')
    .option('--accept', 'Accept what cannot be proved after a crash');
  waitByDefault(command, 'the scrub has ended').apiAction(async (run, volume: string, options: Options) => {
    const { content, show, cancel, accept, wait } = options;
    if ([content, show, cancel, accept].filter(Boolean).length > 1)
      throw new MortarError('bad-input', 'use only one of --content, --show, --cancel and --accept');
    const { client, terminal } = run;
    const path = `/v1/volumes/${encodeURIComponent(volume)}/scrub` as const;
    if (show) return run.show(await client.get(path), renderScrub);
    if (cancel) return run.show(await client.send('DELETE', path, {}), renderScrub);
    if (accept) {
      const accepted = await client.send('PATCH', path, { isAccepted: true });
      return run.show(
        accepted,
        () => `Accepted: ${printable(volume)} stays unproved, and its finding ends.\n`,
      );
    }
    const start = () => client.send('POST', path, { readsContent: content === true });
    if (!wait) return run.show(await start(), renderScrub);
    const { scrub, isAsAsked } = await awaitScrub(run, path, start);
    run.show(scrub, renderScrub);
    if (scrub.verdict !== 'equal' || !isAsAsked) terminal.exitWith(2);
  });
}

/** The comparison after a crash or of known differences comes first, and sees less. If it finds nothing, the scrub is requested again. */
async function awaitScrub(run: Run, path: `/v1/volumes/${string}/scrub`, start: () => Promise<ScrubView>) {
  let scrub = await start();
  let isAsAsked = scrub.running?.reason === 'request';
  let requests = 1;
  await follow(run, async () => {
    scrub = await run.client.get(path);
    if (!scrub.running && scrub.verdict === 'equal' && !isAsAsked && requests < mostRequests) {
      scrub = await start();
      [isAsAsked, requests] = [true, requests + 1];
    }
    const { running } = scrub;
    if (running === null) return null;
    isAsAsked &&= running.reason === 'request';
    return describeRunning(running);
  });
  return { scrub, isAsAsked };
}

function describeRunning(running: NonNullable<ScrubView['running']>): Progress {
  const { extent, percent, names, bytes, timeLeftMs, whyPaused } = running;
  if (whyPaused !== null) return { phase: `paused at ${percent}%: ${whyPaused}` };
  const detail = [
    `${percent}%`,
    counted(names, 'name'),
    ...(bytes > 0 ? [size(bytes)] : []),
    ...(timeLeftMs === null ? [] : [`about ${formatDuration(timeLeftMs)} left`]),
  ];
  return { phase: `comparing ${extent}`, detail: detail.join(', ') };
}

function renderScrub(scrub: ScrubView, width: number | null, isWide: boolean): string {
  const { volume, running, obstacle, endedAt, next, bytesPerSecond, differing, lists } = scrub;
  const progress = running && describeRunning(running);
  const rate = bytesPerSecond === null ? 'no limit' : `${size(bytesPerSecond)}/s per brick`;
  const head = [
    progress && `scrub: ${[progress.phase, progress.detail].filter(Boolean).join(': ')} (${rate})`,
    obstacle !== null && `cannot scrub: ${obstacle}`,
    scrub.verdict !== 'none' &&
      `result${endedAt === null ? '' : ` of ${atTime(endedAt)}`}: ${scrub.sentence}`,
    ...scrub.unknowns.map((sentence) => `unknown: ${sentence}`),
    `last proved equal: ${describeProof(scrub.proved, atTime)}`,
    next && !running && `next scrub: ${atTime(next.at)} (${next.readsContent ? 'content' : 'metadata'})`,
  ];
  const shown = isWide ? scrub.differences : scrub.differences.slice(0, mostRows);
  const table = renderList({ fields: differenceFields, empty: '' }, shown, width);
  const advice = [
    ...(shown.length < differing ? lists.map(({ server, path }) => `All paths, on ${server}: ${path}`) : []),
    shown.length > 0 && `To repair them: mortar repair copies-differ ${volume}`,
    differing > 0 && shown.length === 0 && !running && `To compare them again: mortar volume scrub ${volume}`,
    scrub.canAccept && `To end the finding without a proof: mortar volume scrub ${volume} --accept`,
  ];
  return [lines(head), table, lines(advice)].filter((part) => part !== '').join('\n');
}

function lines(all: readonly (string | false | null)[]): string {
  return all.map((line) => (line ? `${printable(line)}\n` : '')).join('');
}

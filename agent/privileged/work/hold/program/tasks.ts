// The reader's tasks for a hold: two for the order, the helper of each server, and the lock.
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { dayMs, minuteMs } from '../../../../../shared/lib/time.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { createSystemdNotifier } from '../../../../../shared/runtime/systemd.ts';
import { patienceMs } from '../../../jobs/runner.ts';
import type { HoldFiles, Lead, Request, Wish } from '../files.ts';
import { type Helper, startHelper } from '../start-helper.ts';
import { resumeLazyOpen } from './client-options.ts';
import { follow } from './follow.ts';
import { nameReplacedFiles } from './keep-files.ts';
import { lead } from './lead.ts';
import { lockRoots, tryLock } from './lock.ts';
import {
  beatMs,
  filesOf,
  hasBrickFiles,
  hasSwitched,
  isReplaced,
  type Pool,
  patiently,
  poll,
  readAnswers,
  removePieces,
  send,
} from './pool.ts';

/** An order that is refused waits for the reports, which costs more than the preparation of a small volume. */
const prepareMs = 20_000;
const armMs = 2 * minuteMs;
const mostAttempts = 30;

interface Arming {
  readonly helper: Helper;
  readonly request: Omit<Request, 'id'>;
  readonly wish: Omit<Wish, 'id' | 'kind'>;
}

/** Begins a hold or continues one. Returns what the command must wait for, or null: then it must follow at once. */
async function armHold({ helper, request, wish }: Arming): Promise<string | null> {
  const files = filesOf(helper);
  const [last, led] = [await files.request.read(), await files.lead.read()];
  const isOpen = last?.leader === helper.server && (led?.id !== last.id || led.phase !== 'over');
  const id = isOpen && isDeepStrictEqual(last, { ...request, id: last.id }) ? last.id : randomUUID();
  if (isOpen && (led?.phase === 'armed' || led?.phase === 'switched') && led.id === last.id)
    return 'an earlier command may still change the bricks';
  await files.request.write({ ...request, id });
  await send(files.request.path);
  await startHelper(helper, runCommand);
  let now = await awaitLead(files, id, prepareMs, ({ phase }) => phase !== 'preparing');
  if (now?.phase === 'ready') {
    await files.wish.write({ ...wish, id, kind: 'arm' });
    now = await awaitLead(files, id, armMs, ({ phase }) => phase !== 'ready');
  }
  if (now?.phase === 'armed') return null;
  return now?.job?.message ?? `the preparation of ${request.volume} is not finished`;
}

/** Waits briefly, so that the next report shows the end of a small expansion. */
async function endHold({ helper, isRefused }: { helper: Helper; isRefused: boolean }): Promise<void> {
  const files = filesOf(helper);
  const wish = await files.wish.read();
  if (wish === null) return;
  if (isRefused) await files.wish.write({ ...wish, kind: 'stop' });
  await awaitLead(files, wish.id, patienceMs, ({ job }) => job?.status !== 'running');
}

/** Returns the leader's state when `isReached`, or after `limitMs`. */
async function awaitLead(
  files: HoldFiles,
  id: string,
  limitMs: number,
  isReached: (lead: Lead) => boolean,
): Promise<Lead | null> {
  const read = () => files.lead.read().then((found) => (found?.id === id ? found : null));
  await poll(limitMs, () => read().then((found) => found !== null && isReached(found)));
  return read();
}

/** Finishes what an earlier process has left, and then takes each new request. */
async function helpHold(helper: Helper): Promise<void> {
  const files = filesOf(helper);
  using _ = setInterval(createSystemdNotifier({ log: console }).notifyAlive, beatMs);
  for (;;) {
    const [newest, part] = [await files.request.read(), await files.part.read()];
    const earlier = part?.phase === 'ended' ? null : part;
    const request = earlier?.request ?? (newest?.id === part?.request.id ? null : newest);
    if (request === null) return;
    const pool = { ...helper, files, request };
    const isLeader = request.leader === helper.server;
    const works = [isLeader && lead(pool), follow(pool, earlier)];
    await Promise.allSettled(works);
    // After a failure, the next look of the agent starts this program again.
    await Promise.all(works);
    await removePieces(pool);
    if (isLeader) await resumeWhenUnneeded(pool).catch(() => null);
    const { job = null } = (await files.part.read()) ?? {};
    await files.part.write({
      request,
      phase: 'ended',
      until: 0,
      job: job?.status === 'running' ? null : job,
    });
  }
}

/** If only some servers have new bricks, any change of the volume would give its clients different ones. The next hold resumes it then. */
async function resumeWhenUnneeded(pool: Pool): Promise<void> {
  const haveEnded = async () => (await readAnswers(pool)).values().every(({ isEnded }) => isEnded);
  await poll(7 * dayMs, async () => (await isReplaced(pool)) || haveEnded(), 500);
  if (hasBrickFiles(pool) && !(await hasSwitched(pool))) return;
  await patiently(mostAttempts, async () => (await isReplaced(pool)) || resumeLazyOpen(pool));
}

export const holdTasks = {
  'arm-hold': armHold,
  'end-hold': endHold,
  'help-hold': helpHold,
  'lock-roots': lockRoots,
  'try-lock': tryLock,
  'name-replaced-files': nameReplacedFiles,
};

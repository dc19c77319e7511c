// The work of the server that has the order: it describes its directories to the others, holds the clients at the switch, and then fixes
// the layouts. README.md has the sequence.
import { join } from 'node:path';
import { formatDuration } from '../../../../../shared/lib/duration.ts';
import { describeError, errorCodeOf, MortarError } from '../../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { delay, settlesWithin } from '../../../../../shared/runtime/delay.ts';
import { nameOf } from '../../../gluster/brick-sets.ts';
import type { RunningBrick } from '../../../gluster/state-dump.ts';
import type { Answer, Lead, Wish } from '../files.ts';
import { silenceMs } from '../start-helper.ts';
import { prepareClients } from './client-options.ts';
import { fixBeforeSwitch, fixLayouts, giveRootLayout } from './fix-layouts.ts';
import { takeLock, whyLockFails } from './lock.ts';
import {
  graphOf,
  hasSwitched,
  isReplaced,
  type Message,
  openOutbox,
  ownBricksOf,
  type Pool,
  poll,
  processOf,
  readAnswers,
  send,
} from './pool.ts';
import { type Tracker, trackDirectories } from './track-directories.ts';
import { findClients, watchClients } from './watch-clients.ts';

/** The next order follows within a minute, unless its plan was paused or cancelled. */
const readyMs = 10 * minuteMs;
/** For the command and the hold together, beside the time for the directories. */
const lockMs = 45_000;
/** For servers that clients are waiting for, and for those that a replacement can do without. */
const answerMs = 10_000;
/** Without a hold, busy clients have switched after this time. */
const switchMs = 5_000;
/** For the layouts of the busy directories, which usually take half a second. */
const busyMs = 8_000;
/** A longer pass leaves too many changes for the next one. */
const shortPassMs = 3_000;
const mostPasses = 5;

type Job = Lead['job'];
type Signal = Extract<Message, { signal: string }>;

interface Leader extends Pool {
  note(change: Partial<Lead>): Promise<void>;
  tell(...messages: Message[]): Promise<void>;
  /** Sends a signal, and waits for all answers. Without `limitMs`, it throws a problem. */
  ask(signal: Signal, limitMs?: number): Promise<{ problem: string | null; haveAllAnswered: boolean }>;
}

/** Resolves when the clients are free and the layouts are fixed. After a restart, it only tells the others that the hold has ended. */
export async function lead(pool: Pool): Promise<void> {
  const { files, request } = pool;
  const earlier = await files.lead.read();
  const isRestart = earlier?.id === request.id;
  let state: Lead = isRestart
    ? earlier
    : { id: request.id, phase: 'preparing', isUncertain: false, job: null };
  if (state.phase === 'over') return;
  const leader = leaderOf(pool, (change) => {
    state = { ...state, ...change };
    return files.lead.write(state);
  });
  const work = request.added.length > 0 ? expand : keepOnly;
  const job = await (isRestart
    ? Promise.reject(new Error('its program was interrupted'))
    : work(leader)
  ).catch(async (error: unknown): Promise<Job> => {
    const why = describeError(error).slice(0, 800);
    if (work === keepOnly || (await isReplaced(pool))) return null;
    if (errorCodeOf(error) === 'order-refused') return { status: 'failed', fault: 'unheld', message: why };
    if (await hasSwitched(pool))
      return { status: 'done', message: `the layout is left to GlusterFS: ${why}` };
    return { status: 'failed', message: `cannot prepare ${request.volume} for new bricks: ${why}` };
  });
  await end(leader, state.isUncertain).catch(() => null);
  await leader.note({ phase: 'over', job });
}

async function end({ files, request }: Pool, isUncertain: boolean): Promise<void> {
  await files.end.write({ id: request.id, isUncertain });
  await send(files.end.path);
}

function leaderOf(pool: Pool, note: Leader['note']): Leader {
  const outbox = openOutbox(pool);
  const bricks = [...pool.request.staying, ...pool.request.added].map(nameOf);

  async function tell(...messages: Message[]): Promise<void> {
    await outbox.add(...messages);
    if (messages.length === 0 && (await isReplaced(pool)))
      throw new MortarError('conflict', 'another change has begun');
  }

  return {
    ...pool,
    note,
    tell,
    async ask(signal, limitMs) {
      await outbox.add(signal);
      const pieces = await outbox.flush();
      let [answers, missing, heard, heardAt] = [new Map<string, Answer>(), bricks, '', performance.now()];
      await poll(limitMs ?? Number.POSITIVE_INFINITY, async () => {
        await tell();
        answers = await readAnswers(pool);
        const [settled, behind] = [true, false].map((wanted) =>
          [...answers.values()].filter((each) => (each.pieces >= pieces || each.problem !== null) === wanted),
        );
        const answered = new Set(settled?.flatMap((each) => each.bricks));
        missing = bricks.filter((brick) => !answered.has(brick));
        if (JSON.stringify(behind) !== heard) [heard, heardAt] = [JSON.stringify(behind), performance.now()];
        return missing.length === 0 || performance.now() - heardAt > silenceMs;
      });
      const [failure] = [...answers].flatMap(([server, { problem }]) =>
        problem ? `on ${server}, ${problem}` : [],
      );
      const problem =
        failure ?? (missing[0] === undefined ? null : `the server of ${missing[0]} does not answer`);
      if (problem !== null && limitMs === undefined) throw new MortarError('command-failed', problem);
      return { problem, haveAllAnswered: missing.length === 0 };
    },
  };
}

/** A brick that joins a subvolume leaves the layout as it is, so no fault can hold the clients. */
async function keepOnly(leader: Leader): Promise<Job> {
  if ((await awaitWish(leader)) === null) return null;
  await prepareClients(leader, false).catch(() => null);
  await leader.ask({ signal: 'keep', sparesOpenFiles: false }, answerMs);
  await leader.ask({ signal: 'arm', roots: [], limitMs: 4 * lockMs, isHeld: false }, answerMs);
  if (await awaitSwitch(leader, 4 * lockMs, null)) await delay(switchMs);
  return null;
}

async function expand(leader: Leader): Promise<Job> {
  const { request, note, stateDirectory } = leader;
  const { volume } = request;
  const [own] = ownBricksOf(leader);
  const pid = own === undefined ? null : await processOf(leader, own);
  if (own === undefined || pid === null)
    throw new MortarError('conflict', 'none of its bricks runs on this server');
  await note({ job: running(`copying the directories of ${volume} to the new bricks`) });
  using tracker = trackDirectories(own.path, request.volumeId, stateDirectory);
  const [trial] = await Promise.all([whyLockFails(), giveRootLayout(leader, own.path)]);
  if (trial !== null) requireConsent(leader, trial);
  for (let passes = 1; (await timed(() => copyAll(leader, tracker))) > shortPassMs && passes < mostPasses;)
    passes += 1;
  const wish = await awaitWish(leader);
  if (wish === null) return null;
  await prepareClients(leader, wish.fixesLayout);
  await leader.ask({ signal: 'keep', sparesOpenFiles: wish.sparesOpenFiles });
  if (!(await holdClients(leader, { path: own.path, pid }, tracker, { trial, ...wish }))) return null;
  await end(leader, false);
  const copied = `clients were held while ${volume} got its new bricks`;
  if (!wish.fixesLayout) return { status: 'done', message: copied };
  const [total, beganAt] = [tracker.count(), performance.now()];
  await fixLayouts(leader, own.path, tracker.busiestFirst(), (done) => {
    const leftMs = ((performance.now() - beganAt) * (total - done)) / done;
    const left = leftMs < minuteMs ? '' : `, about ${formatDuration(leftMs - (leftMs % minuteMs))} left`;
    return note({
      job: running(`fixing the layout of ${volume}: ${Math.floor((100 * done) / total)}% done${left}`),
    });
  });
  const layoutBricks = request.staying.length + request.added.length;
  return { status: 'done', layoutBricks, message: `${copied}; fixed the layout of all directories` };
}

async function copyAll({ tell, ask, note, request }: Leader, tracker: Tracker): Promise<void> {
  let notedAt = performance.now();
  await tracker.pass(async (...messages) => {
    await tell(...messages);
    if (performance.now() - notedAt < shortPassMs) return;
    const count = tracker.count().toLocaleString('en-US');
    await note({
      job: running(`copying the directories of ${request.volume} to the new bricks: ${count} so far`),
    });
    notedAt = performance.now();
  });
  await ask({ signal: 'sync' });
}

/** Returns false if GlusterFS has refused the command. Throws unless all new bricks have got their directories in a hold. */
async function holdClients(
  leader: Leader,
  brick: RunningBrick,
  tracker: Tracker,
  { trial, fixesLayout }: { trial: string | null; fixesLayout: boolean },
): Promise<boolean> {
  const { ask, tell, request, storeDirectory, files } = leader;
  const passMs = await timed(() => tracker.pass(tell));
  // A server that is behind would be armed too late.
  await ask({ signal: 'sync' });
  const limitMs = Math.round(lockMs + 5 * passMs);
  const flag = join(storeDirectory, `${files.prefix}locked`);
  const unheld = (error: unknown): null => requireConsent(leader, describeError(error));
  const clients = await findClients(brick).catch(unheld);
  const { path: volfile } = await graphOf(leader);
  const roots = clients?.roots ?? ['.'];
  await using lock =
    trial === null && clients !== null
      ? await takeLock({ volfile, roots, flag }, limitMs).catch(unheld)
      : null;
  await ask({ signal: 'arm', roots, limitMs: limitMs + answerMs, isHeld: lock !== null });
  const expectHeld = (): void => {
    if (!lock?.isHeld()) throw new MortarError('command-failed', 'the clients were not held to the end');
  };
  if (lock !== null) expectHeld();
  const untilConnected = watchClients(brick, clients?.count ?? 0);
  if (!(await awaitSwitch(leader, limitMs, running(`holding the clients of ${request.volume}`))))
    return false;
  await untilConnected();
  // A request that ended after the last pass would leave a directory under two names.
  const drained = await ask({ signal: 'drain' }, 1.5 * answerMs);
  if (!drained.haveAllAnswered) throw new MortarError('command-timed-out', `${drained.problem}`);
  await tracker.pass(tell);
  expectHeld();
  const published = await ask({ signal: 'publish' }, answerMs + 3 * passMs);
  expectHeld();
  // While one brick has its fault, a client that wakes up now is held too.
  const { problem } = await ask({ signal: 'release' }, published.haveAllAnswered ? answerMs : 1_000);
  if (problem !== null) throw new MortarError('command-failed', problem);
  // The clients wait for the lock until it ends, but a new mount finds no fault.
  if (fixesLayout && lock !== null) await settlesWithin(fixBeforeSwitch(leader, tracker.busy(roots)), busyMs);
  return true;
}

/** Throws unless an operator has accepted an expansion without a hold. */
function requireConsent({ request, server }: Leader, why: string): null {
  if (request.mayGoUnheld) return null;
  throw new MortarError('order-refused', `the lock that holds clients does not work on ${server}: ${why}`);
}

/** Null if no order wants the change any more. */
async function awaitWish({ files, request, note, tell }: Leader): Promise<Wish | null> {
  await note({ phase: 'ready', job: null });
  const wish = await poll(readyMs, async () => {
    await tell();
    const found = await files.wish.read();
    return found?.id === request.id && found;
  });
  return wish?.kind === 'arm' ? wish : null;
}

/** Lets the order run its command. Returns false if GlusterFS has refused that. */
async function awaitSwitch(leader: Leader, limitMs: number, job: Job): Promise<boolean> {
  const { note, files, tell } = leader;
  await note({ phase: 'armed', isUncertain: true, job });
  const result = await poll(limitMs, async () => {
    await tell();
    return (
      ((await hasSwitched(leader)) && 'switched') || ((await files.wish.read())?.kind === 'stop' && 'stopped')
    );
  });
  if (result === null)
    throw new MortarError('command-timed-out', 'GlusterFS has not changed the bricks in time');
  await note({ isUncertain: false, ...(result === 'switched' && { phase: 'switched' }) });
  return result === 'switched';
}

function running(message: string): Job {
  return { status: 'running', message };
}

async function timed(work: () => Promise<void>): Promise<number> {
  const beganAt = performance.now();
  await work();
  return performance.now() - beganAt;
}

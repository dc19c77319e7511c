// The work of every server in a hold, also of the leader's: it builds the directories of its new bricks, and keeps the open files of its
// old ones. After a failure or a restart, it takes back what is unfinished, and restores the directories if the bricks were added.
import { setPriority } from 'node:os';
import { counted } from '../../../../../shared/lib/counted.ts';
import { describeError, MortarError } from '../../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../../shared/lib/time.ts';
import { delay } from '../../../../../shared/runtime/delay.ts';
import { nameOf } from '../../../gluster/brick-sets.ts';
import type { RunningBrick } from '../../../gluster/state-dump.ts';
import type { Answer, Part } from '../files.ts';
import { silenceMs } from '../start-helper.ts';
import { type Keeper, nameReplacedFiles, openKeeper } from './keep-files.ts';
import {
  beatMs,
  hasBrickFiles,
  hasSwitched,
  isReplaced,
  type Message,
  openInbox,
  ownBricksOf,
  type Pool,
  patiently,
  poll,
  processOf,
  readAnswers,
  send,
} from './pool.ts';
import { watchGateway } from './restart-gateway.ts';
import { type Restoration, restoreDirectories } from './restore.ts';
import { openStage, type Stage } from './stage.ts';
import { hasRequests } from './watch-clients.ts';

/** A command that has not answered can still change the bricks. A half-added brick joins when an operator has repaired that. */
const [lateMs, halfAddedMs] = [3 * minuteMs, 7 * dayMs];
/** Together more than a server with new bricks needs to restart. */
const mostAttempts = 60;
const nextRequestMs = 100;

interface Follower extends Pool {
  readonly stages: readonly Stage[];
  readonly running: readonly RunningBrick[];
  readonly keeper: Keeper;
  restartGateway(): Promise<void>;
  part(): Part;
  note(change: Partial<Part>): Promise<void>;
  answer(change: Partial<Answer>): Promise<void>;
}

/** `earlier` is what an interrupted process has left. Resolves when no file is kept any more, or another change takes them over. */
export async function follow(pool: Pool, earlier: Part | null): Promise<void> {
  const follower = await followerOf(pool, earlier);
  const { stages, keeper, part, note, answer } = follower;
  if (part().phase !== 'keeping') {
    const interrupted = new Error('its program was interrupted');
    const problem = await (earlier === null ? obey(follower) : Promise.reject(interrupted)).then(
      () => null,
      (error: unknown) => describeError(error).slice(0, 500),
    );
    // The leader still waits for this answer, so clients may be held.
    if (problem !== null && part().phase === 'armed' && (await hasSwitched(pool)))
      await keeper.keep('unheld');
    if (problem !== null) await answer({ problem }).catch(() => null);
    await follower.restartGateway();
    const job = await finish(follower).catch((error: unknown): Part['job'] =>
      jobOf([], [`the directories were not restored: ${describeError(error)}`]),
    );
    await note({ phase: 'keeping', job });
  }
  for (const stage of stages) stage.discard();
  const isSwitched = await hasSwitched(pool);
  await poll(
    Number.POSITIVE_INFINITY,
    async () => (await keeper.release(isSwitched, pool.request.added.length === 0)) || isReplaced(pool),
    500,
  );
  await answer({ isEnded: true }).catch(() => null);
}

async function followerOf(pool: Pool, earlier: Part | null): Promise<Follower> {
  const { files, request, server } = pool;
  const own = ownBricksOf(pool);
  const added = request.added.filter((brick) => brick.server === server);
  const marked = request.staying.length === request.setSize ? request.added.slice(0, request.setSize) : [];
  const pids = await Promise.all(own.map((brick) => processOf(pool, brick)));
  const running = own.flatMap(({ path }, at) => (pids[at] == null ? [] : { path, pid: pids[at] }));
  const bricks = [...own, ...added].map(nameOf);
  const file = files.answerOf(server);
  let part: Part = earlier ?? { request, phase: 'copying', until: 0, job: null };
  let answer: Answer = {
    id: request.id,
    bricks,
    pieces: 0,
    problem: null,
    restoringAt: 0,
    isEnded: false,
  };
  await files.part.write(part);
  return {
    ...pool,
    stages: added.map((brick) => openStage(brick.path, marked.includes(brick))),
    running,
    keeper: await openKeeper(running, files.kept),
    restartGateway: watchGateway(pool),
    part: () => part,
    note(change) {
      part = { ...part, ...change };
      return files.part.write(part);
    },
    async answer(change) {
      if (bricks.length === 0) return;
      answer = { ...answer, ...change };
      await file.write(answer);
      await send(file.path);
    },
  };
}

/** Carries out the leader's messages until it has ended. */
async function obey(follower: Follower): Promise<void> {
  const { stages, keeper, part, answer } = follower;
  const next = openInbox(follower);
  for (const stage of stages) stage.begin();
  for (let [pieces, answeredAt] = [1, performance.now()]; ; pieces += 1) {
    const messages = await poll(silenceMs, async () => {
      if (await hasEnded(follower)) return 'ended';
      if (part().phase !== 'armed') return next();
      for (const stage of stages) stage.syncIfClaimed();
      await keeper.link();
      await follower.restartGateway();
      return next();
    });
    if (messages === 'ended') return;
    if (messages === null) throw new MortarError('command-timed-out', 'the leader is silent');
    for (const message of messages) await carryOut(message, follower);
    if (messages.some((each) => 'signal' in each) || performance.now() - answeredAt > beatMs) {
      await answer({ pieces });
      answeredAt = performance.now();
    }
  }
}

async function hasEnded(follower: Follower): Promise<boolean> {
  const { phase, until } = follower.part();
  const isLate = phase !== 'copying' && Date.now() > until;
  return isLate || (await follower.files.end.read())?.id === follower.request.id || isReplaced(follower);
}

async function carryOut(message: Message, follower: Follower): Promise<void> {
  const { stages, running, keeper, note, request } = follower;
  if (!('signal' in message)) {
    for (const stage of stages)
      if ('removed' in message) stage.remove(message.removed, message.gfid);
      else stage.put(message);
    return;
  }
  switch (message.signal) {
    case 'keep': {
      // The reports can be half a minute old.
      const spared = message.sparesOpenFiles && request.isDispersed ? running.flatMap(nameReplacedFiles) : [];
      if (spared.length > 0)
        throw new MortarError('conflict', `programs write to replaced files: ${spared.join(', ')}`);
      return keeper.keep('before');
    }
    case 'arm': {
      // Clients will be waiting for this process.
      setPriority(0);
      const job =
        stages.length === 0 ? null : ({ status: 'running', message: 'waiting for the new bricks' } as const);
      await note({ phase: 'armed', until: Date.now() + message.limitMs, job });
      for (const stage of stages) stage.arm(message.roots, message.isHeld);
      return;
    }
    case 'drain':
      for (const brick of running)
        while (!(await hasEnded(follower)) && (await hasRequests(brick))) await delay(nextRequestMs);
      return;
    case 'publish':
      if (await hasEnded(follower)) return;
      for (const stage of stages) stage.publish();
      await keeper.keep('held');
      return note({ phase: 'published' });
    default:
      for (const stage of stages) stage[message.signal]();
  }
}

/** Returns what there is to report. */
async function finish(follower: Follower): Promise<Part['job']> {
  const { stages, keeper, part, note, request } = follower;
  if (part().phase === 'copying') return null;
  // The other servers may still be holding the clients.
  await poll(Number.POSITIVE_INFINITY, () => hasEnded(follower));
  await patiently(mostAttempts, async () => {
    for (const stage of stages) stage.release();
  });
  if (part().phase === 'published') return jobOf([], ofFiles(keeper.lost(true)));
  for (const stage of stages) stage.disarm(hasBrickFiles(follower));
  const end = await follower.files.end.read();
  if ((end?.id !== request.id || end.isUncertain) && !(await hasSwitched(follower))) {
    await note({ job: null });
    const waitMs = stages.some((stage) => stage.hasStarted()) ? halfAddedMs : lateMs;
    await poll(waitMs, async () => (await hasSwitched(follower)) || isReplaced(follower), 200);
  }
  if (!(await hasSwitched(follower))) return null;
  await follower.restartGateway();
  await keeper.keep('unheld');
  const files = ofFiles(keeper.lost(false));
  if (stages[0] === undefined) return jobOf([], files);
  const reset = await restore(follower, stages[0]);
  const directories = `GlusterFS has reset ${counted(reset.length, 'directory', 'directories')} to mode 000`;
  return jobOf(
    [`clients were not held, so the permissions of ${request.volume} were restored`],
    [...(reset.length === 0 ? [] : [`${directories}: ${reset.slice(0, 10).join(', ')}`]), ...files],
  );
}

/** Returns the directories whose permissions are lost. */
async function restore(follower: Follower, { tree }: Stage): Promise<string[]> {
  const { note, answer, request, server } = follower;
  const work: Restoration = { waiting: ['.'], done: 0, lost: [] };
  let reportedAt = 0;
  async function report(): Promise<void> {
    if (Math.abs(Date.now() - reportedAt) < beatMs) return;
    reportedAt = Date.now();
    const message = `restoring the permissions of ${request.volume}: ${counted(work.done, 'directory', 'directories')} so far`;
    await note({ job: { status: 'running', message } });
    await answer({ restoringAt: reportedAt }).catch(() => null);
  }

  // Two lookups at once cause the damage, so the servers take turns.
  await report();
  await delay(1_000);
  let [heard, heardAt] = ['', 0];
  const hasTurn = async (): Promise<boolean> => {
    await report();
    const earlier = [...(await readAnswers(follower))].filter(
      ([name, each]) => name < server && each.restoringAt > 0,
    );
    if (JSON.stringify(earlier) !== heard) [heard, heardAt] = [JSON.stringify(earlier), performance.now()];
    return earlier.length === 0 || performance.now() - heardAt > 4 * beatMs;
  };
  await poll(Number.POSITIVE_INFINITY, hasTurn, 200);
  await patiently(mostAttempts, () => restoreDirectories(follower, tree, work, report));
  await answer({ restoringAt: 0 }).catch(() => null);
  return [...new Set(work.lost)];
}

function ofFiles(unkept: readonly string[]): string[] {
  return unkept.length === 0 ? [] : [`programs may have lost files that they had open: ${unkept.join(', ')}`];
}

function jobOf(done: readonly string[], lost: readonly string[]): Part['job'] {
  const message = [...done, ...lost].join('; ').slice(0, 1_000);
  if (lost.length > 0) return { status: 'failed', fault: 'loss', message };
  return message === '' ? null : { status: 'done', message };
}

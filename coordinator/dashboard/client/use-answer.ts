// Requests data and keeps it up to date while it is shown.
import { useContext, useEffect, useState } from 'preact/hooks';
import type { ChangeTopic } from '../../../shared/model/change.ts';
import { Refusal, read } from './client.ts';
import { type Changes, ChangesContext } from './follow-changes.ts';
import { coordinatorNow } from './now.ts';
import type { Question } from './questions.ts';
import { createRedraws } from './redraws.ts';

export interface Answer<T> {
  /** The newest data. Null before the first response. It remains if a later request fails, except with a 404. */
  readonly value: T | null;
  /** The ETag of `value`, if it has one. */
  readonly version: string | null;
  /** Why the newest request failed. Null if it succeeded. */
  readonly refusal: Refusal | null;
  /** The coordinator's time of the response. Ages in the data are relative to it. */
  readonly at: number;
  /** Set while a response from an earlier visit is shown, until its request ends. */
  readonly isRecalled?: true;
}

/** The wait before a request without a response is repeated. */
export const retryMs = 5_000;
const slowRestMs = 5_000;
/** Events come once a second, so a response of this age is about as good as one on the screen. */
const currentMs = 2_000;

const nothingYet = { value: null, version: null, refusal: null, at: 0 };

/** The last response of each path. */
const remembered = new Map<string, Answer<unknown>>();
const mostRemembered = 100;

/** The answers on the screen, by the function that requests each again. */
const shown = new Map<() => Promise<void>, Answer<unknown>>();
const failures = createRedraws();

function note(askNow: () => Promise<void>, answer: Answer<unknown> | null): void {
  const hadFailed = shown.get(askNow)?.refusal;
  if (answer === null) shown.delete(askNow);
  else shown.set(askNow, answer);
  if (hadFailed || answer?.refusal) failures.redraw();
}

/** Requests again all data on the screen that has a version. Resolves when it is drawn. */
export async function renewVersions(): Promise<void> {
  await Promise.all([...shown].flatMap(([askNow, { version }]) => (version === null ? [] : askNow())));
  await new Promise((resolve) => setTimeout(resolve));
}

/** The oldest answer on the screen that is out of date or missing, because its newest request has failed, or may hang if the connection `isLost`. */
export function useFailedAnswer(isLost: boolean): Answer<unknown> | null {
  failures.use();
  const failed = shown
    .values()
    .filter(({ value, refusal, isRecalled }) =>
      value === null ? mayPass(refusal) : refusal || (isLost && isRecalled),
    );
  return [...failed].sort((a, b) => (a.at || Infinity) - (b.at || Infinity) || 0)[0] ?? null;
}

/** Sends the request now, and again after each change of its topics or a failure that may pass. */
export function useAnswer<T>({ path, topics, restMs = 0, slowTopics }: Question<T>): Answer<T> {
  const changes = useContext(ChangesContext);
  const [answer, setAnswer] = useState<Answer<T>>(() => recallAtOnce<T>(path, changes) ?? nothingYet);

  useEffect(() => {
    let last = Promise.resolve();
    let isQueued = false;
    let isOver = false;
    let askedAt = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const askInTurn = async (): Promise<void> => {
      isQueued = false;
      if (isOver) return;
      askedAt = Date.now();
      const next = await askOnce<T>(path);
      if (isOver) return;
      setAnswer(next);
      note(askNow, next);
      if (isQueued || !mayPass(next.refusal)) return;
      askedAt = 0;
      askIn(retryMs);
    };
    // One request at a time, so slow responses do not pile up. A caller waits only for the next one, because events may never cease.
    const askNow = (): Promise<void> => {
      if (!isQueued) last = last.then(askInTurn);
      isQueued = true;
      return last;
    };
    const askIn = (waitMs: number): void => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        timer = undefined;
        void askNow();
      }, waitMs);
    };
    const known = recallAtOnce<T>(path, changes);
    if (known !== null) setAnswer(known);
    note(askNow, known === null || isShown(known) ? known : { ...known, isRecalled: true });
    void askNow();
    const leave = changes.follow((changed) => {
      const isAmong = (wanted: readonly ChangeTopic[] = []) =>
        changed.some((topic) => wanted.includes(topic));
      if (isAmong(topics)) askIn(Math.max(0, askedAt + restMs - Date.now()));
      // A request that is already due must not be postponed.
      else if (timer === undefined && isAmong(slowTopics?.(recall<T>(path)?.value ?? null)))
        askIn(Math.max(0, askedAt + slowRestMs - Date.now()));
    });
    return () => {
      isOver = true;
      clearTimeout(timer);
      leave();
      note(askNow, null);
    };
  }, [changes, path, topics.join(), restMs]);
  return answer;
}

/** Whether the request failed only for now: no response, an error of the coordinator, or too many requests. */
export function mayPass(refusal: Refusal | null): boolean {
  return refusal !== null && (refusal.status === 0 || refusal.status === 429 || refusal.status >= 500);
}

async function askOnce<T>(path: string): Promise<Answer<T>> {
  try {
    const answer = { ...(await read<T>({ path })), refusal: null, at: coordinatorNow() };
    remember(path, answer);
    return answer;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.status === 404) remembered.delete(path);
    return { ...(recall<T>(path) ?? nothingYet), refusal: error };
  }
}

/** An older response would pass for the present state until the new one arrives. Without a connection, the banner has its age. */
function recallAtOnce<T>(path: string, { loss }: Changes): Answer<T> | null {
  const known = recall<T>(path);
  const isCurrent = coordinatorNow() - (known?.at ?? 0) < currentMs || isShown(known);
  return isCurrent || loss() !== null ? known : null;
}

function isShown(answer: Answer<unknown> | null): boolean {
  return shown.values().some((each) => each === answer);
}

function recall<T>(path: string): Answer<T> | null {
  return (remembered.get(path) as Answer<T> | undefined) ?? null;
}

function remember(path: string, answer: Answer<unknown>): void {
  remembered.delete(path);
  remembered.set(path, answer);
  const [oldest] = remembered.keys();
  if (remembered.size > mostRemembered && oldest !== undefined) remembered.delete(oldest);
}

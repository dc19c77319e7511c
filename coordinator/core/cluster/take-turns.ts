// Limits the costly work of an activation. Planning one change reads all servers and slots, and a thousand volumes can need one at once, so
// they take turns. Between its turns, the last result of a task is only shown: every change is decided from the newest reports.
import { isSameJson } from '../../../shared/lib/same-json.ts';

/** A turn takes some 20 ms at the design size. Most clusters have fewer tasks, so none of them ever waits. */
export const turnsPerActivation = 10;

export interface Task {
  readonly key: string;
  /** Small JSON values, such as what operators have requested. A change of them makes the task due. */
  readonly inputs: readonly unknown[];
  /** Only for emergencies. Those with a lower number come first. */
  readonly emergencyRank?: number | undefined;
}

interface Turn<Result> extends Pick<Task, 'inputs'> {
  /** Missing if the task has only claimed a start. */
  readonly result?: Result;
  /** After such a claim: the keys of the earlier tasks that have had no turn since. */
  readonly awaited?: readonly string[] | undefined;
  /** When it is due again, in ms since 1970; null if it only waits for its next turn. */
  readonly dueAt: number | null;
}

/** The last turn of each task by its key, oldest first. */
export type LastTurns<Result> = ReadonlyMap<string, Turn<Result>>;

export interface Turns<Result> {
  /** Whether the task is worked on in this activation. */
  has(task: Task): boolean;
  /**
   * Whether the task may start a plan. If an earlier one was skipped, its obstacle may have ended too. Then the claim is granted once
   * each of them has had a turn.
   */
  claimStart(task: Task): boolean;
  finish(task: Task, result: Result, dueAt: number | null): void;
  /** For the next activation, which is needed at `wakeAt` if a task is still due. */
  end(): { readonly turns: LastTurns<Result>; readonly wakeAt: number | null };
}

/** Chooses at most `most` of `tasks`, which are in the order of their precedence, for the activation at `now` (ms since 1970). */
export function takeTurns<Result>(
  tasks: readonly Task[],
  before: LastTurns<Result> | undefined,
  now: number,
  most = turnsPerActivation,
): Turns<Result> {
  const keys = new Set(tasks.map(({ key }) => key));
  const turns = new Map([...(before ?? [])].filter(([key]) => keys.has(key)));
  const due = new Set(tasks.filter((task) => isDue(task, turns, now)).map(({ key }) => key));
  const chosen = choose(tasks, due, turns, most);
  const finished = new Set<string>();
  const isAwaited = (key: string): boolean => keys.has(key) && !finished.has(key);
  return {
    has: (task) => chosen.has(task),
    claimStart(task) {
      const last = turns.get(task.key) ?? { inputs: task.inputs, dueAt: 0 };
      const earlier = new Set(tasks.slice(0, tasks.indexOf(task)).map(({ key }) => key));
      const awaited = [...(last.awaited ?? earlier)].filter((key) => earlier.has(key) && isAwaited(key));
      const isGranted = awaited.length === 0;
      turns.set(task.key, { ...last, awaited: isGranted ? undefined : awaited });
      for (const key of [...awaited, task.key]) due.add(key);
      return isGranted;
    },
    finish({ key, inputs }, result, dueAt) {
      // A claim outlasts the plans of others, or frequent ones would starve it.
      const awaited = turns.get(key)?.awaited;
      finished.add(key);
      due.delete(key);
      turns.delete(key);
      turns.set(key, { inputs, result, dueAt, awaited });
    },
    end() {
      for (const [key, last] of turns)
        turns.set(key, {
          ...last,
          dueAt: due.has(key) ? 0 : last.dueAt,
          awaited: last.awaited?.filter(isAwaited),
        });
      return { turns, wakeAt: due.size > 0 ? now : null };
    },
  };
}

/** Whether the last result of a task is missing or known to be out of date. */
export function isDue({ key, inputs }: Task, turns: LastTurns<unknown> | undefined, now: number): boolean {
  const last = turns?.get(key);
  return last === undefined || now >= (last.dueAt ?? Infinity) || !isSameJson(last.inputs, inputs);
}

/** Takes from three queues alternately, so that none starves another: emergencies, due tasks, and those that have waited the longest. */
function choose(
  tasks: readonly Task[],
  dueKeys: ReadonlySet<string>,
  turns: LastTurns<unknown>,
  most: number,
): ReadonlySet<Task> {
  const places = new Map(turns.keys().map((key, at) => [key, at]));
  const oldest = tasks.toSorted((a, b) => (places.get(a.key) ?? -1) - (places.get(b.key) ?? -1));
  const emergencies = oldest
    .filter(({ emergencyRank }) => emergencyRank !== undefined)
    .sort((a, b) => (a.emergencyRank ?? 0) - (b.emergencyRank ?? 0));
  const mayStart = ({ key }: Task): number => Number(turns.get(key)?.awaited?.length === 0);
  const due = tasks.filter(({ key }) => dueKeys.has(key)).sort((a, b) => mayStart(b) - mayStart(a));
  const inOrder = oldest.slice(0, most).flatMap((task, at) => [emergencies[at], due[at], task]);
  return new Set([...new Set(inOrder.filter((task) => task !== undefined))].slice(0, most));
}

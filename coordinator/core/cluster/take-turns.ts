// Limits the costly work of an activation. Planning one change reads all servers and slots, and a thousand volumes can need one at once, so
// they take turns. Between its turns, the last result of a task is only shown: every change is decided from the newest reports.
import { isSameJson } from '../../../shared/lib/same-json.ts';

/** A turn takes some 20 ms at the design size. Most clusters have fewer tasks, so none of them ever waits. */
export const turnsPerActivation = 10;

export interface Task {
  readonly key: string;
  /** JSON values, such as what operators have requested. A change of them makes the task due. */
  readonly inputs: readonly unknown[];
  /** Only for emergencies. Those with a lower number come first. */
  readonly emergencyRank?: number | undefined;
}

interface Turn<Result> extends Pick<Task, 'inputs'> {
  readonly result: Result;
  /** When it is due again, in ms since 1970; null if it only waits for its next turn. */
  readonly dueAt: number | null;
}

/** The last turn of each task by its key, oldest first. */
export type LastTurns<Result> = ReadonlyMap<string, Turn<Result>>;

export interface Turns<Result> {
  /** Whether the task is worked on in this activation. */
  has(task: Task): boolean;
  /**
   * Whether the task may start a plan. If an earlier one was skipped, its obstacle may have ended too. Then all tasks up to this one become
   * due, and so get their turns in order.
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
  const isDue = ({ key, inputs }: Task): boolean => {
    const last = turns.get(key);
    return last === undefined || now >= (last.dueAt ?? Infinity) || !isSameJson(last.inputs, inputs);
  };
  const due = new Set(tasks.filter(isDue));
  const chosen = choose(tasks, [...due], turns, most);
  return {
    has: (task) => chosen.has(task),
    claimStart(task) {
      const skipped = tasks.slice(0, tasks.indexOf(task)).filter((each) => !chosen.has(each));
      if (due.has(task)) return !skipped.some((each) => due.has(each));
      if (skipped.length === 0) return true;
      for (const each of [...skipped, task]) due.add(each);
      return false;
    },
    finish(task, result, dueAt) {
      due.delete(task);
      turns.delete(task.key);
      turns.set(task.key, { inputs: task.inputs, result, dueAt });
    },
    end() {
      for (const { key } of due) {
        const last = turns.get(key);
        if (last !== undefined) turns.set(key, { ...last, dueAt: 0 });
      }
      return { turns, wakeAt: due.size > 0 ? now : null };
    },
  };
}

/** Takes from three queues alternately, so that none starves another: emergencies, due tasks, and those that have waited the longest. */
function choose(
  tasks: readonly Task[],
  due: readonly Task[],
  turns: LastTurns<unknown>,
  most: number,
): ReadonlySet<Task> {
  const places = new Map(turns.keys().map((key, at) => [key, at]));
  const oldest = tasks.toSorted((a, b) => (places.get(a.key) ?? -1) - (places.get(b.key) ?? -1));
  const emergencies = oldest
    .filter(({ emergencyRank }) => emergencyRank !== undefined)
    .sort((a, b) => (a.emergencyRank ?? 0) - (b.emergencyRank ?? 0));
  const inOrder = oldest.slice(0, most).flatMap((task, at) => [emergencies[at], due[at], task]);
  return new Set([...new Set(inOrder.filter((task) => task !== undefined))].slice(0, most));
}

// One run of a program on a simulated machine. All its effects on the world are actions, and it may be killed right before or right after
// each of them. A dead process does nothing more, and its pending calls never return. A machine's clock may be wrong and may jump; timers
// are not affected, as in the kernel.
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Time } from './scheduler.ts';

export interface Machine {
  readonly name: string;
  /** Error of its clock in ms. */
  offsetMs: number;
}

/** Clocks are off by at most half of the longest jump, so a jump can go from one extreme to the other. */
export const mostOffMs = 30_000;

/** Thrown in a killed process by calls that cannot wait forever. */
export class Killed extends Error {}

/** Kills the process at the `left`-th action whose name contains `word`. */
export type KillPoint = { left: number; when: 'before' | 'after'; word?: string };

export interface SimulatedProcess {
  readonly name: string;
  readonly clock: Clock;
  isAlive(): boolean;
  /** Kills it at once. `onEnd` handlers run, but no code of the program. */
  kill(why: string): void;
  onEnd(handler: () => void): void;
  /** Kills it at the `left`-th action from now; null cancels that. */
  killAt(point: KillPoint | null): void;
  /** Pauses it for `forMs`, as SIGSTOP or a swapping machine does; incoming events wait. */
  freeze(forMs: number): void;
  isFrozen(): boolean;
  /** Time during which it was not frozen, since an arbitrary moment. */
  awakeMs(): number;
  /** Delivers an external event, such as a message or a timer. Ignored if the process is dead, delayed if it is frozen. */
  deliver(work: () => void): void;
  /** Performs an action that takes no time. Throws Killed if the process is dead or dies at this action. */
  deed<T>(what: string, act: () => T): T;
  /**
   * Performs an action that takes time. Without a name it only reads, and the process is not killed at it. Never resolves once the process
   * is dead.
   */
  slowDeed<T>(what: string, act: () => Promise<T> | T, delayMs?: number): Promise<T>;
}

export interface ProcessEdges {
  time: Time;
  machine: Machine;
  /** Called with the reason when it is killed. */
  onKilled: (why: string) => void;
  /** Called with an uncaught error of the program. */
  onCrash: (error: unknown) => void;
}

export function createProcess(name: string, edges: ProcessEdges): SimulatedProcess {
  const { time, machine } = edges;
  let isAlive = true;
  let frozenUntil = 0;
  /** Length of all freezes, including what is left of the current one. */
  let frozenMs = 0;
  let killPoint: KillPoint | null = null;
  const endings: (() => void)[] = [];
  const never = new Promise<never>(() => {});

  function kill(why: string): void {
    if (!isAlive) return;
    isAlive = false;
    edges.onKilled(why);
    for (const end of endings) end();
  }

  function frozenForMs(): number {
    return Math.max(0, frozenUntil - time.now());
  }

  function deliver(work: () => void): void {
    if (!isAlive) return;
    const waitMs = frozenForMs();
    if (waitMs > 0) {
      time.after(waitMs, () => deliver(work));
      return;
    }
    try {
      work();
    } catch (error) {
      if (isAlive) edges.onCrash(error);
    }
  }

  /** Returns whether it dies at this action, and if so before or after it. */
  function nextKill(what: string): KillPoint['when'] | null {
    if (killPoint === null || what === '' || !what.includes(killPoint.word ?? '')) return null;
    killPoint.left -= 1;
    if (killPoint.left > 0) return null;
    const { when } = killPoint;
    killPoint = null;
    return when;
  }

  const clock: Clock = {
    now: () => time.now() + machine.offsetMs,
    elapsed: time.now,
    after(delayMs, callback) {
      if (!isAlive) return { cancel: () => {} };
      let isOn = true;
      const cancel = time.after(delayMs, () => {
        // A frozen process may still cancel a timer that became due during the freeze.
        deliver(() => {
          if (isOn) callback();
        });
      });
      return {
        cancel() {
          isOn = false;
          cancel();
        },
      };
    },
  };

  return {
    name,
    clock,
    isAlive: () => isAlive,
    kill,
    onEnd: (handler) => void endings.push(handler),
    killAt(point) {
      killPoint = point;
    },
    freeze(forMs) {
      frozenMs += forMs - frozenForMs();
      frozenUntil = time.now() + forMs;
    },
    isFrozen: () => frozenForMs() > 0,
    awakeMs: () => time.now() - frozenMs + frozenForMs(),
    deliver,
    deed(what, act) {
      if (!isAlive) throw new Killed(name);
      const when = nextKill(what);
      if (when === 'before') {
        kill(`before ${what}`);
        throw new Killed(name);
      }
      const result = act();
      if (when === 'after') {
        kill(`after ${what}`);
        throw new Killed(name);
      }
      return result;
    },
    slowDeed<T>(what: string, act: () => Promise<T> | T, delayMs = 0): Promise<T> {
      if (!isAlive) return never;
      const when = nextKill(what);
      if (when === 'before') {
        kill(`before ${what}`);
        return never;
      }
      return new Promise<T>((resolve, reject) => {
        const pass = (work: () => void) => {
          if (when === 'after') kill(`after ${what}`);
          deliver(work);
        };
        const begin = () => {
          if (!isAlive) return;
          let answer: Promise<T> | T;
          try {
            answer = act();
          } catch (error) {
            pass(() => reject(error));
            return;
          }
          if (answer instanceof Promise) {
            answer.then(
              (value) => pass(() => resolve(value)),
              (error) => pass(() => reject(error)),
            );
          } else pass(() => resolve(answer));
        };
        if (delayMs > 0) time.after(delayMs, () => deliver(begin));
        else begin();
      });
    },
  };
}

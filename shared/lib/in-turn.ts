// Runs tasks one at a time, in the order of their arrival.

/** Runs `work` after all earlier tasks have ended. Its failure concerns only its own caller. */
export type InTurn = <T>(work: () => T | Promise<T>) => Promise<T>;

export function createInTurn(): InTurn {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const turn = last.then(() => work());
    last = turn.catch(() => {});
    return turn;
  };
}

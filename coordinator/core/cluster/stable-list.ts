// Lets `memoize` recognize a list that each activation builds again from the same parts of the reports. Without it, an idle
// activation takes 20 ms longer at the design size, and three times as long with 1,000 storage servers.
import { memoize } from '../../../shared/lib/memoize.ts';

/** A list of `items`: the same object as at the last call that began with the same item, if the others are the same too. */
export function stableList<T extends object>([first, ...others]: readonly T[]): T[] {
  return first === undefined ? none : (listOf(first, ...others) as T[]);
}

const none: never[] = [];

const listOf = memoize((first: object, ...others: readonly object[]) => [first, ...others]);

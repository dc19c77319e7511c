// The contract of a disk provider. Only `list` shows what exists: the answers of the other calls are not used, so a lost answer, a repeated
// call and a provider that works in the background need no special handling.
import type { Static, TSchema } from 'typebox';
import { MortarError } from '../../shared/lib/errors.ts';
import { invalidPlaces } from '../../shared/lib/invalid-places.ts';
import { Compile } from '../../shared/model/compile.ts';
import type { Listing } from '../core/cluster/disks/disk-supply.ts';

export interface WantedDisk {
  /** Chosen by Mortar. A second call with the same name must not create a second disk. */
  readonly name: string;
  readonly server: string;
  readonly sizeBytes: number;
}

/** Every call throws a MortarError if it fails: `command-timed-out` if it may succeed later, else `command-failed` or `bad-output`. */
export interface DiskProvider {
  /** Returns at least all disks that Mortar has created. */
  list(): Promise<Listing>;
  /** Creates the disk unless it exists, and attaches it to its server. Both may continue after the call. */
  create(disk: WantedDisk): Promise<void>;
  /** Enlarges the disk while it is in use. */
  enlarge(disk: WantedDisk): Promise<void>;
  /** Detaches and deletes the disk. */
  remove(disk: WantedDisk): Promise<void>;
  /** Ends all calls in progress. */
  stop(): void;
}

/**
 * Returns `answer` if it fits `schema`. Throws MortarError('bad-output') with its `source` and the first mismatch. Each schema object is
 * compiled once, so pass a constant.
 */
export function checkAnswer<T extends TSchema>(schema: T, answer: unknown, source: string): Static<T> {
  const valid = Compile(schema);
  if (valid.Check(answer)) return answer as Static<T>;
  const [first] = invalidPlaces(schema, valid.Errors(answer), answer);
  const problem = `${first?.pointer || '/'} ${first?.detail ?? 'is invalid'}`;
  throw new MortarError('bad-output', `the answer of ${source} is invalid: ${problem}`);
}

// The notification targets that were added through the API. They are stored as one value beside the keys, because they contain secrets.

import { Type } from 'typebox';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import { Compile } from '../../shared/model/compile.ts';
import { keepFitting } from '../../shared/model/keep-fitting.ts';
import { parseIfValid } from '../../shared/protocol/valid-json.ts';
import type { LeftOut } from '../core/cluster/own-condition.ts';
import type { Store } from '../store/open-store.ts';
import { TargetSettings } from './target-settings.ts';

const key = 'notification-targets';
const mostTargets = 50;
const validTargets = Compile(Type.Record(Type.String(), Type.Unknown()));

export function createStoredTargets(store: Pick<Store, 'knownSecret' | 'keepSecret'>) {
  /** Includes what only another version can read. It is kept for that. */
  let stored = parseIfValid(validTargets, store.knownSecret(key) ?? '') ?? {};
  const readAll = () => Object.entries(stored).map(([name, settings]) => ({ name, ...readTarget(settings) }));
  return {
    /** By name, with the settings that this version knows. */
    all: (): ReadonlyMap<string, TargetSettings> =>
      new Map(readAll().flatMap(({ name, known }) => (known === null ? [] : [[name, known] as const]))),
    /** The targets of which this version cannot read everything. */
    unread: (): LeftOut[] =>
      readAll().flatMap(({ name, known, problem }) =>
        problem === null ? [] : [{ kind: 'notification-target', name, problem, instead: known }],
      ),
    /** Adds, replaces or removes (null) a target. Throws MortarError('conflict') if there are too many. */
    set(name: string, settings: TargetSettings | null): void {
      const { [name]: _, ...others } = stored;
      if (settings !== null && Object.keys(others).length >= mostTargets)
        throw new MortarError(
          'conflict',
          `there are ${mostTargets} notification targets already: remove one`,
        );
      const next = settings === null ? others : { ...others, [name]: settings };
      store.keepSecret(key, JSON.stringify(next));
      stored = next;
    },
  };
}

/**
 * What this version knows of the stored `settings`, and the first part that it does not know. Null if nothing could be sent, or if the list of
 * the only findings to send is lost: the target would get all others.
 */
function readTarget(settings: unknown): { known: TargetSettings | null; problem: string | null } {
  try {
    const { value, lost } = keepFitting(TargetSettings, settings);
    const known = value as TargetSettings;
    const hasCodes = (target: TargetSettings) => (target.webhook ?? target.email)?.codes !== undefined;
    const isUsable =
      (known.webhook ?? known.email) !== undefined &&
      hasCodes(known) === hasCodes(settings as TargetSettings);
    return { known: isUsable ? known : null, problem: lost[0] ?? null };
  } catch (error) {
    return { known: null, problem: describeError(error) };
  }
}

// Saved copies, and the requests that restore and delete them. PURE.
import { type Static, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { pathBytes, pathText } from '../../../shared/lib/path-text.ts';
import { ServerName } from '../../../shared/model/names.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import { mostCopiesToDelete } from '../../../shared/model/plan/saved-names.ts';
import { SavedCopyId } from '../../../shared/model/plan/saved-steps.ts';
import { savedTypes } from '../../../shared/model/report/saved-part.ts';
import { Nullable, OneOf, Strict } from '../../../shared/model/schema.ts';
import { type JoinedCopy, whyIncomplete, whyNotRestorable } from '../../core/cluster/saved-copies.ts';
import { Count, Page } from './page.ts';

export const SavedCopyView = Type.Object({
  id: SavedCopyId,
  volume: Type.String({ description: 'The name of a volume, or `glusterd`' }),
  /** Below the root of the volume. Null if it had no name there, or its brick has left the volume. */
  path: Nullable(Type.String()),
  type: Nullable(OneOf([...savedTypes, 'attributes'] as const)),
  sizeBytes: Count,
  /** The space that all its parts take. */
  storedBytes: Count,
  savedAt: Count,
  /** `name` is that of the files in the folder of the volume, and `source` the former place on the server. */
  parts: Type.Array(
    Type.Object({ server: ServerName, name: Type.String(), source: Nullable(Type.String()) }),
  ),
  /** Why it cannot be restored, or only in part. */
  problem: Nullable(Type.String()),
});
export type SavedCopyView = Static<typeof SavedCopyView>;

export const SavedCopiesView = Type.Object({
  ...Page(SavedCopyView).properties,
  /** Servers that are offline or do not report all their saved copies. */
  unknownOn: Type.Array(ServerName),
});
export type SavedCopiesView = Static<typeof SavedCopiesView>;

export function viewSavedCopy(copy: JoinedCopy): SavedCopyView {
  const { id, folder, main, sizeBytes, storedBytes, savedAt } = copy;
  return {
    id,
    volume: folder,
    path: main.volumePath,
    type: main.holds === 'attributes' ? 'attributes' : main.type,
    sizeBytes,
    storedBytes,
    savedAt,
    parts: copy.parts.map(({ server, name, source }) => ({ server, name, source })),
    problem: whyNotRestorable(copy) ?? whyIncomplete(copy),
  };
}

const flag = (description: string) => Type.Optional(Type.Boolean({ description }));
const propose = flag('Create the plan, pending approval');

export const RestoreBody = Strict({
  beside: flag('Restore it as PATH.restored-ID'),
  to: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 16_384,
      description: 'Restore it at this path below the root of the volume',
    }),
  ),
  replace: flag('Rename an entry that is in its place to PATH.replaced-ID'),
  partial: flag('Restore it although parts are missing'),
  propose,
});

export const DeletionBody = Strict({
  ids: Type.Array(SavedCopyId, { minItems: 1, maxItems: mostCopiesToDelete }),
  propose,
});

/** Throws MortarError('bad-input') for an invalid place. */
export function restoreRequestIn(
  copy: string,
  { beside = false, to, replace = false, partial = false }: Static<typeof RestoreBody>,
): PlanRequest {
  if (beside && to !== undefined) throw new MortarError('bad-input', 'beside cannot be used with to');
  const place = to === undefined ? null : pathIn(to);
  return {
    kind: 'restore-saved',
    copy,
    to: place,
    isBeside: beside,
    isReplacing: replace,
    isPartial: partial,
  };
}

function pathIn(typed: string): string {
  const bytes = pathBytes(typed);
  const path = pathText(bytes).replace(/^\//, '');
  const isValid = (name: string): boolean => !/^\.{0,2}$/.test(name) && pathBytes(name).length <= 255;
  if (!bytes.includes(0) && bytes.length < 4_096 && path.split('/').every(isValid)) return path;
  throw new MortarError(
    'bad-input',
    `invalid path "${path}": expected the new name with its directories below the root of the volume, such as reports/old.txt`,
  );
}

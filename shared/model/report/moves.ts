// What an agent reports about the files that it moves off one of its bricks.
import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeId, VolumeName } from '../names.ts';
import { OneOf } from '../schema.ts';

/** Names one step of one plan. */
export const MoveId = Type.String({ minLength: 1, maxLength: 160 });

export const mostMoveMessageChars = 4_000;
export const mostShownPathChars = 300;
export const mostDoubtfulFiles = 20;

/** The newest rebalance of a brick. */
export const BrickMove = Type.Object({
  id: MoveId,
  volume: VolumeName,
  volumeId: VolumeId,
  path: AbsolutePath,
  /** Another order continues one that is `stopped`. */
  status: OneOf(['running', 'stopped', 'done', 'failed']),
  files: Type.Integer({ minimum: 0 }),
  bytes: Type.Integer({ minimum: 0 }),
  /** Its attempts in a row that have ended with an error. */
  failures: Type.Integer({ minimum: 0 }),
  /** Why it has stopped or failed, or which files stay. */
  message: Type.String({ maxLength: mostMoveMessageChars }),
});
export type BrickMove = Static<typeof BrickMove>;

/** A file that its move may have damaged. */
export const DoubtfulFile = Type.Object({
  volumeId: VolumeId,
  move: MoveId,
  path: Type.String({ maxLength: mostShownPathChars }),
  doubt: OneOf(['touched', 'differs', 'doubled', 'restored', 'unhealed']),
  /** ms since 1970. */
  at: Type.Integer({ minimum: 0 }),
});
export type DoubtfulFile = Static<typeof DoubtfulFile>;

/** An interrupted move to a brick of this server that cannot be finished or undone yet. */
export const UnsettledMove = Type.Object({
  volumeId: VolumeId,
  /** The file, if it is known, and the last error. */
  message: Type.String({ maxLength: mostMoveMessageChars }),
});
export type UnsettledMove = Static<typeof UnsettledMove>;

/** The second copy of a `doubled` file has its name with this ending, and the start of its gfid. */
export const keptSuffix = '.mortar-kept-';

const doubts: { readonly [D in DoubtfulFile['doubt']]: string } = {
  touched: 'a client changed it in the last moment of its move',
  differs: 'it differs after its move',
  doubled: `its copies differed after its move was interrupted, so the other one is beside it, with "${keptSuffix}" in its name`,
  unhealed: 'it still needed a heal after its move, which can drop its capability (see getcap)',
  restored:
    'it was missing after its move was interrupted and is intact again, even if a client had deleted it',
};

export function describeDoubt({ path, doubt }: Pick<DoubtfulFile, 'path' | 'doubt'>): string {
  return `/${path}: ${doubts[doubt]}`;
}

// The work of a server that keeps the directories and open files of a volume through a change of its bricks. It can take hours, so it is
// reported.
import { type Static, Type } from 'typebox';
import { VolumeId } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';

export const DirectoryJob = Type.Object({
  volumeId: VolumeId,
  status: OneOf(['running', 'done', 'failed']),
  /** Set after it has fixed the layout: the number of bricks that the layout is for. */
  layoutBricks: Type.Optional(Type.Integer({ minimum: 2 })),
  /** unheld: the lock that holds clients does not work on this server. loss: the bricks have changed, and not everything was kept. */
  fault: Type.Optional(OneOf(['unheld', 'loss'])),
  /** What it is doing, what it has done, or why it has failed. */
  message: Nullable(Type.String({ maxLength: 1024 })),
});
export type DirectoryJob = Static<typeof DirectoryJob>;

// The step that creates the directory of a new brick.
import { Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';

export const MakeBrickDirectory = Type.Object({
  kind: Type.Literal('make-brick-directory'),
  /** The server of the new brick, on which the step runs. */
  server: ServerName,
  /** The required mount point. It prevents a directory from being created below an unmounted disk. */
  mountPoint: AbsolutePath,
  path: AbsolutePath,
});

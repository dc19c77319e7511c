// The option by which Mortar marks the subvolume that it empties. Host names may have any case in it.
import { leavingOption, subvolumeSize, type Volume } from './volume.ts';

type Options = Pick<Volume, 'options'>;
type Brick = { readonly host: string; readonly path: string };

/** GlusterFS cannot reset the options of users. */
export const noMark = 'none';
/** glusterd writes the volfiles before it stores an option, so a stop sets this value first. */
export const endingMark = 'ending';

/** Whether some volfile may have or need the mark. */
export function hasAnyMark({ options }: Options): boolean {
  return (options[leavingOption] ?? noMark) !== noMark;
}

/** Whether the mark names one of `bricks`, which may have left the volume. */
export function marksOneOf({ options }: Options, bricks: readonly Brick[]): boolean {
  const mark = options[leavingOption] ?? noMark;
  const pathAt = mark.indexOf(':/');
  return bricks.some(
    ({ host, path }) =>
      path === mark.slice(pathAt + 1) && host.toLowerCase() === mark.slice(0, pathAt).toLowerCase(),
  );
}

/** Whether the option must be changed to end the removal of `bricks`. */
export function hasMarkLeft(volume: Options, bricks: readonly Brick[]): boolean {
  return volume.options[leavingOption] === endingMark || marksOneOf(volume, bricks);
}

/** The bricks of the subvolume whose first brick the mark names; empty if there is none. */
export function markedBricks<B extends Brick>(
  volume: Options & Pick<Volume, 'disperseCount' | 'replicaCount'> & { readonly bricks: readonly B[] },
): B[] {
  const size = subvolumeSize(volume);
  const first = volume.bricks.findIndex((brick, at) => at % size === 0 && marksOneOf(volume, [brick]));
  return first < 0 ? [] : volume.bricks.slice(first, first + size);
}

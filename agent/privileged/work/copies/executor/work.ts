// What a step that changes copies works with.
import type { Clock } from '../../../../../shared/runtime/clock.ts';
import type { SaveEdges } from '../../../brick/entries/save-copy.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import type { MountWork } from '../../../mount/fresh-mounts.ts';
import type { Applied } from '../../verb.ts';

/** What the repairs need to know of the settings of a volume. */
export interface VolumeFacts {
  readonly volume: string;
  readonly isDispersed: boolean;
  /** How many bricks it takes to read a file. */
  readonly needed: number;
  /** Whether it stores file times (features.ctime). */
  readonly hasTimes: boolean;
  readonly reserve: string | undefined;
}

/** Its mounts last for the whole step. */
export interface VolumeWork extends VolumeFacts, Pick<SaveEdges, 'savedRoot'>, MountWork {
  readonly clock: Clock;
  /** Calls `use` with mounts that have seen nothing yet, and have these `options` of glusterfs. */
  withNewMounts<T>(use: (mounts: MountWork) => Promise<T>, options?: readonly string[]): Promise<T>;
  /** Starts an index heal. Returns the problem if GlusterFS has not accepted that. */
  requestHeal(): Promise<Applied | null>;
}

/** For a step on one brick of this server. */
export interface Work extends VolumeWork {
  readonly server: string;
  /** Its path. */
  readonly brick: string;
  readonly own: GraphBrick;
}

/** The bricks of the subvolume of the step. */
export function setOf({ graph, own }: Work): GraphBrick[] {
  return graph.bricks.filter(({ subvolume }) => subvolume === own.subvolume);
}

/** New mounts in which the dispersed set of the step reads only the fragments of `bricks`. */
export function withFragments<T>(
  bricks: readonly GraphBrick[],
  work: Work,
  use: (mounts: MountWork) => Promise<T>,
): Promise<T> {
  const indexes = bricks.map((brick) => setOf(work).indexOf(brick));
  // Each read would start a heal of the other fragments.
  const options = [`ec-read-mask=${indexes.join(':')}`, 'background-heals=0'];
  return work.withNewMounts(
    use,
    options.map((option) => `--xlator-option=${work.own.subvolume}.${option}`),
  );
}

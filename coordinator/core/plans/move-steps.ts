// The steps that move files between the subvolumes of a volume, or off a subvolume that leaves, with the settings that Gluster needs before.
// Without a throttle, the speed stays as it is.
import type { ServerName } from '../../../shared/model/names.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { Throttle } from '../../../shared/model/volume/throttles.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { areFilesHidden, lookupOption } from '../gates/rebalance-gates.ts';
import { type Room, spreadOver } from '../gates/shrink-gates.ts';
import { isLimitInTheWay, withLowerLimit } from './free-disk-limit.ts';
import type { VolumeInCluster } from './policy-of.ts';

/** The plan's note about the option that is turned off before files of `volume` move. */
export function optionNote(volume: Volume): string[] {
  const note =
    'cluster.lookup-optimize is turned off first and stays off: while it is on, clients do not find some of the files that have moved';
  return areFilesHidden(volume) ? [note] : [];
}

/** The step that turns off cluster.lookup-optimize of `volume`; empty if it is off. */
export function stepsToFindFiles(volume: Volume, server: ServerName): Step[] {
  const of = { server, volume: volume.name, volumeId: volume.id };
  return areFilesHidden(volume) ? [{ kind: 'set-option', ...of, option: lookupOption, value: 'off' }] : [];
}

/** The steps before any move of files of `volume`: clients must find the moved files. */
function stepsBeforeMove(volume: Volume, throttle: Throttle | null, server: ServerName): Step[] {
  const of = { server, volume: volume.name, volumeId: volume.id };
  const steps = stepsToFindFiles(volume, server);
  if (throttle !== null) steps.push({ kind: 'set-throttle', ...of, throttle });
  return steps;
}

/** A full rebalance of `volume`. */
export function moveSteps(volume: Volume, throttle: Throttle | null, server: ServerName): Step[] {
  const of = { server, volume: volume.name, volumeId: volume.id };
  return [...stepsBeforeMove(volume, throttle, server), { kind: 'rebalance', ...of, taskIdBefore: null }];
}

/**
 * Removes `leaving` from `volume`, which then has `brickCountBefore` bricks; its files move to `rest`. Each brick is checked for remaining
 * files on its own server before the commit, and again afterwards: until then, a client that has missed the removal can create files on
 * it. Returns null if the server of a brick is unknown.
 */
export function removalSteps(
  leaving: Subvolume,
  rest: readonly Room[],
  { volume: { volume }, policy }: VolumeInCluster,
  brickCountBefore: number,
  server: ServerName,
): Step[] | null {
  const of = { server, volume: volume.name, volumeId: volume.id };
  const looks = leaving.bricks.flatMap((member): StepOf<'check-emptied'>[] =>
    member.server === null
      ? []
      : [{ kind: 'check-emptied', ...of, server: member.server.name, path: member.brick.path }],
  );
  if (looks.length < leaving.bricks.length) return null;
  const bricks = leaving.bricks.map(({ brick: { host, path } }) => ({ host, path }));
  const removal = { brickCountBefore, bricks };
  const steps: Step[] = [
    ...stepsBeforeMove(volume, policy.longWork.throttle, server),
    { kind: 'remove-brick-start', ...of, ...removal, taskIdBefore: null },
    ...looks,
    { kind: 'remove-brick-commit', ...of, ...removal },
    ...looks.map((look): Step => ({ ...look, isRemoved: true })),
  ];
  const after = spreadOver([leaving], rest);
  return after !== null && isLimitInTheWay(volume, after) ? withLowerLimit(steps, volume, server) : steps;
}

// The steps that move files between the subvolumes of a volume, or off a subvolume that leaves, with the settings that Gluster needs before.
// Without a throttle, the speed stays as it is.

import type { ServerName } from '../../../shared/model/names.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { Throttle } from '../../../shared/model/volume/throttles.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import type { Situation } from '../hazards/hazard.ts';
import type { VolumeContext } from './policy-of.ts';
import { withSettings } from './risks/step-hazards.ts';

/** Moves files off `sources` in their order. Unless the volume `hasLayout` for all its subvolumes, that is fixed first. */
export function moveSteps(
  situation: Situation,
  sources: readonly Subvolume[],
  throttle: Throttle | null,
  server: ServerName,
  hasLayout = false,
): Step[] {
  const { volume } = situation.volume;
  const of = { volume: volume.name, volumeId: volume.id };
  const moves = sources.flatMap((source) => moveOff(source, volume));
  const layout: Step = { kind: 'fix-layout', server, ...of, taskIdBefore: null };
  const steps = [...(hasLayout ? [] : [layout]), ...throttleSteps(volume, throttle, server), ...moves];
  // All of them need the same options.
  const end = steps.findIndex(({ kind }) => kind !== 'set-throttle') + 1;
  return [...withSettings(steps.slice(0, end), situation, server), ...steps.slice(end)];
}

/** Empty if no server of `source` is known. */
function moveOff({ bricks }: Subvolume, { name, id }: Volume): StepOf<'rebalance'>[] {
  // The agent watches each file on its own brick, where an arbiter sees no writes.
  const able = bricks.filter((each) => !each.brick.isArbiter && each.server !== null);
  const { server, brick } = able.find((each) => each.server?.isFresh) ?? able[0] ?? {};
  return server && brick
    ? [{ kind: 'rebalance', volume: name, volumeId: id, server: server.name, path: brick.path }]
    : [];
}

export function fullestFirst(subvolumes: readonly Subvolume[]): Subvolume[] {
  return subvolumes.toSorted((a, b) => (a.freePercent ?? 0) - (b.freePercent ?? 0));
}

function throttleSteps({ name, id }: Volume, throttle: Throttle | null, server: ServerName): Step[] {
  return throttle === null ? [] : [{ kind: 'set-throttle', server, volume: name, volumeId: id, throttle }];
}

/**
 * Removes `leaving` from `volume`, which then has `brickCountBefore` bricks. Each brick is checked for remaining
 * files on its own server before the commit, and again afterwards: until then, a client that has missed the removal can create files on
 * it. Returns null if the server of a brick is unknown.
 */
export function removalSteps(
  leaving: Subvolume,
  { state, cluster, volume: whole, policy }: VolumeContext,
  brickCountBefore: number,
  server: ServerName,
  { takesBusy }: Pick<StepOf<'rebalance'>, 'takesBusy'> = {},
): Step[] | null {
  const { volume } = whole;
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
    ...throttleSteps(volume, policy.longWork.throttle, server),
    { kind: 'remove-brick-start', ...of, ...removal },
    ...moveOff(leaving, volume).map(
      (move): Step => ({ ...move, isEmptying: true, ...(takesBusy && { takesBusy }) }),
    ),
    ...looks,
    { kind: 'remove-brick-commit', ...of, ...removal },
    ...looks.map((look): Step => ({ ...look, isRemoved: true })),
  ];
  return withSettings(steps, { state, cluster, volume: whole }, server);
}

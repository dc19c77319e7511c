// The steps that move files between the subvolumes of a volume, or off a subvolume that leaves, with the settings that Gluster needs before.
// Without a throttle, the speed stays as it is.

import type { ServerName } from '../../../shared/model/names.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { Throttle } from '../../../shared/model/volume/throttles.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { type Room, spreadOver } from '../gates/shrink-gates.ts';
import type { Situation } from '../hazards/hazard.ts';
import type { VolumeContext } from './policy-of.ts';
import { withSettings } from './risks/step-hazards.ts';
import { censusSteps } from './verified-moves.ts';

/** A full rebalance of the volume. */
export function moveSteps(situation: Situation, throttle: Throttle | null, server: ServerName): Step[] {
  const { volume } = situation.volume;
  const move: Step = {
    kind: 'rebalance',
    server,
    volume: volume.name,
    volumeId: volume.id,
    taskIdBefore: null,
  };
  const { record, verify } = censusSteps(situation.volume, server);
  return [
    ...record,
    ...withSettings([...throttleSteps(volume, throttle, server), move], situation, server),
    ...verify,
  ];
}

function throttleSteps({ name, id }: Volume, throttle: Throttle | null, server: ServerName): Step[] {
  return throttle === null ? [] : [{ kind: 'set-throttle', server, volume: name, volumeId: id, throttle }];
}

/**
 * Removes `leaving` from `volume`, which then has `brickCountBefore` bricks; its files move to `rest`. Each brick is checked for remaining
 * files on its own server before the commit, and again afterwards: until then, a client that has missed the removal can create files on
 * it. Returns null if the server of a brick is unknown.
 */
export function removalSteps(
  leaving: Subvolume,
  rest: readonly Room[],
  { state, cluster, volume: whole, policy }: VolumeContext,
  brickCountBefore: number,
  server: ServerName,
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
  const { record, verify } = censusSteps(whole, server);
  const steps: Step[] = [
    ...throttleSteps(volume, policy.longWork.throttle, server),
    { kind: 'remove-brick-start', ...of, ...removal, taskIdBefore: null },
    ...verify,
    ...looks,
    { kind: 'remove-brick-commit', ...of, ...removal },
    ...looks.map((look): Step => ({ ...look, isRemoved: true })),
  ];
  const situation = { state, cluster, volume: whole, spread: spreadOver([leaving], rest) };
  return [...record, ...withSettings(steps, situation, server)];
}

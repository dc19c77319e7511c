// The rules of the steps that create a volume, add bricks to it or replace one of them. They are done when every server that must show the
// change shows it, with one configuration. If the volume has other bricks than the plan expects, the plan fails.
import { type BrickName, includesBrick, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { brickSpec, type Cluster, serverNamed, volumeById } from '../../cluster/cluster.ts';
import { whyBrickOutdated } from '../../gates/outdated-brick.ts';
import { closedCreationGates } from '../../gates/pool-gates.ts';
import { closedReplacementGates } from '../../gates/replacement-gates.ts';
import { closedGrowthGates } from '../../gates/volume-gates.ts';
import { livingMembers, offlineMembers, type PoolMember, poolOf, poolWith } from '../../pool/pool.ts';
import { findBrick } from '../../redundancy/brick-in-set.ts';
import { byOthers, observeChange } from '../observe-change.ts';
import { observeBeforeAdding } from '../observe-new-bricks.ts';
import { whyConsentAwaited, withDirectoryJob } from '../protect-clients.ts';
import { changeByCommand, failed, poolServers, type StepRule, unknown } from '../step-rule.ts';
import { whySessionRuns } from './session-rules.ts';

/** The new bricks must be at the end of the volume. */
export const addBrickRule: StepRule<'add-brick'> = {
  ...changeByCommand,

  observe(step, cluster, progress) {
    const observed = observeChange(step, cluster, {
      what: 'the new bricks',
      isIn: ({ bricks }) => {
        const { brickCountBefore: first, bricks: added } = step;
        return areBricks(bricks.slice(first, first + added.length), added);
      },
      lookBefore: (volume) => observeBeforeAdding(step, volume, cluster),
    });
    return withDirectoryJob(observed, step, cluster, progress);
  },

  witnesses: poolServers,
  whyNotYet({ server, volume: name, volumeId, bricks }, cluster) {
    const volume = volumeById(cluster, volumeId);
    if (volume === undefined) return `no server knows ${name}`;
    return closedGrowthGates({ cluster, volume, adding: bricks })[0] ?? whyBrickOutdated(volume, server);
  },
  awaitsOperator: whyConsentAwaited,
};

/** Dead servers are not waited for: when one comes back, its glusterd takes over the newer configuration of the others. */
export const replaceBrickRule: StepRule<'replace-brick'> = {
  ...changeByCommand,

  observe: (step, cluster) =>
    observeChange(step, cluster, {
      what: 'the new brick',
      isIn: (volume) => includesBrick(volume.bricks, step.new),
      lookBefore(volume, reports) {
        if (reports.every((report) => includesBrick(report.volume.bricks, step.old)))
          return observeBeforeAdding(step, volume, cluster);
        return failed(
          `${step.volume} has neither ${brickSpec(step.old)} nor ${brickSpec(step.new)}: ${byOthers}`,
        );
      },
      awaited: (volume) => livingMembers(poolOf(cluster, volume)),
    }),

  witnesses(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    if (volume === undefined) return [];
    return livingMembers(poolOf(cluster, volume)).flatMap(({ server }) => server ?? []);
  },

  whyNotYet(step, cluster) {
    const volume = volumeById(cluster, step.volumeId);
    const found = volume && findBrick(volume, step.old);
    if (volume === undefined || found === undefined) return `no server knows ${brickSpec(step.old)}`;
    return closedReplacementGates({ cluster, volume, adding: [step.new] }, found)[0] ?? null;
  },

  awaitsOperator: (step, cluster) => whySessionRuns(step, cluster, false),
};

export const createVolumeRule: StepRule<'create-volume'> = {
  ...changeByCommand,

  observe(step, cluster) {
    const members = membersBeside(step, cluster);
    const silent = offlineMembers(members);
    if (members.length === 0 || silent.length > 0) {
      return unknown(`no recent data from ${silent[0]?.name ?? step.server}`);
    }
    const [found] = members.flatMap(
      ({ server }) => server?.gluster?.volumes.find(({ name }) => name === step.volume) ?? [],
    );
    if (found === undefined) return { kind: 'absent' };
    return observeChange({ volume: step.volume, volumeId: found.id }, cluster, {
      what: 'the new volume',
      isIn: (volume) => isAsWanted(volume, step),
      lookBefore: () =>
        failed(
          `there is a volume ${step.volume} already, of other bricks or of another type: it was created by another operator or program`,
        ),
    });
  },

  witnesses: (step, cluster) => membersBeside(step, cluster).flatMap(({ server }) => server ?? []),

  whyNotYet(step, cluster) {
    const members = membersBeside(step, cluster);
    const names = members.map(({ name }) => name);
    const stranger = step.bricks.map(placeOf).find(({ host }) => !names.includes(host));
    if (stranger !== undefined) return `${stranger.host} is not in the pool of ${step.server}`;
    return closedCreationGates({ cluster, members, names, adding: step.bricks })[0] ?? null;
  },
};

function membersBeside({ server }: StepOf<'create-volume'>, cluster: Cluster): readonly PoolMember[] {
  const uuid = serverNamed(cluster, server)?.gluster?.uuid;
  return uuid === undefined ? [] : poolWith(cluster, uuid);
}

function isAsWanted(volume: Volume, step: StepOf<'create-volume'>): boolean {
  const counts = ['replicaCount', 'arbiterCount', 'disperseCount', 'redundancyCount'] as const;
  return counts.every((count) => volume[count] === step[count]) && areBricks(volume.bricks, step.bricks);
}

/** Whether these are exactly the wanted bricks, in this order. */
export function areBricks(bricks: readonly BrickName[], wanted: readonly BrickName[]): boolean {
  return bricks.map(brickSpec).join('\n') === wanted.map(brickSpec).join('\n');
}

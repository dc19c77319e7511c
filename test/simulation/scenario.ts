// The initial world of a seed, and what is asked of Mortar in it.

import type { DeclaredCluster } from '../../shared/model/declared/declared-cluster.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import type { StepKind } from '../../shared/model/plan/step.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import type { VolumeKind } from '../../shared/model/volume/volume.ts';
import type { FaultKind } from './fault-kinds.ts';

export interface ScenarioDisk {
  readonly name: string;
  readonly sizeBytes: number;
  /** The initial state of a disk that its agent declares for formatting. Without it the disk is mounted. */
  readonly declared?: DeclaredState;
  /** Blank, and not declared anywhere. */
  readonly isSpare?: boolean;
  readonly serial?: string;
}

/** Blank, with another filesystem, or reserved by a line in fstab although it is still empty. */
export type DeclaredState = 'blank' | 'signed' | 'in-fstab';

export interface ScenarioServer {
  readonly name: string;
  readonly zone: string | null;
  readonly disks: readonly ScenarioDisk[];
  /** Its glusterd has never run, and it is in no pool. */
  readonly isNew?: boolean;
}

export interface ScenarioVolume {
  readonly name: string;
  readonly kind: VolumeKind;
  /** Bricks per subvolume, including arbiters and redundancy. */
  readonly members: number;
  readonly redundancy: number;
  /** `server` and `disk` of each brick, in Gluster's order. */
  readonly bricks: readonly { readonly server: string; readonly disk: string }[];
  readonly policy: Policy;
  /** The initial fill level of its bricks, 0 to 1, and the share of a disk by which it grows per second. */
  readonly fill: number;
  readonly fillPerSecond: number;
  /** The number of files that each subvolume starts with, in addition to `fill`. Each takes one percent of a disk. */
  readonly files?: number;
  /** The value of storage.reserve in percent; not set if omitted. */
  readonly reserve?: number;
}

export interface Scenario {
  /** glusterd has never run, so there is no pool and no volume. */
  isBare?: boolean;
  /** What operators mostly request: expansions, or changes such as replacing bricks, retiring servers and shrinking volumes. */
  readonly wish: 'grow' | 'rearrange';
  readonly servers: readonly ScenarioServer[];
  readonly volumes: readonly ScenarioVolume[];
  /** The size of a group of coordinators. Without it there is a single one. */
  readonly coordinators?: number;
  /** Without it, agents notice no crash. Simulated bricks lose no confirmed change. */
  readonly hasBootIds?: boolean;
  readonly glusterVersion: string;
  readonly faults: readonly FaultKind[];
  /** Average time between faults in ms. */
  readonly faultEveryMs: number;
  /** Duration of the storm with faults, writers and operators in ms; after it, only time passes. */
  readonly stormMs: number;
  /** Average time between operator actions in ms; 0 means never. */
  readonly operatorEveryMs: number;
  /** Whether several operators act at the same time and interfere with each other. */
  readonly isCrowded?: boolean;
  /** What an operator has run after `gluster volume` before Mortar starts. */
  readonly byHand?: readonly string[];
  /** The work that the world starts with. */
  readonly jobs?: readonly Job[];
  /** Whether the storm begins with the start of the programs, instead of with the first order. */
  readonly isStormEarly?: boolean;
  /** The kinds of steps whose first order is hit by a fault (order-faults.ts). */
  readonly targets?: readonly StepKind[];
  /** The size of the logical volumes that Mortar may create. Without it there is no disk provider. */
  readonly logicalVolumeBytes?: number;
  /** The size of a thin pool under the first disk of each server. */
  readonly thinPoolBytes?: number;
}

/** The fixed parts of a scenario (focuses.ts). `usage` and `policy` apply to every volume. */
export interface Focus extends Partial<Omit<Scenario, 'volumes'>> {
  /** Their policy is the default one, except for `policy`. */
  readonly volumes?: readonly Omit<ScenarioVolume, 'policy'>[];
  /** Each seed has some of these in addition to `faults`. */
  readonly optionalFaults?: readonly FaultKind[];
  readonly pool?: FixedPool;
  readonly usage?: Pick<ScenarioVolume, 'fill' | 'fillPerSecond'>;
  readonly policy?: Partial<Policy>;
}

export interface FixedPool {
  /** Of a list, each seed picks one. */
  readonly servers?: number | readonly number[];
  readonly zones?: number;
  readonly replicas?: number;
}

export type Job =
  | {
      readonly kind: 'request';
      /** The first one that Mortar accepts is approved. */
      readonly choices: readonly PlanRequest[];
      /** The time that the policy gets to start a plan itself. */
      readonly waitMs?: number;
      /** The plan is cancelled once a step of this kind has started its task. */
      readonly cancelledAt?: StepKind;
      /** A disk that fails or is unmounted once its server has seen it. */
      readonly loss?: { readonly server: string; readonly disk: string; readonly isDead: boolean };
    }
  | { readonly kind: 'declare'; readonly cluster: DeclaredCluster };

/** The volumes that no job deletes. */
export function lastingVolumes({ volumes, jobs = [] }: Scenario): Scenario['volumes'] {
  const requests = jobs.flatMap((job) => (job.kind === 'request' ? job.choices : []));
  return volumes.filter(
    ({ name }) => !requests.some((each) => each.kind === 'delete-volume' && each.volume === name),
  );
}

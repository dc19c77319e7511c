// What a simulated fleet is at first: servers in three racks, most of their disks still empty, and two volumes. One grows automatically,
// the other needs an approval.
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import type { Scenario, ScenarioVolume } from '../simulation/scenario.ts';

export interface FleetSpec {
  /** 3 at least: that many hold each file. */
  servers: number;
  /** Disks of each server, 2 to 9. */
  disks: number;
  /** How many of them are blank, and not slots yet. */
  blankDisks: number;
  diskSizeBytes: number;
}

/** A policy for people who look on: nothing is held for minutes, and what fills within minutes has no forecast. */
const policy: Policy = {
  ...defaultPolicy,
  mode: 'auto',
  level: { ...defaultPolicy.level, freePercent: 30 },
  forecast: null,
  target: { freePercent: 40 },
  holdSeconds: 0,
  cooldownSeconds: 30,
  limits: { maxBricks: 300, maxSizeBytes: null, maxGrowthsPerDay: 1_000 },
};

const members = 3;
const racks = 3;

const volumes: Pick<ScenarioVolume, 'name' | 'kind' | 'redundancy' | 'policy'>[] = [
  { name: 'films', kind: 'replicate', redundancy: 0, policy },
  { name: 'archive', kind: 'disperse', redundancy: 1, policy: { ...policy, mode: 'plan' } },
];

/** The fleet of `spec`: `gluster1`, `gluster2`, … with their disks mounted at `/bricks/d1` and so on. */
export function scenarioOf({ servers, disks, blankDisks, diskSizeBytes }: FleetSpec): Scenario {
  const names = Array.from({ length: servers }, (_, index) => `gluster${index + 1}`);
  return {
    wish: 'grow',
    servers: names.map((name, index) => ({
      name,
      zone: `dc1/rack${(index % racks) + 1}`,
      disks: Array.from({ length: disks }, (_, disk) => ({
        name: `d${disk + 1}`,
        sizeBytes: diskSizeBytes,
        serial: `SIM-${1001 + 10 * index + disk}`,
        isSpare: disk >= disks - blankDisks,
      })),
    })),
    volumes: volumes.map((volume, number) => ({
      ...volume,
      members,
      // What is on the disks is what clients write, so that it can be moved.
      fill: 0,
      fillPerSecond: 0,
      bricks: Array.from({ length: members }, (_, member) => {
        const place = number * members + member;
        return { server: names[place % servers] as string, disk: `d${Math.floor(place / servers) + 1}` };
      }),
    })),
    // Closed, like the volumes that Mortar creates.
    byHand: volumes.flatMap(({ name }) =>
      ['auth.allow', 'user.mortar-hosts'].map(
        (option) => `set ${name} ${option} 127.0.0.1,${names.toSorted()}`,
      ),
    ),
    glusterVersion: '11.1',
    faults: [],
    faultEveryMs: 0,
    stormMs: 0,
    operatorEveryMs: 0,
  };
}

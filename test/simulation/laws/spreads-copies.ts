// Law 3: no subvolume ever has two bricks on one server, and no volume has two bricks on one filesystem, except arbiters. This is checked
// in the store of every glusterd after each command that may have changed it. Subvolumes added by Mortar also have no two bricks in one
// zone, if the pool has enough zones.
import type { Order } from '../../../shared/model/plan/order.ts';
import { isByHand } from '../add-by-hand.ts';
import type { TrueVolume } from '../truth.ts';
import type { LawMaker } from './law.ts';

export const spreadsCopies: LawMaker = ({ plans, truth, scenario }) => {
  return {
    number: '3',
    name: 'no subvolume has two bricks on one server or in one zone, no volume two on one filesystem',
    judge(happening) {
      if (happening.kind === 'command') return happening.order === null ? null : judgeZones(happening.order);
      if (happening.kind !== 'command-ended') return null;
      for (const { name } of scenario.servers) {
        for (const volume of truth.volumesOf(name)) {
          const sentence = judgeServers(volume) ?? judgeFilesystems(volume);
          if (sentence !== null) return `${name} has ${sentence}`;
        }
      }
      return null;
    },
  };

  function judgeZones({ plan, step }: Order): string | null {
    if (step.kind !== 'add-brick') return null;
    const goal = plans.get(plan)?.plan.goal;
    const leaving = goal?.kind === 'retire' ? goal.server : null;
    const zones = new Map(scenario.servers.map(({ name, zone }) => [name, zone]));
    const staying = truth.members().filter((name) => name !== leaving);
    const all = new Set(staying.map((name) => zones.get(name) ?? null));
    const size = truth.volumesOf(step.server).find(({ id }) => id === step.volumeId)?.size ?? 1;
    if (all.size < size) return null;
    for (let first = 0; first < step.bricks.length; first += size) {
      const set = step.bricks.slice(first, first + size).map(({ host }) => host);
      if (new Set(set.map((host) => zones.get(host))).size === size) continue;
      return `${step.volume} gets a subvolume on ${set.join(', ')}, which stand in fewer zones than the ${all.size} that there are`;
    }
    return null;
  }

  function judgeFilesystems({ name, bricks }: TrueVolume): string | null {
    const seen = new Map<string, { path: string; isArbiter: boolean }>();
    for (const { host, path, isArbiter = false } of bricks.filter((brick) => !isByHand(brick))) {
      const device = truth.deviceOf(host, path);
      if (device === null) continue;
      const other = seen.get(`${host} ${device}`);
      if (other !== undefined && !(isArbiter && other.isArbiter))
        return `${name} with ${other.path} and ${path} on the same filesystem of ${host}`;
      seen.set(`${host} ${device}`, { path, isArbiter });
    }
    return null;
  }
};

function judgeServers({ name, size, bricks }: TrueVolume): string | null {
  for (let first = 0; first < bricks.length; first += size) {
    const hosts = bricks.slice(first, first + size).map(({ host }) => host);
    if (new Set(hosts).size < hosts.length) return `${name} with a subvolume on ${hosts.join(', ')}`;
    if (hosts.length < size) return `${name} with a subvolume of ${hosts.length} bricks instead of ${size}`;
  }
  return null;
}

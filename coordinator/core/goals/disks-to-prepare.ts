// The declared disks that are not formatted or not mounted. A disk that must not be touched is reported as a finding instead.

import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import { declaresAnother } from '../../../shared/model/report/disk.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { type Cluster, onlineServers, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import type { State } from '../cluster/state.ts';
import { lateDisks } from '../growth/choose-disks.ts';
import { policyOf } from '../plans/policy-of.ts';

interface DiskToPrepare {
  /** The slot, as `alpha:/bricks/b1`. */
  readonly subject: string;
  readonly request: PlanRequestOf<'prepare-disk'>;
  readonly sentence: string;
}

/**
 * One piece of work for each, in the order of the declaration. A disk that was unmounted manually is mounted again only if
 * configuration.drift is "repair".
 */
export function disksToPrepare({ declaration }: State, cluster: Cluster): DiskToPrepare[] {
  const { servers = [], configuration } = declaration?.cluster ?? {};
  const unprepared = new Set(
    onlineServers(cluster)
      .filter(({ state }) =>
        seen(state.report.sections.slots)?.some(({ disk }) => isUnprepared(disk, configuration?.drift)),
      )
      .map(({ name }) => name),
  );
  return servers
    .filter(({ name }) => unprepared.has(name))
    .flatMap((machine) =>
      slotsOf(machine).flatMap((wanted): DiskToPrepare[] => {
        const server = machine.name;
        const mountPoint = wanted.path;
        const disk = slotAt(cluster, server, mountPoint)?.slot.disk;
        if (wanted.disk === undefined || disk == null || declaresAnother(wanted.disk, disk)) return [];
        if (!isUnprepared(disk, configuration?.drift)) return [];
        const subject = `${server}:${mountPoint}`;
        const sentence = `${subject} is declared: ${disk.sentence}`;
        return [{ subject, request: { kind: 'prepare-disk', server, mountPoint }, sentence }];
      }),
    );
}

type Drift = DeclaredCluster['configuration']['drift'] | undefined;

function isUnprepared(disk: Slot['disk'], drift: Drift): boolean {
  return (
    disk?.state === 'blank' || disk?.state === 'begun' || (disk?.state === 'unmounted' && drift === 'repair')
  );
}

interface UnsettledSlots {
  /** What is still to be done, one sentence each. */
  readonly sentences: readonly string[];
  /** Whether the size of each slot is known. */
  readonly areSeen: boolean;
}

/** The slots and new disks of declared, online servers that are unknown or cannot take a brick yet. The new `volume` waits for them. */
export function unsettledSlots(state: State, cluster: Cluster, volume: VolumeName): UnsettledSlots {
  const { excludeServers } = policyOf(state, volume).placement;
  const servers = (state.declaration?.cluster.servers ?? []).filter(
    ({ name }) => !excludeServers.includes(name),
  );
  const unreported = servers.flatMap((machine) => {
    const { name } = machine;
    const known = serverNamed(cluster, name);
    if (known?.isFresh !== true) return [];
    const { slots, filesystems } = known.state.report.sections;
    if (hasFailed(slots) || hasFailed(filesystems)) return [describeUnknownSlots(name)];
    return slotsOf(machine)
      .filter(({ path }) => slotAt(cluster, name, path) === undefined)
      .map(({ path }) => `${name} does not offer ${path} yet`);
  });
  const online = servers.map(({ name }) => name).filter((name) => serverNamed(cluster, name)?.isFresh);
  const unseen = [...unreported, ...lateDisks(state, cluster, online)];
  const disks = disksToPrepare(state, cluster)
    .filter(({ request }) => !excludeServers.includes(request.server))
    .map(({ subject }) => `the disk of ${subject} comes first`);
  return { sentences: [...unseen, ...disks], areSeen: unseen.length === 0 };
}

export function describeUnknownSlots(server: string): string {
  return `no data from ${server} about the slots it offers`;
}

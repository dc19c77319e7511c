// Creates the observation of this server: the sources that its observers share, and the table of observers, one for each section of a
// report. The compiler reports missing ones.

import { MortarError } from '../../shared/lib/errors.ts';
import { answering, type Filesystem, isSilent } from '../../shared/model/report/filesystem.ts';
import { withDeclared } from '../../shared/model/report/offered-slot.ts';
import type { Sections } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import { createOneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import { observeAccounts } from './accounts.ts';
import type { Files } from './files.ts';
import { holdersOf, observeFilesystems } from './filesystems.ts';
import type { AskedHosts } from './firewall/find-range-blocks.ts';
import { observeFirewall } from './firewall/firewall.ts';
import { createMounts, observeNfsMounts } from './mounts.ts';
import { namesOfPool, observeAddresses, observeNames, type Resolver } from './names.ts';
import { createObservation, type Observation, type OnSection } from './observation.ts';
import type { Observer } from './observer.ts';
import { type Look, type Observers, rootLimitMs, type Sources } from './observer.ts';
import { observeSlots } from './slots.ts';
import { observeThinPools } from './thin-pools.ts';

export interface ObserverEdges {
  config: AgentConfig;
  clock: Clock;
  files: Files;
  resolver: Resolver;
  /** What the checks of brick ports have been asked, and the ports on which they listen. */
  portChecks?: { asked(): AskedHosts; wasHeld(port: number): boolean };
}

/** Creates the observation of this server with all observers; they read nothing yet. `look` queries the privileged process. */
export function observeServer(edges: ObserverEdges, look: Look, onSection: OnSection): Observation & Sources {
  const { config, clock, files, resolver, portChecks } = edges;
  const mounts = createMounts(files);
  const oneAtATime = createOneAtATime(clock);
  /** Until the privileged process has reported the pushed configuration, only agent.toml is known. */
  let declared = { names: [] as readonly string[], slots: config.slots };
  const slots = () => declared.slots;
  const sections = () => observation.sections();
  const poolNames = () => namesOfPool(config.name, seen(sections().gluster), declared.names);

  const filesystems = observeFilesystems(files, mounts, oneAtATime, (table) =>
    holdersOf(table, slots(), seen(sections().bricks)),
  );
  const observers: Observers = {
    filesystems: withRootUsage(filesystems, look, oneAtATime, sections),
    slots: observeSlots(slots, files, mounts, oneAtATime, () => look('disks')),
    gluster: { limitMs: rootLimitMs, look: () => look('gluster') },
    bricks: { limitMs: rootLimitMs, look: () => look('bricks') },
    ports: {
      limitMs: rootLimitMs,
      // A listener of a check would count as a change, and wake the agent.
      look: async () =>
        (await look('ports')).filter(
          ({ port, process }) => process?.startsWith('gluster') || !portChecks?.wasHeld(port),
        ),
    },
    inventory: { limitMs: rootLimitMs, look: () => look('inventory') },
    mounts: { limitMs: rootLimitMs, look: () => look('mounts') },
    unmounted: { limitMs: rootLimitMs, look: () => look('unmounted') },
    savedCopies: { limitMs: rootLimitMs, look: () => look('savedCopies') },
    names: observeNames(poolNames, resolver, oneAtATime),
    addresses: observeAddresses(resolver),
    nfsMounts: observeNfsMounts(mounts),
    thinPools: observeThinPools(files, clock, oneAtATime, look),
    accounts: observeAccounts(files, sections),
    configuration: {
      limitMs: rootLimitMs,
      async look() {
        const pushed = await look('configuration');
        const untagged = pushed.slots.map((slot) => ({ ...slot, tags: [] }));
        declared = { names: pushed.names, slots: withDeclared(config.slots, untagged) };
        return pushed.state;
      },
    },
    firewall: observeFirewall(look, sections, portChecks?.asked),
  };
  const observation: Observation = createObservation(observers, clock, onSection);
  return { ...observation, files, mounts, oneAtATime, slots };
}

/** Above the share at which the coordinator warns, so the figures are ready by then. */
const lowShare = 0.25;
/** The answer comes from memory. */
const limitMs = 2_000;

/**
 * Adds to the root filesystem of a report what takes its space. Only the privileged process can measure that, and it is only asked if the
 * filesystem holds bricks or is getting full.
 */
function withRootUsage(
  observer: Observer<'filesystems'>,
  look: Look,
  oneAtATime: OneAtATime,
  sections: () => Pick<Sections, 'bricks'>,
): Observer<'filesystems'> {
  const isOfInterest = ({ isRoot, mountPoint, freeBytes, sizeBytes }: Filesystem): boolean =>
    isRoot &&
    (freeBytes < lowShare * sizeBytes ||
      (seen(sections().bricks) ?? []).some((brick) => brick.mountPoint === mountPoint));
  return {
    ...observer,
    async look() {
      const filesystems = await observer.look();
      if (!answering(filesystems).some(isOfInterest)) return filesystems;
      try {
        const usage = await oneAtATime.run('the usage of /', limitMs, () => look('rootUsage'));
        return filesystems.map((each) => (!isSilent(each) && each.isRoot ? { ...each, usage } : each));
      } catch (error) {
        // The free space is worth reporting without it.
        if (error instanceof MortarError) return filesystems;
        throw error;
      }
    },
  };
}

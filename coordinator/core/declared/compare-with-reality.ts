// Lists the differences between the declared and the real cluster: findings about configurations, names and declared slots, declared
// machines that do not report, and pending changes in Gluster.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { atOnce } from '../../../shared/lib/in-parts.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  type DeclaredCluster,
  type Machine,
  machinesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import type { Finding, FindingCode } from '../../../shared/model/findings/finding.ts';
import { declaresAnother } from '../../../shared/model/report/disk.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import { hasTaken } from '../configuration/pending-bundles.ts';
import { describeUnknownSlots } from '../goals/disks-to-prepare.ts';
import { retiredSince } from '../goals/plan-pool.ts';
import { placesIn } from './compare-declarations.ts';
import { declaredWork } from './declared-work.ts';

export interface RealDifference {
  /** A machine, or a machine and a name: `beta/gluster1`. */
  readonly subject: string;
  readonly sentence: string;
}

const codes: ReadonlySet<FindingCode> = new Set([
  'address-not-own',
  'allow-list-behind',
  'configuration-drift',
  'configuration-refused',
  'firewall-reverted',
  'hosts-conflict',
  'mount-missing',
  'mount-waiting',
  'name-not-as-declared',
  'name-disagrees',
]);

/** Those that are about a slot count only for declared slots. */
const slotCodes: ReadonlySet<FindingCode> = new Set(['slot-refused', 'slot-unmounted']);

/** The differences, sorted by subject; empty if nothing is declared or all is as declared. */
export function compareWithReality(
  state: State,
  cluster: Cluster,
  findings: readonly Finding[],
): readonly RealDifference[] {
  return compared(cluster, state, findings);
}

/** Cached for callers that ask about single machines as well as all of them. */
const compared = memoize((cluster: Cluster, state: State, findings: readonly Finding[]) => {
  if (state.declaration === null) return [];
  const declared = state.declaration.cluster;
  const slots = new Set(placesIn(declared));
  const machines = machinesOf(declared).flatMap((machine) =>
    compareMachine(declared, machine, state, cluster),
  );
  // A running plan removes these differences; findings show what blocks it.
  const work = atOnce(declaredWork(state, cluster)).map(({ subject, sentence }) => ({ subject, sentence }));
  const found = findings
    .filter(({ code, subject }) => codes.has(code) || (slotCodes.has(code) && slots.has(subject)))
    .map(({ subject, sentence }) => ({ subject, sentence }));
  return sortedByText([...machines, ...work, ...found], ({ subject, sentence }) => `${subject} ${sentence}`);
});

function compareMachine(
  declared: DeclaredCluster,
  { name, aliases }: Machine,
  state: State,
  cluster: Cluster,
): RealDifference[] {
  const differs = (what: string): RealDifference[] => [{ subject: name, sentence: `${name} ${what}` }];
  const server = serverNamed(cluster, name);
  if (server === undefined && declared.clients.some((client) => client.name === name)) {
    // A client without mounts declared in Mortar needs no agent; it resolves its names by other means.
    const own = (declared.mounts ?? []).filter(({ on }) => on.includes(name));
    const what = listed(own.map(({ volume, at }) => `${volume} on ${at}`));
    return own.length === 0 ? [] : differs(`is to mount ${what}, and no agent has ever reported from it`);
  }
  if (server?.isFresh !== true && retiredSince(state).has(name))
    return differs(
      `is retired, but still declared: take it out of the file, and apply that with --remove ${name}`,
    );
  if (server === undefined) {
    const alias = aliases.find((each) => serverNamed(cluster, each) !== undefined);
    const hint =
      alias === undefined ? '' : `; one calls itself ${alias}: set name = "${name}" in its agent.toml`;
    return differs(`is declared, and no agent has ever reported from it${hint}`);
  }
  if (!server.isFresh) return differs('is declared, but is offline');
  const wanted = state.configurations.get(name);
  if (wanted === undefined) return [];
  if (hasTaken(server.state.report, wanted))
    return [...compareOffered(declared, server), ...startingMounts(server)];
  return differs(`has not applied generation ${wanted.generation} of its configuration yet`);
}

/** Findings show mounts that fail. One that is about to be mounted is no problem, but programs must not write there yet. */
function startingMounts({ name, state }: ClusterServer): RealDifference[] {
  const mounts = seen(state.report.sections.configuration)?.parts.mounts?.mounts ?? [];
  return mounts
    .filter((mount) => mount.state === 'starting')
    .map(({ at, volume }) => ({
      subject: `${name}:${at}`,
      sentence: `${volume} on ${name}:${at} is being mounted`,
    }));
}

/**
 * The differences between the declared slots of `server`, which has applied its configuration, and those that it offers. Its own agent.toml
 * takes precedence. Findings about its slots and disks that are not formatted yet are listed elsewhere.
 */
function compareOffered(declared: DeclaredCluster, server: ClusterServer): RealDifference[] {
  const machine = declared.servers.find(({ name }) => name === server.name);
  const reported = seen(server.state.report.sections.slots);
  if (machine === undefined || slotsOf(machine).length === 0) return [];
  if (reported === null) return [{ subject: server.name, sentence: describeUnknownSlots(server.name) }];
  return slotsOf(machine).flatMap((slot) => {
    const subject = `${server.name}:${slot.path}`;
    const offered = reported.find(({ path }) => path === slot.path);
    const what = whatDiffers(slot, offered);
    return what === null ? [] : [{ subject, sentence: `${subject} is declared, ${what}` }];
  });
}

function whatDiffers({ disk: wanted, keepFreePercent }: OfferedSlot, found: Slot | undefined): string | null {
  if (found === undefined) return 'and the server does not offer it: its agent knows no declared slots yet';
  if (found.keepFreePercent !== keepFreePercent)
    return 'and its agent.toml, which takes precedence, differs in root_slot';
  const { disk } = found;
  if (wanted === undefined) return null;
  if (disk === undefined) return 'but the agent.toml of that server offers it without a disk, which holds';
  return disk !== null && declaresAnother(wanted, disk)
    ? 'but the agent.toml of that server declares another disk for it, which holds'
    : null;
}

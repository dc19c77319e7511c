// Collects the facts for `mortar-agent doctor`: the sections of a report, from the same observers, and the state of the connection to the
// coordinator. It changes and judges nothing.

import { constants, readdir, readFile } from 'node:fs/promises';
import { type Sight, sightOf } from '../../shared/lib/diagnosis.ts';
import { createInTurn } from '../../shared/lib/in-turn.ts';
import { createMountTable } from '../../shared/lib/mount-table.ts';
import { glusterdPort } from '../../shared/model/mesh/roster.ts';
import type { ProbeResult } from '../../shared/model/mesh/view.ts';
import { type Fenced, listFences } from '../../shared/model/report/fence.ts';
import { glusterdStore } from '../../shared/model/report/gluster.ts';
import type { SectionName, Sections } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import { systemClock } from '../../shared/runtime/clock.ts';
import { canAccess, unlessMissing } from '../../shared/runtime/files.ts';
import { runCommand } from '../../shared/runtime/run-command.ts';
import { readUnitState, type UnitState } from '../../shared/runtime/unit-state.ts';
import { type Identity, identityPathOf, readIdentity } from '../link/identity.ts';
import { connectByTcp, createTcpProbe } from '../mesh/tcp-probe.ts';
import { systemFiles } from '../observe/files.ts';
import { systemResolver } from '../observe/names.ts';
import { sectionNames } from '../observe/observation.ts';
import type { Look } from '../observe/observer.ts';
import { observeServer } from '../observe/observers.ts';
import { ownBrickHost } from '../observe/used-hosts.ts';
import { createPrivilegedClient } from '../privileged-client.ts';
import {
  type BusCall,
  callJoinPort,
  callOverBus,
  type JoinPortCall,
  type KnownEndpoint,
} from './call-coordinator.ts';

export interface Facts {
  readonly config: AgentConfig;
  readonly now: number;
  readonly sections: Sections;
  /** Results of connections from this server to its own address, on the ports of glusterd and of the bricks. */
  readonly ownPorts: readonly { port: number; result: ProbeResult }[];
  readonly units: Readonly<Record<UnitName, Sight<UnitState>>>;
  /** Whether the files of glusterd name peers or volumes. They do so while it is stopped, too. */
  readonly hasPool: Sight<boolean>;
  /** From the mount table, so no agent has to run. */
  readonly fences: readonly Fenced[];
  /** Null before this server has joined. */
  readonly identity: Sight<Identity | null>;
  /** Whether the key that verifies orders is present. */
  readonly hasOrderKey: boolean;
  /** Null if the address of the coordinator is unknown. */
  readonly joinPort: JoinPortCall | null;
  /** Null if this server has no access to the bus. */
  readonly bus: BusCall | null;
}

const unitNames = ['mortar-agent', 'mortar-privileged', 'glusterd'] as const;
export type UnitName = (typeof unitNames)[number];

const knockLimitMs = 2_000;
/** The rounds in which the sections are collected: each section after those that it depends on. */
const rounds: { readonly [K in SectionName]: 1 | 2 | 3 } = {
  gluster: 1,
  configuration: 1,
  ports: 1,
  bricks: 1,
  names: 2,
  slots: 2,
  filesystems: 2,
  mounts: 2,
  nfsMounts: 2,
  thinPools: 2,
  unmounted: 2,
  savedCopies: 2,
  addresses: 2,
  inventory: 2,
  firewall: 3,
  accounts: 3,
};

/** Collects all facts once. `endpoint` is the coordinator's address for a server that has not joined; its fingerprint may be unknown. */
export async function lookAround(config: AgentConfig, endpoint: KnownEndpoint | null): Promise<Facts> {
  const identity = await sightOf(() => readIdentity(identityPathOf(config)));
  const known = 'value' in identity ? identity.value : null;
  const coordinator = known?.door ?? endpoint;
  const [sections, units, hasOrderKey, joinPort, bus] = await Promise.all([
    observe(config),
    lookAtUnits(),
    canAccess(config.coordinatorPublicKey, constants.R_OK),
    coordinator && callJoinPort(coordinator),
    known && callOverBus(known, config),
  ]);
  const ownPorts = await knock(config, sections);
  const hasPool = await sightOf(hasPeersOrVolumes);
  return {
    config,
    now: Date.now(),
    sections,
    ownPorts,
    units,
    hasPool,
    fences: listFences(createMountTable(await readFile('/proc/self/mountinfo', 'utf8'))),
    identity,
    hasOrderKey,
    joinPort,
    bus,
  };
}

async function observe(config: AgentConfig): Promise<Sections> {
  const privileged = createPrivilegedClient(config.socket, systemClock);
  const edges = { config, clock: systemClock, files: systemFiles, resolver: systemResolver };
  const observation = observeServer(edges, oneAfterAnother(privileged.look), () => {});
  try {
    for (const round of [1, 2, 3])
      await observation.look(sectionNames.filter((name) => rounds[name] === round));
    return observation.sections();
  } finally {
    privileged.close();
  }
}

/** The privileged process serves few looks at a time, and the running agent needs them. */
function oneAfterAnother(look: Look): Look {
  const inTurn = createInTurn();
  return (name) => inTurn(() => look(name));
}

async function knock(config: AgentConfig, sections: Sections): Promise<Facts['ownPorts']> {
  const name = ownBrickHost(sections) ?? config.name;
  // An address that this server has lost says nothing about its firewall.
  if (seen(sections.names)?.find((each) => each.name === name)?.isLocal === false) return [];
  const probe = createTcpProbe(systemResolver, connectByTcp, systemClock);
  const bricks = (seen(sections.ports) ?? []).filter(({ process }) => process === 'glusterfsd');
  const tried = [...new Set([glusterdPort, ...bricks.map(({ port }) => port)])];
  return Promise.all(
    tried.map(async (port) => ({ port, result: (await probe(name, port, knockLimitMs)).result })),
  );
}

async function lookAtUnits(): Promise<Facts['units']> {
  const states = unitNames.map(
    async (unit) => [unit, await sightOf(() => readUnitState(runCommand, unit))] as const,
  );
  return Object.fromEntries(await Promise.all(states)) as Facts['units'];
}

async function hasPeersOrVolumes(): Promise<boolean> {
  const lists = ['peers', 'vols'].map((name) => unlessMissing(readdir(`${glusterdStore}/${name}`)));
  return (await Promise.all(lists)).some((names) => names !== null && names.length > 0);
}

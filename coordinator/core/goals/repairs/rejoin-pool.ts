// The repair of a server that differs from its peers, or that they reject. It copies all volumes that differ at once, because a single
// difference keeps glusterd from copying any.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import type { Details } from '../../../../shared/model/plan/repair.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterVolume,
  serverNamed,
  volumesNamed,
} from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { closedRestartGates, volumesIn, whyPoolUnknown } from '../../gates/restart-gates.ts';
import { describeDisconnected } from '../../pool/disconnected.ts';
import { configurationFor, configurationsIn, groupAlike, oddOneOf } from '../../pool/divergence.ts';
import { type PoolMember, poolOf, poolWith } from '../../pool/pool.ts';
import { noteOnBricks, plainRestart, whyNotHealing } from './glusterd-repairs.ts';
import type { Draft, NoDraft, Repair, RepairContext } from './repair.ts';

type Pool = readonly PoolMember[];

/** A preview shows the differences of this many volumes. */
const mostTables = 10;
const byHand = 'See "Servers that disagree" in /usr/share/doc/mortar-cli/guide/recovery.md';

export const rejoinPool: Repair = {
  summary: 'Copy the configuration from the peers',
  choices: ['keep'],
  steps: ['restart-glusterd'],
  passesPlans: true,

  draft(context) {
    const { cluster, finding } = context;
    const pool = poolOfFinding(context);
    const unknown =
      pool.length === 0 ? `the pool of ${finding.subject} is unknown` : whyPoolUnknown(pool, cluster.volumes);
    if (unknown !== null) return { refusal: unknown };
    const diverged = divergedIn(cluster, pool);
    const loser = chooseLoser(context, pool, diverged);
    return {
      details: diverged.slice(0, mostTables).map(({ volume }) => showDifferences(pool, volume.name)),
      offers: {
        keep: pool.filter((member) => pool.length === 2 || member !== loser).map(({ name }) => name),
      },
      ...('refusal' in loser ? loser : draftRejoin(cluster, pool, loser, diverged)),
    };
  },

  whyNotEnded({ steps }, cluster) {
    const step = steps.find((each) => each.kind === 'restart-glusterd');
    if (step === undefined) return null;
    const pool = poolWith(cluster, step.uuid);
    const [diverged] = divergedIn(cluster, pool);
    const difference = diverged && `the servers have different configurations of ${diverged.volume.name}`;
    return (
      whyPoolUnknown(pool, cluster.volumes) ??
      describeDisconnected(pool)[0] ??
      difference ??
      whyNotHealing(volumesIn(cluster, pool), step.server)
    );
  },
};

function poolOfFinding({ cluster, finding: { code, subject } }: RepairContext): Pool {
  if (code === 'volume-diverged') {
    const volume = volumesNamed(cluster, subject).find(({ isConsistent }) => isConsistent === false);
    return volume === undefined ? [] : poolOf(cluster, volume);
  }
  const uuid = serverNamed(cluster, subject)?.gluster?.uuid;
  return uuid === undefined ? [] : poolWith(cluster, uuid);
}

function divergedIn(cluster: Cluster, pool: Pool): ClusterVolume[] {
  return volumesIn(cluster, pool).filter(
    ({ volume }) => groupAlike(configurationsIn(pool, volume.name)).length > 1,
  );
}

/** The server that gives up its configuration. It need not be the subject of the finding, because peers reject each other. */
function chooseLoser(
  { choices: { keep } }: RepairContext,
  pool: Pool,
  [diverged]: readonly ClusterVolume[],
): PoolMember | NoDraft {
  const names = pool.map(({ name }) => name);
  if (keep !== undefined && !names.includes(keep))
    return { refusal: `--keep must name a server of the pool: ${listed(names)}` };
  if (pool.length === 2) {
    const other = keep === undefined ? undefined : pool.find(({ name }) => name !== keep);
    return (
      other ?? {
        refusal: 'two servers have no majority: name the one with the right configuration in --keep',
      }
    );
  }
  const odd = diverged && oddOneOf(configurationsIn(pool, diverged.volume.name));
  const suspects = diverged ? pool.filter(({ name }) => name === odd) : inAllRejections(pool);
  const why =
    suspects.length > 0 ? `all other servers differ from ${keep}` : 'several servers differ from the others';
  return (
    suspects.find(({ name }) => name !== keep) ?? {
      refusal: `${why}, and a repair changes only one. ${byHand}`,
    }
  );
}

function inAllRejections(pool: Pool): PoolMember[] {
  const pairs = pool.flatMap(({ uuid, server }) =>
    (server?.gluster?.peers ?? []).filter(({ isMember }) => !isMember).map((peer) => [uuid, peer.uuid]),
  );
  return pool.filter(({ uuid }) => pairs.every((pair) => pair.includes(uuid)));
}

function draftRejoin(
  cluster: Cluster,
  pool: Pool,
  { name, uuid, server }: PoolMember,
  diverged: readonly ClusterVolume[],
): Draft | NoDraft {
  if (server === null) return { refusal: `no agent reports from ${name}` };
  const copied: StepOf<'restart-glusterd'>['copied'] = [];
  for (const { volume } of diverged) {
    const source = configurationFor(name, configurationsIn(pool, volume.name), volume.name);
    if (typeof source === 'string') return { refusal: `${source}. ${byHand}` };
    copied.push({ volume: source.name, version: source.version ?? 0, checksum: source.checksum ?? 0 });
  }
  const step = { ...plainRestart(server, uuid), copied };
  // After a copy, glusterd assumes that its bricks of a volume share one filesystem, and loses track of the self-heal daemon.
  const recounted = copied.map(({ volume }) => volume);
  return {
    steps: recounted.length === 0 ? [step] : [step, { ...plainRestart(server, uuid), recounted }],
    volumes: diverged,
    reasons: [noteOnBricks(step, cluster, server)],
    obstacles: closedRestartGates(step, cluster),
  };
}

function showDifferences(pool: Pool, name: string): Details {
  const groups = groupAlike(configurationsIn(pool, name));
  const settings = groups.map(([first]) => settingsOf(first?.volume));
  const keys = [...new Set(settings.flatMap(Object.keys))].sort(compareText);
  const rows = keys.map((key) => [key, ...settings.map((each) => each[key] ?? '-')]);
  return {
    title: `Differences in ${name}`,
    columns: ['Setting', ...groups.map((group) => listed(group.map(({ server }) => server)))],
    rows: rows.filter((row) => new Set(row.slice(1)).size > 1),
  };
}

function settingsOf(volume: Volume | undefined): Record<string, string> {
  if (volume === undefined) return {};
  const { options, status, version, checksum } = volume;
  const bricks = volume.bricks.map((brick, index) => [`brick ${index + 1}`, brickSpec(brick)]);
  return {
    ...options,
    ...Object.fromEntries(bricks),
    status,
    version: `${version}`,
    checksum: `${checksum}`,
  };
}

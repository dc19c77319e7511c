// Marks running bricks that their partners cannot reach. Each side of a split network misses the other, so the side that reaches the most
// bricks decides. The partners in a volume without copies are all its servers.
import type { ServerName } from '../../../shared/model/names.ts';
import { bricksOf, type Cluster, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { missesBrick } from '../pool/mesh/probed-network.ts';
import { relevantEvidence } from '../pool/mesh/relevant-evidence.ts';

type Misses = (observer: ServerName, member: ClusterBrick) => boolean;

export function markCutOff(
  volumes: ClusterVolume[],
  cluster: Pick<Cluster, 'servers' | 'now'>,
): ClusterVolume[] {
  const evidence = relevantEvidence(cluster);
  if (evidence === null) return volumes;
  const own = [...evidence.own].map(([observer, reading]) => ({ observer, reading }));
  const failed = [...evidence.about.values(), own]
    .flat()
    .filter(
      ({ reading }) =>
        evidence.heard.has(reading.server) && (reading.reach === 'unreachable' || reading.closed.length > 0),
    );
  if (failed.length === 0) return volumes;
  const readings = new Map(failed.map(({ observer, reading }) => [`${observer} ${reading.server}`, reading]));
  const misses: Misses = (observer, member) => {
    const reading = readings.get(`${observer} ${member.server?.name}`);
    return reading !== undefined && missesBrick(cluster, reading, member);
  };
  return volumes.map((volume) => {
    const groups =
      volume.volume.kind === 'distribute'
        ? [bricksOf(volume)]
        : volume.subvolumes.map(({ bricks }) => bricks);
    return withMarks(
      volume,
      new Set(groups.flatMap((bricks) => cutOffAmong(bricks, evidence.heard, misses))),
    );
  });
}

function cutOffAmong(
  bricks: readonly ClusterBrick[],
  heard: ReadonlySet<ServerName>,
  misses: Misses,
): ClusterBrick[] {
  const servers = [...new Set(bricks.flatMap(({ server }) => server?.name ?? []))].filter((name) =>
    heard.has(name),
  );
  const up = bricks.filter(({ isUp }) => isUp === true);
  // A server whose firewall admits no other one still reaches all bricks itself.
  const isIsolated = (name: ServerName): boolean =>
    up.some(
      (member) =>
        member.server?.name === name && servers.every((other) => other === name || misses(other, member)),
    );
  const reachable = servers.filter((name) => !isIsolated(name));
  const [best] = (reachable.length > 0 ? reachable : servers)
    .map((name) => ({ name, missed: up.filter((member) => misses(name, member)) }))
    .sort((a, b) => a.missed.length - b.missed.length);
  return best?.missed.filter(({ server }) => server?.name !== best.name) ?? [];
}

function withMarks(volume: ClusterVolume, cutOff: ReadonlySet<ClusterBrick>): ClusterVolume {
  if (cutOff.size === 0) return volume;
  const subvolumes = volume.subvolumes.map((set) => ({
    ...set,
    bricks: set.bricks.map(
      (member): ClusterBrick => (cutOff.has(member) ? { ...member, isCutOff: true } : member),
    ),
  }));
  return { ...volume, subvolumes, fullest: subvolumes[volume.fullest?.index ?? -1] ?? null };
}

// Finds the volumes that a critical finding is about, so that none of them is shown as "OK".
import { memoize } from '../../../shared/lib/memoize.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { isAboutDisk } from '../../../shared/model/findings/about-disks.ts';
import { aboutVolumes } from '../../../shared/model/findings/catalogue/volumes.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { brickBySpec } from '../cluster/brick-by-spec.ts';
import { bricksOf, type Cluster, serverNamed } from '../cluster/cluster.ts';
import { serverIn } from './trouble-by-server.ts';

/** For the name of each volume, the first critical finding about it, a subvolume, a brick, its disk or a mount. Muted ones do not count, as in the health. */
export const criticalByVolume = memoize(
  (findings: readonly ListedFinding[], cluster: Cluster): ReadonlyMap<string, ListedFinding> => {
    const found = new Map<string, ListedFinding>();
    for (const finding of findings) {
      if (finding.severity !== 'critical' || finding.mutedUntil !== null) continue;
      for (const name of volumesOf(finding, cluster)) if (!found.has(name)) found.set(name, finding);
    }
    return found;
  },
);

/** For the name of each volume, all findings about it, a subvolume, a brick or a mount, and the critical ones about its disks. */
export const findingsByVolume = memoize(
  (findings: readonly ListedFinding[], cluster: Cluster): ReadonlyMap<string, readonly ListedFinding[]> => {
    const found = new Map<string, ListedFinding[]>();
    for (const finding of findings) {
      const { code, severity, subject } = finding;
      if (severity === 'info' || (severity === 'warning' && isAboutDisk(code))) continue;
      const named = serverNamed(cluster, serverIn(subject)) === undefined ? [serverIn(subject)] : [];
      for (const name of new Set([...volumesOf(finding, cluster), ...named]))
        found.getOrInsert(name, []).push(finding);
    }
    return found;
  },
);

/** Critical findings of other parts of the catalogue whose subject begins with a volume. */
const ofVolume: ReadonlySet<ListedFinding['code']> = new Set([
  'bricks-need-names',
  'new-bricks-unreached',
  'replica-differs',
]);

function volumesOf({ code, subject }: ListedFinding, cluster: Cluster): string[] {
  if (isAboutDisk(code)) return volumesOnDisk(cluster, subject);
  if (code === 'mount-not-answering') return mountedVolumes(cluster, subject);
  if (code in aboutVolumes || ofVolume.has(code))
    return [brickBySpec(cluster, subject)?.volume.volume.name ?? serverIn(subject)];
  return [brickBySpec(cluster, subject)?.volume.volume.name ?? []].flat();
}

function mountedVolumes(cluster: Cluster, place: string): string[] {
  const report = serverNamed(cluster, serverIn(place))?.state.report;
  return ((report && seen(report.sections.mounts)) ?? []).flatMap(({ mountPoint, volume }) =>
    `${report?.server}:${mountPoint}` === place ? (volume ?? []) : [],
  );
}

function volumesOnDisk({ volumes }: Cluster, disk: string): string[] {
  return volumes
    .filter((whole) =>
      bricksOf(whole).some(({ server, brick }) =>
        isWithin(`${server?.name ?? brick.host}:${brick.path}`, disk),
      ),
    )
    .map(({ volume }) => volume.name);
}

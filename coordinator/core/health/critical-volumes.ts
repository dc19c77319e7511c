// Finds the volumes that a critical finding is about, so that none of them is shown as "OK".
import { memoize } from '../../../shared/lib/memoize.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { isAboutDisk } from '../../../shared/model/findings/about-disks.ts';
import { aboutVolumes } from '../../../shared/model/findings/catalogue/volumes.ts';
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { brickBySpec } from '../cluster/brick-by-spec.ts';
import { bricksOf, type Cluster } from '../cluster/cluster.ts';
import { serverIn } from './trouble-by-server.ts';

/** For the name of each volume, the first critical finding about it, a subvolume, a brick or its disk. Muted ones do not count, as in the health. */
export const criticalByVolume = memoize(
  (findings: readonly ListedFinding[], cluster: Cluster): ReadonlyMap<string, ListedFinding> => {
    const found = new Map<string, ListedFinding>();
    for (const finding of findings) {
      const { code, subject, severity, mutedUntil } = finding;
      if (severity !== 'critical' || mutedUntil !== null) continue;
      const names = isAboutDisk(code)
        ? volumesOnDisk(cluster, subject)
        : [
            brickBySpec(cluster, subject)?.volume.volume.name ??
              (code in aboutVolumes || ofVolume.has(code) ? serverIn(subject) : undefined),
          ];
      for (const name of names) if (name !== undefined && !found.has(name)) found.set(name, finding);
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

function volumesOnDisk({ volumes }: Cluster, disk: string): string[] {
  return volumes
    .filter((whole) =>
      bricksOf(whole).some(({ server, brick }) =>
        isWithin(`${server?.name ?? brick.host}:${brick.path}`, disk),
      ),
    )
    .map(({ volume }) => volume.name);
}

// Exports existing mounts as declarations: those already declared, and every other volume that a machine has mounted where a declaration
// allows it. Of their options, only those that the kernel shows are known.
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { mountPointForS3 } from '../../../shared/model/configuration/s3-content.ts';
import { type DeclaredCluster, machinesOf } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredMount } from '../../../shared/model/declared/declared-mounts.ts';
import { namesDirectory, whyNotMountPoint } from '../../../shared/model/declared/mount-rules.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { type GlusterMount, knownOptions } from '../../../shared/model/report/gluster-mount.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { mountObstacles } from './mount-obstacles.ts';

const plainPath = /^(\/[A-Za-z0-9._:+@-]+)+$/;
/** The same limit as for MountPoint. */
const longestPath = 200;

/** The mounts of the machines that `exported` declares, and a sentence for each that cannot be declared. */
export function exportMounts(
  declared: readonly DeclaredMount[],
  cluster: Cluster,
  exported: DeclaredCluster,
): { mounts: DeclaredMount[]; omissions: string[] } {
  const omissions: string[] = [];
  const known = new Map<string, string[]>();
  const placesOn = (machine: string) => known.get(machine) ?? [];
  const note = (machine: string, at: string) => known.set(machine, [...placesOn(machine), at]);
  for (const { on, at } of declared) for (const machine of on) note(machine, at);
  const found = cluster.servers.flatMap((server) =>
    (seen(server.state.report.sections.mounts) ?? []).flatMap((mounted) => {
      const { mountPoint, source, volume } = mounted;
      const { name } = server;
      // The S3 gateway has its mounts without a declaration.
      const isForS3 = volume !== null && mountPoint === mountPointForS3(volume);
      if (isForS3 || placesOn(name).includes(mountPoint)) return [];
      const mount = { volume: volume as DeclaredMount['volume'], on: [name], at: mountPoint, options: [] };
      const inTheWay = placesOn(name).find((at) => isWithin(at, mountPoint) || isWithin(mountPoint, at));
      const why =
        whyLeftOut(name, mounted, exported) ??
        (inTheWay === undefined ? null : `it and ${inTheWay} are nested`) ??
        mountObstacles({ ...exported, mounts: [mount] }, { ...cluster, servers: [server] })[0]?.sentence ??
        null;
      if (why === null) {
        note(name, mountPoint);
        return [{ machine: name, at: mountPoint, volume: mount.volume, options: knownOptions(mounted) }];
      }
      omissions.push(`the mount of ${source} on ${name}:${mountPoint} is left out: ${why}`);
      return [];
    }),
  );
  const alike = Map.groupBy(found, ({ volume, at, options }) => `${volume} ${at} ${options}`);
  const others = [...alike.values()].flatMap((all): DeclaredMount[] => {
    const [first] = all;
    if (first === undefined) return [];
    const on: ServerName[] = all.map(({ machine }) => machine).sort(compareText);
    return [{ volume: first.volume, on, at: first.at, options: first.options }];
  });
  const mounts = sortedByText(
    [...declared, ...others],
    ({ volume, at, on }) => `${volume} ${at} ${on.join()}`,
  );
  return { mounts, omissions };
}

function whyLeftOut(
  machine: string,
  { mountPoint: at, source, volume, isBoundPart }: GlusterMount,
  exported: DeclaredCluster,
): string | null {
  if (!machinesOf(exported).some(({ name }) => name === machine)) return `${machine} is not declared`;
  if (volume === null || isBoundPart || namesDirectory(source)) return `only a whole volume can be declared`;
  if (!plainPath.test(at) || at.length > longestPath)
    return 'its path has other letters than A-Z a-z 0-9 . _ : + @ -';
  return whyNotMountPoint(at);
}

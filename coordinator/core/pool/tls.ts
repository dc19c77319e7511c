// Finds servers that accept no new TLS connections. Mounted clients keep working until they connect again, which all of them do when a
// brick is added, removed or replaced, and after a change of some options.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { ClusterServer } from '../cluster/cluster.ts';

/** Why clients of `volume` cannot connect to `server`, in one sentence; null if it reports no such problem. */
export function whyTlsFails(server: ClusterServer | null | undefined, volume: VolumeName): string | null {
  if (server?.isFresh !== true) return null;
  const problem = server.gluster?.tlsProblems?.find(
    ({ isUsable, isOfGlusterd, volumes }) => !isUsable && (isOfGlusterd || volumes.includes(volume)),
  );
  return problem === undefined ? null : `new TLS connections to ${server.name} fail: ${problem.sentence}`;
}

/** Whether the option selects the TLS files of a volume, or turns TLS off. */
export function canRepairTls(option: string): boolean {
  return ['ssl.own-cert', 'ssl.private-key', 'ssl.ca-list', 'client.ssl', 'server.ssl'].includes(option);
}

// Holds back new bricks and automatic changes of options after a restart of glusterd. Its peers count as connected while it still compares volumes and starts daemons, and
// GlusterFS does not undo a change that fails on one server.
import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import { isAdding, isSetting, type Step } from '../../../shared/model/plan/step.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { poolWith } from '../pool/pool.ts';
import { checksPorts, onlineAmong } from './port-needs.ts';

/** glusterd shows no end of its start. This is ten times the interval at which peers and bricks connect again. */
const startMs = 30_000;

/** Why the pool is not ready for `step`, in one sentence; null if it is. */
export function whyPoolStarting(step: Step, cluster: Cluster, isUnattended = false): string | null {
  const mustWait = isAdding(step) || (isUnattended && isSetting(step));
  const uuid = mustWait ? serverNamed(cluster, step.server)?.gluster?.uuid : undefined;
  for (const server of uuid === undefined ? [] : onlineAmong(poolWith(cluster, uuid))) {
    const { report, reportAt } = server.state;
    const glusterd = seen(report.sections.ports)?.find(({ port }) => port === glusterdPort);
    // The other sections of a report can show it first. The check of the ports must not be skipped then.
    if (glusterd === undefined && isAdding(step) && server.gluster !== null && checksPorts(server))
      return `${server.name} does not report the ports of its glusterd yet`;
    // A new volume has no clients to harm, and often follows the first start.
    if (glusterd?.startedAt === undefined || step.kind === 'create-volume') continue;
    // A start in the future was read before the clock was set back.
    if (Math.abs(report.sentAt - glusterd.startedAt + cluster.now - reportAt) < startMs)
      return `glusterd on ${server.name} started less than ${startMs / 1_000} seconds ago`;
  }
  return null;
}

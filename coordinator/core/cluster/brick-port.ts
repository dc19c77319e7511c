// The listening port of a brick, as its own server reports it.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterBrick } from './cluster.ts';

/** Undefined without recent data. */
export function portOf({ server, seen: brick }: ClusterBrick): ListeningPort | undefined {
  if (server?.isFresh !== true) return undefined;
  const ports = seen(server.state.report.sections.ports);
  return ports == null || brick?.port == null ? undefined : byNumber(ports).get(brick.port)?.[0];
}

const byNumber = memoize((ports: readonly ListeningPort[]) => Map.groupBy(ports, ({ port }) => port));

/** Whether the process of the brick runs, but accepts no connections or its writes hang. */
export function isHanging(member: ClusterBrick): boolean {
  const { isUp, server, seen: brick } = member;
  if (isUp !== null || server?.isFresh !== true) return false;
  return brick?.isDiskHanging === true || portOf(member)?.isStalled === true;
}

/** Whether the brick is known not to count for a quorum. */
export function isUnavailable(member: ClusterBrick): boolean {
  return member.isUp === false || member.isCutOff === true || isHanging(member);
}

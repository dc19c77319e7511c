// Findings from the newest report of a single server, regardless of the others. They are computed once for each report, and there are
// almost never any.

import { counted } from '../../../../shared/lib/counted.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Dropped } from '../../../../shared/model/report/dropped.ts';
import { whyIpv6Missing } from '../../../../shared/model/report/missing-ipv6.ts';
import { type Report, type SectionName, sectionValues } from '../../../../shared/model/report/report.ts';
import { isWithoutRoot, seen } from '../../../../shared/model/report/section.ts';
import { servedQuotasOn } from '../../../../shared/model/volume/quota-daemon.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { onlineServers } from '../../cluster/cluster.ts';
import type { Role } from '../../cluster/role.ts';
import { listed } from '../../cluster/wording.ts';
import { freePortsIn } from '../../pool/free-ports.ts';
import { makeFinding } from '../make-finding.ts';
import { silentDiskFindings } from './disk-findings.ts';
import { findBlockedServices } from './gateway-findings.ts';
import { mountFindings } from './mount-findings.ts';
import { savedFindings } from './saved-findings.ts';

export function reportFindings(cluster: Cluster): Finding[] {
  return onlineServers(cluster).flatMap(({ state, role }) => findIn(state.report, role));
}

const findIn = memoize((report: Report, role: Role): readonly Finding[] => [
  ...findFailedSections(report, role),
  ...silentDiskFindings(report),
  ...mountFindings(report),
  ...savedFindings(report),
  ...findQuotaDaemonDown(report),
  ...findNoFreePort(report),
  ...findMissingIpv6(report, role),
  ...findBlockedServices(report),
  ...findFullLists(report),
  ...(report.dropped ?? []).map((dropped) => droppedFinding(report.server, dropped)),
  ...findLostParts(report),
  ...findOverdueRenewal(report),
]);

/** An agent that is newer than the coordinator may report values that are unknown here. */
function findLostParts({ server, lost = [] }: Report): Finding[] {
  const [first] = lost;
  if (first === undefined) return [];
  const others = lost.length === 1 ? '' : ` and ${counted(lost.length - 1, 'other')}`;
  const sentence = `unknown values in the report of ${server} are ignored: ${first}${others}`;
  return [makeFinding('messages-dropped', server, sentence)];
}

/** A server that cannot renew its credential goes offline when that expires, which takes days. */
function findOverdueRenewal({ server, sentAt, renewal }: Report): Finding[] {
  if (renewal === undefined) return [];
  const end = atTime(sentAt + renewal.validMs);
  const sentence = `the credential of ${server} for the bus expires at ${end} and cannot be renewed: ${renewal.problem}`;
  return [makeFinding('credential-expires', server, sentence)];
}

const sectionWords: { readonly [K in SectionName]: string } = {
  filesystems: 'its filesystems',
  slots: 'its slots',
  gluster: 'the state of its glusterd',
  bricks: 'the state of its bricks',
  ports: 'its open ports',
  names: 'the addresses of host names',
  addresses: 'its own addresses',
  configuration: 'its configuration',
  firewall: 'its firewall rules',
  mounts: 'its mounts',
  inventory: 'its disks',
  accounts: 'its user accounts',
  unmounted: 'its fstab',
  nfsMounts: 'its NFS mounts',
  thinPools: 'its thin pools',
  savedCopies: 'its saved copies',
};

function findFailedSections({ server, sections }: Report, role: Role): Finding[] {
  return Object.entries(sections).flatMap(([section, content]) => {
    // A client may have Debian’s glusterd package installed but not running; it does not need it.
    if (role === 'client' && (section === 'gluster' || section === 'bricks')) return [];
    if (content.kind !== 'failed') return [];
    const { code, lastSeenAt, message } = content;
    // The gluster command ran there and could not connect to glusterd.
    if (section === 'gluster' && (code === 'command-failed' || code === 'bad-peer-files')) {
      const sentence = `glusterd on ${server} does not respond: ${message}`;
      return [
        makeFinding('glusterd-down', server, sentence, {
          ...(code === 'bad-peer-files' && { as: code }),
          SERVER: server,
        }),
      ];
    }
    const last = lastSeenAt === null ? 'never read' : `last read at ${atTime(lastSeenAt)}`;
    const sentence = `${server} cannot read ${sectionWords[section as SectionName]} (${last}): ${message}`;
    const details = isWithoutRoot(content) ? { as: 'without-root', SERVER: server } : {};
    return [makeFinding('section-failed', `${server}/${section}`, sentence, details)];
  });
}

/** GlusterFS runs one on every server while a volume of the pool has a quota. */
function findQuotaDaemonDown({ server, sections }: Report): Finding[] {
  const gluster = seen(sections.gluster);
  if (gluster?.isQuotaServed !== false) return [];
  const limited = servedQuotasOn(gluster);
  const [first] = limited;
  if (first === undefined) return [];
  const sentence = `the quota daemon on ${server} is down: the quotas and shares of ${listed(limited)} are not enforced there`;
  return [makeFinding('quota-daemon-down', server, sentence, { VOLUME: first, SERVER: server })];
}

function findMissingIpv6({ server, sections }: Report, role: Role): Finding[] {
  const sentence = role === 'server' ? whyIpv6Missing(server, sections) : null;
  return sentence === null
    ? []
    : [makeFinding('glusterd-without-ipv6', server, sentence, { SERVER: server })];
}

function findNoFreePort(report: Report): Finding[] {
  if (freePortsIn(report) > 0) return [];
  const { server } = report;
  const sentence = `all brick ports of ${server} are in use, so no other brick can start there`;
  return [makeFinding('no-free-port', server, sentence, { SERVER: server })];
}

/** `by` is the server whose agent dropped them; null for the coordinator. */
export function droppedFinding(by: string | null, { sender, reason, count, problem }: Dropped): Finding {
  const code = reason === 'limit' ? 'limit-hit' : 'messages-dropped';
  const subject = by === null ? sender : `${by}: ${sender}`;
  const who = by === null ? '' : ` by the agent on ${by}`;
  const what = `${counted(count, 'message')} from ${sender} ${count === 1 ? 'was' : 'were'} dropped${who}`;
  return makeFinding(code, subject, `${what}; the last: ${problem}`);
}

const mostEntries = Object.entries(sectionValues).flatMap(([section, value]) =>
  'maxItems' in value && typeof value.maxItems === 'number'
    ? [[section as SectionName, value.maxItems] as const]
    : [],
);

/** A list that is cut off without a notice looks complete. Bricks that are missing in it are found by comparing it with the volumes. */
function findFullLists({ server, sections }: Report): Finding[] {
  return mostEntries.flatMap(([section, most]) => {
    const list = seen<unknown>(sections[section]);
    if (!Array.isArray(list) || list.length < most) return [];
    const unread = section === 'bricks' ? findUnreadBricks(sections) : null;
    if (unread?.length === 0) return [];
    const sentence =
      unread !== null
        ? `${server} has ${most + unread.length} bricks, but can report only ${most}: there is no data about ${listed(unread)}`
        : `${server} reports ${most} entries in its ${section}, the maximum: any others are not monitored`;
    return [makeFinding('partly-seen', `${server}/${section}`, sentence)];
  });
}

/** The paths of the bricks that volumes have on a server and that are missing in its report; null if its volumes are unknown. */
function findUnreadBricks({ gluster, bricks }: Report['sections']): string[] | null {
  const known = seen(gluster);
  if (known === null) return null;
  const reported = new Set((seen(bricks) ?? []).map(({ path }) => path));
  return known.volumes.flatMap((volume) =>
    volume.bricks.flatMap(({ peer, path }) => (peer === known.uuid && !reported.has(path) ? path : [])),
  );
}

// When a coordinator may be added or removed. Each function returns the reason against it; null if there is none.
import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { version } from '../../../shared/lib/version.ts';
import type { GroupMember } from '../../core/cluster/coordinator-group.ts';
import type { Coordinator, CoordinatorPlace, GroupToken } from '../../store/group.ts';
import { type CommonSettings, differingSettings } from '../common-settings.ts';
import type { Candidate } from './group-questions.ts';

/** As etcd recommends: each further member slows down every write. */
const mostCoordinators = 7;

export function isValidFor(
  { expiresAt, usedBy }: GroupToken,
  { name, host }: CoordinatorPlace,
  now: number,
): boolean {
  return now < expiresAt && (usedBy === null || (usedBy.name === name && usedBy.host === host));
}

/** `voters` are the coordinators that have joined, and the rest is of their leader. */
export function whyNotAdded(
  candidate: Omit<Candidate, 'secret'>,
  {
    voters,
    settings,
    etcdSeries,
  }: { voters: readonly CoordinatorPlace[]; settings: CommonSettings; etcdSeries?: number },
): string | null {
  const { name, host, etcdPort } = candidate.place;
  const same = voters.find(
    (each) => each.name === name || (each.host === host && each.etcdPort === etcdPort),
  );
  if (same !== undefined)
    return `there is already a coordinator ${same.name} at ${same.host}: run this on another host, set another group.name, or first run: mortar coordinator remove ${same.name}`;
  if (voters.length >= mostCoordinators) return `a group has at most ${mostCoordinators} coordinators`;
  if (voters.some((each) => isLoopbackAddress(each.host) !== isLoopbackAddress(host)))
    return `${name} at ${host} and the others cannot reach each other: check nats.host and join.address in coordinator.toml`;
  if (candidate.version !== version)
    return `${name} has Mortar ${candidate.version}, but the leader has ${version}: install the same version`;
  // A group that has run 3.5 may not be fit for 3.6 (etcd-version.ts).
  const fitting = etcdSeries === 4 ? [4, 5] : [etcdSeries];
  if (
    candidate.etcdSeries !== undefined &&
    etcdSeries !== undefined &&
    !fitting.includes(candidate.etcdSeries)
  )
    return `${name} has etcd 3.${candidate.etcdSeries}, but the leader has 3.${etcdSeries}: install that series`;
  const differing = differingSettings(settings, candidate.settings).filter(
    (each) => !candidate.open?.includes(each),
  );
  if (differing.length > 0)
    return `coordinator.toml of ${name} differs from that of the leader in ${differing.join(' and ')}: remove these settings there, and repeat the command, which then copies those of the leader`;
  return null;
}

/** Reasons that may pass within seconds: a coordinator that has just joined counts as offline until it has written to etcd. */
export function whyNotAddedYet(others: readonly Coordinator[], seen: readonly GroupMember[]): string | null {
  const busy = others.find(({ status }) => status !== 'member');
  if (busy !== undefined)
    return `${busy.name} is still ${busy.status}: wait for it, or run: mortar coordinator remove ${busy.name}`;
  const offline = others.find((each) => seen.some((one) => one.name === each.name && one.isOnline === false));
  if (offline === undefined) return null;
  return `the coordinator ${offline.name} is offline: start it, or first run: mortar coordinator remove ${offline.name}`;
}

export function whyNotRemoved(
  leaving: Coordinator,
  all: readonly Coordinator[],
  seen: readonly GroupMember[],
): string | null {
  if (leaving.status !== 'member') return null;
  const staying = all
    .filter(({ name, status }) => name !== leaving.name && status === 'member')
    .map(({ name }) => name);
  if (staying.length === 0) return `${leaving.name} is the only coordinator that can lead`;
  const unfit = staying.filter(
    (name) => !seen.some((each) => each.name === name && each.isOnline && each.problem === null),
  );
  if (unfit.length < staying.length / 2) return null;
  return `without ${leaving.name}, the working coordinators would be no majority: first repair or remove ${unfit.join(', ')}`;
}

// What runs in a member of a group: its replica, and the jobs that keep its membership and its database current.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { createPeriodic } from '../../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import type { ApiPort } from '../../core/cluster/coordinator-group.ts';
import type { Leadership } from '../../loop/leadership.ts';
import { carryNotifications, prepareState } from '../../store/replace-state.ts';
import type { LogPosition } from '../../store/writes.ts';
import { commonSettings } from '../common-settings.ts';
import { connectEtcd } from '../etcd-client.ts';
import { openEtcdLog } from '../etcd-log.ts';
import { etcdAccess } from '../etcd-server.ts';
import { createEtcdSpace } from '../etcd-space.ts';
import type { OwnMember } from '../own-member.ts';
import { createReplica } from '../replica.ts';
import { askPosition, downloadDatabases } from './database-copies.ts';
import { etcdMembers } from './etcd-members.ts';
import type { GroupHost } from './group-host.ts';
import { isRemoved } from './group-questions.ts';
import { prepareRemoval } from './open-state.ts';
import { hasOldKeys } from './renew-keys.ts';
import { settleMembers } from './settle-members.ts';

export interface MemberEdges {
  readonly stack: ReleaseStack;
  /** Undefined until the API listens, or if other hosts cannot reach it. */
  readonly api: () => ApiPort | undefined;
  /** Must end the process at once. */
  readonly onDeposed: (error: unknown) => never;
  /** Runs `change` while no other change of the members or of this host's state does. */
  readonly inTurn: <T>(change: () => T | Promise<T>) => Promise<T>;
}

const settleEveryMs = 1_000;
const askEveryMs = 3_000;
/** Each attempt makes the leader copy its databases. */
const downloadEveryMs = minuteMs;

export async function startMember(
  host: GroupHost,
  member: OwnMember,
  { stack, onDeposed, inTurn, api }: MemberEdges,
): Promise<Leadership> {
  const { config, store, clock, log, restart } = host;
  const { self, tls, coordinators } = member;
  const access = etcdAccess(config, tls);
  const etcd = etcdMembers(access);
  let nextDownloadAt = 0;
  let lastProblem = '';

  const names = (): string[] => coordinators().map(({ name }) => name);
  const changeLog = await openEtcdLog(self.name, access);
  const space = createEtcdSpace({ call: connectEtcd(access), changeLog, names, positionOf, clock, log });
  const leadership = createReplica({
    ...{ store, clock, log, onDeposed, names, changeLog },
    isFull: space.isFull,
    name: self.name,
    isLeaving: () => coordinators().some(({ name, status }) => name === self.name && status === 'leaving'),
    settings: () => commonSettings(host.running()),
    api,
    onOutdated(leader) {
      if (clock.elapsed() < nextDownloadAt) return;
      nextDownloadAt = Number.POSITIVE_INFINITY;
      inTurn(() => fetchCopy(leader)).catch((error: unknown) => {
        nextDownloadAt = clock.elapsed() + downloadEveryMs;
        report(error);
      });
    },
  });

  async function positionOf(name: string): Promise<LogPosition | null> {
    if (name === self.name) return store.sharedLog.position();
    const peer = coordinators().find((each) => each.name === name);
    return peer === undefined ? null : askPosition(peer, tls).catch(() => null);
  }

  async function fetchCopy(leader: string): Promise<void> {
    // An outdated list may not have the leader yet. A follower that is up to date has the same database.
    const current = leadership
      .group()
      .members.find(({ name, isOnline, lag }) => name !== self.name && isOnline && lag === 0);
    const source = [leader, current?.name].flatMap((wanted) =>
      coordinators().filter(({ name }) => name === wanted),
    )[0];
    if (source === undefined)
      throw new MortarError(
        'not-found',
        `the address of ${leader} is unknown: remove this coordinator and add it again`,
      );
    await prepareState(config.state_directory, 'databases', async (incoming) => {
      await downloadDatabases(source, tls, incoming);
      carryNotifications(incoming, store.localNotifications.loadNotifications());
    });
    restart(`it continues with a copy of the databases of ${source.name}`);
  }

  async function settle(): Promise<void> {
    const isSettled = coordinators().every(({ status }) => status === 'member');
    if (!isSettled && leadership.isLeading()) await inTurn(() => settleMembers(host, member, etcd));
    if (coordinators().length === 1) restart('its group has ended');
    else if (hasOldKeys(host)) restart('its group has new keys');
  }

  /** etcd tells a removed member nothing more, and the rest of an ended group only misses one. */
  async function noticeRemoval(): Promise<void> {
    const { members, hasMajority } = leadership.group();
    if (members.every(({ isOnline }) => isOnline) || !(await isRemoved(member, store, hasMajority))) return;
    await inTurn(async () => {
      await prepareRemoval(config.state_directory, log);
      restart('it was removed from its group');
    });
  }

  function report(error: unknown): void {
    if (error instanceof AssertionError) throw error;
    const problem = describeError(error);
    if (problem !== lastProblem) log.warn({ problem }, 'a change of the coordinators has to wait');
    lastProblem = problem;
  }

  for (const [periodMs, task] of [
    [settleEveryMs, settle],
    [askEveryMs, noticeRemoval],
    [askEveryMs, space.tend],
  ] as const) {
    const job = createPeriodic({ clock, periodMs, task, onError: report });
    job.start();
    // Without waiting for a download.
    stack.defer('the care of the group', () => void job.stop());
  }
  return leadership;
}

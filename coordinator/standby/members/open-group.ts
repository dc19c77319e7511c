// Wires everything about standby coordinators. For a single coordinator nothing runs: it only answers the requests that begin a group.

import { timingSafeEqual } from 'node:crypto';
import { describeError, errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { createInTurn } from '../../../shared/lib/in-turn.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { GroupMember } from '../../core/cluster/coordinator-group.ts';
import type { Leadership } from '../../loop/leadership.ts';
import { groupAdvice } from '../../store/group.ts';
import { type Questions, question } from '../../trust/join-questions.ts';
import type { GroupRequests } from '../group-requests.ts';
import { admitCoordinator, createGroupToken } from './admit-coordinator.ts';
import { type PeerAnswers, serveCopies } from './database-copies.ts';
import type { GroupHost } from './group-host.ts';
import {
  type Candidate,
  groupQuestion,
  type JoinAnswer,
  joinQuestion,
  proofOf,
  type RemovalQuestion,
  removalQuestion,
} from './group-questions.ts';
import { joinGroup } from './join-group.ts';
import { prepareRemoval } from './open-state.ts';
import { hasOldKeys } from './renew-keys.ts';
import { beginRemoval } from './settle-members.ts';
import { type MemberEdges, startMember } from './start-member.ts';

export interface OpenGroup {
  /** Undefined for a single coordinator. */
  readonly leadership: Leadership | undefined;
  readonly groupRequests: GroupRequests;
  readonly groupQuestions: Questions;
  readonly peerAnswers: PeerAnswers;
}

/** The time for the answer to the request that causes a restart. */
const answerMs = 300;
const mostWaiting = 20;

/** `stop` ends this process in order. `onOtherGroup` is called every few seconds while a group leads beside this coordinator. */
export async function openGroup(
  edges: Omit<GroupHost, 'restart'> &
    Omit<MemberEdges, 'inTurn'> & { stop: () => void; onOtherGroup: () => void },
): Promise<OpenGroup> {
  const { member, store, clock, log } = edges;
  const host: GroupHost = { ...edges, restart };
  let isRestarting = false;
  let waiting = 0;
  const enqueue = createInTurn();
  const leadership = member === null ? undefined : await startMember(host, member, { ...edges, inTurn });
  const seen = (): readonly GroupMember[] => leadership?.group().members ?? [];

  function restart(why: string): void {
    if (isRestarting) return;
    isRestarting = true;
    log.info({}, `this coordinator restarts, because ${why}`);
    clock.after(answerMs, edges.stop);
  }

  async function inTurn<T>(change: () => T | Promise<T>): Promise<T> {
    if (waiting >= mostWaiting)
      throw new MortarError('no-leader', 'too many changes of the coordinators are waiting');
    waiting += 1;
    return enqueue(() => {
      waiting -= 1;
      if (isRestarting) throw new MortarError('no-leader', 'the coordinator is restarting; try again');
      return change();
    });
  }

  async function admit(candidate: Candidate): Promise<JoinAnswer> {
    if (leadership?.isLeading() === false) {
      const leader = store.group.coordinators().find(({ name }) => name === leadership.group().leader);
      return { kind: 'later', why: 'the group has no leader', ...(leader && { leader }) };
    }
    try {
      return await inTurn(() => admitCoordinator(host, candidate, seen()));
    } catch (error) {
      if (errorCodeOf(error) !== 'no-leader') throw error;
      return { kind: 'later', why: describeError(error) };
    }
  }

  return {
    leadership,
    groupRequests: {
      list() {
        // A removal must not look complete before it is.
        if (hasOldKeys(host)) throw new MortarError('no-leader', 'the coordinator is restarting; try again');
        return store.group.coordinators();
      },
      createToken: (ttlMs, who) => inTurn(() => createGroupToken(host, ttlMs, who)),
      join: (token) => inTurn(() => joinGroup(host, token, leadership?.group().hasMajority ?? false)),
      remove: (name, who) => inTurn(() => beginRemoval(host, { name, who }, seen())),
    },
    groupQuestions: {
      [joinQuestion.path]: question(joinQuestion.body, admit),
      [removalQuestion.path]: question(removalQuestion.body, async (asked) => {
        const isRemoved = hasEndedFor(host, asked);
        if (!isRemoved && isBesideGroup(host, asked)) {
          if (mayGiveWay(host)) await inTurn(() => giveWay(host));
          else edges.onOtherGroup();
        }
        return { isRemoved };
      }),
      [groupQuestion.path]: question(groupQuestion.body, async () => ({ isMember: member !== null })),
    },
    peerAnswers: member === null ? {} : await serveCopies(host),
  };
}

/**
 * A restore cannot find a group whose members it does not know. They still call the address of their first member, and a coordinator that
 * was just restored there gives way. Whether the caller was removed, or its group has ended. A group that began after the last `restore
 * --alone` has inherited its time, so an old snapshot of this host cannot end it.
 */
function hasEndedFor(
  { store }: GroupHost,
  { identity, fingerprint, aloneSince = 0 }: RemovalQuestion,
): boolean {
  const { group } = store;
  if ([identity, fingerprint].some(group.hasEnded)) return true;
  return identity !== group.load()?.identity && aloneSince < group.aloneSince();
}

/** Whether the caller, whose group has not ended, is in a working group of this cluster that this single coordinator does not know. */
function isBesideGroup({ store }: GroupHost, { identity, proof }: RemovalQuestion): boolean {
  if (store.group.load() !== null || proof === undefined) return false;
  return timingSafeEqual(Buffer.from(proof), Buffer.from(proofOf(identity, store)));
}

/** A day after its restore, a coordinator has its own history, and only an operator can choose. */
function mayGiveWay({ store, clock }: GroupHost): boolean {
  return clock.now() - store.group.unsureSince() <= dayMs;
}

async function giveWay({ config, log, restart }: GroupHost): Promise<void> {
  const why = `it was restored from a backup of a cluster that now has a group of coordinators. ${groupAdvice}`;
  await prepareRemoval(
    config.state_directory,
    log,
    `this coordinator has set its state aside, because ${why}`,
  );
  restart(why);
}

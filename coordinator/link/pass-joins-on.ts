// Joining and renewing at any member of a group. A follower decides with its own database, and asks the leader only if something must be
// saved. So renewals need no majority, and wrong tokens cannot make the leader block a follower.
import { errorCodeOf, MortarError } from '../../shared/lib/errors.ts';
import type { JoinEndpoint } from '../../shared/protocol/joining.ts';
import { askCoordinator, askToLeave } from '../../shared/runtime/ask-coordinator.ts';
import { delay } from '../../shared/runtime/delay.ts';
import type { Membership } from '../loop/membership.ts';
import type { OwnMember } from '../standby/own-member.ts';
import type { Role } from './nats-cluster.ts';

/** A follower has a new token within half of this time. */
const catchUpMs = 1_000;

export type Joins = Pick<Membership, 'join' | 'renew' | 'leave'>;

interface JoinEdges {
  member: Pick<OwnMember, 'coordinators'>;
  role: Role;
  /** That of the certificate which all members show. */
  fingerprint: string;
}

/** All functions also throw MortarError('no-leader'). */
export function passJoinsOn(
  membership: Joins & Pick<Membership, 'reload'>,
  { member, role, fingerprint }: JoinEdges,
): Joins {
  async function answer<T>(here: () => Promise<T>, at: (door: JoinEndpoint) => Promise<T>): Promise<T> {
    if (!role.isLeading()) membership.reload();
    try {
      return await here();
    } catch (error) {
      if (errorCodeOf(error) !== 'no-leader') throw error;
    }
    const leader = member.coordinators().find(({ name }) => name === role.group().leader);
    if (leader === undefined) throw noLeader();
    return at({ host: leader.host, port: leader.joinPort, fingerprint }).catch((cause: unknown) => {
      throw errorCodeOf(cause) === 'order-refused' ? cause : noLeader(cause);
    });
  }

  return {
    async join(request) {
      if (!role.isLeading()) await delay(catchUpMs);
      return answer(
        () => membership.join(request),
        (door) => askCoordinator(door, '/join', request),
      );
    },
    renew: (request) =>
      answer(
        () => membership.renew(request),
        (door) => askCoordinator(door, '/renew', request),
      ),
    leave: (request) =>
      answer(
        () => membership.leave(request),
        (door) => askToLeave(door, request),
      ),
  };
}

function noLeader(cause?: unknown): MortarError {
  const sentence = 'this coordinator reaches no leader; try again when mortar status shows one';
  return new MortarError('no-leader', sentence, { cause });
}

// What coordinators ask at the join port, because they have no certificate of the group yet, or no longer one that counts. Like an agent, the
// caller recognises the cluster by the fingerprint of its certificate before it sends anything.

import { createHmac } from 'node:crypto';
import { type Static, type TSchema, Type } from 'typebox';
import { Compile } from 'typebox/compile';
import { MortarError } from '../../../shared/lib/errors.ts';
import { type JoinEndpoint, Refusal } from '../../../shared/protocol/joining.ts';
import { exchange, noCoordinator } from '../../../shared/runtime/ask-coordinator.ts';
import { Coordinator, CoordinatorPlace } from '../../store/group.ts';
import type { Store } from '../../store/open-store.ts';
import { fingerprintOf } from '../../trust/certificate.ts';
import { storedCertificate } from '../../trust/kept-certificate.ts';
import { MemberCredentials, type OwnMember } from '../own-member.ts';

export const joinQuestion = {
  path: '/coordinators/join',
  // The first one waits for the start of etcd.
  limitMs: 90_000,
  body: Type.Object({
    secret: Type.String({ maxLength: 64 }),
    place: CoordinatorPlace,
    version: Type.String({ maxLength: 100 }),
    settings: Type.Record(Type.String(), Type.String()),
    /** The N of its etcd 3.N. */
    etcdSeries: Type.Optional(Type.Integer()),
    /** The settings that it takes over from the leader. */
    open: Type.Optional(Type.Array(Type.String())),
  }),
  answer: Type.Union([
    Type.Object({ kind: Type.Literal('admitted'), leader: Coordinator, credentials: MemberCredentials }),
    Type.Object({ kind: Type.Literal('later'), leader: Type.Optional(CoordinatorPlace), why: Type.String() }),
  ]),
};
export type Candidate = Static<typeof joinQuestion.body>;
export type JoinAnswer = Static<typeof joinQuestion.answer>;

export const removalQuestion = {
  path: '/coordinators/removal',
  // Each start waits so long for a host that is down.
  limitMs: 2_000,
  body: Type.Object({
    identity: Type.String(),
    fingerprint: Type.String(),
    /** That of the caller's state. */
    aloneSince: Type.Optional(Type.Number()),
    /** From a member of a group that has its majority. */
    proof: Type.Optional(Type.String({ pattern: '^[0-9a-f]{64}$' })),
  }),
  answer: Type.Object({ isRemoved: Type.Boolean() }),
};
export type RemovalQuestion = Static<typeof removalQuestion.body>;

export const groupQuestion = {
  path: '/coordinators/group',
  limitMs: 3_000,
  body: Type.Object({}),
  answer: Type.Object({ isMember: Type.Boolean() }),
};

/** Shows that the caller has the private key of the cluster's certificate. */
export function proofOf(identity: string, store: Store): string {
  return createHmac('sha256', storedCertificate(store).keyPem).update(`group ${identity}`).digest('hex');
}

/**
 * `write` gets the address of this host in the connection. Throws MortarError: `conflict` with the reason of a refusal, `bad-output` if another
 * program or cluster answers, `command-failed` if none does.
 */
export async function askGroup<Body extends TSchema, Answer extends TSchema>(
  door: JoinEndpoint,
  { path, limitMs, answer }: { path: string; limitMs: number; body: Body; answer: Answer },
  write: (ownAddress: string) => Static<Body>,
): Promise<Static<Answer>> {
  const said = await exchange(door, 'POST', path, (ownAddress) => JSON.stringify(write(ownAddress)), limitMs);
  if (Compile(answer).Check(said)) return said as Static<Answer>;
  throw Compile(Refusal).Check(said) ? new MortarError('conflict', said.problem) : noCoordinator(door);
}

/** Whether any coordinator knows that `member` was removed, or that its group has ended. Neither is ever undone, so one answer is enough. */
export async function isRemoved(
  { identity, self, coordinators }: OwnMember,
  store: Store,
  hasMajority = false,
): Promise<boolean> {
  const others = coordinators().filter(({ fingerprint }) => fingerprint !== self.fingerprint);
  if (others.length === coordinators().length) return true;
  const fingerprint = fingerprintOf(storedCertificate(store).certificatePem);
  const answers = await Promise.allSettled(
    others.map(({ host, joinPort: port }) =>
      askGroup({ host, port, fingerprint }, removalQuestion, () => ({
        identity,
        fingerprint: self.fingerprint,
        aloneSince: store.group.aloneSince(),
        ...(hasMajority && { proof: proofOf(identity, store) }),
      })),
    ),
  );
  return answers.some((answer) => answer.status === 'fulfilled' && answer.value.isRemoved);
}

// A restore cannot find a group whose members it does not know. They still call the address of their first member, and a coordinator that was
// just restored there gives way.
import { timingSafeEqual } from 'node:crypto';
import { dayMs } from '../../../shared/lib/time.ts';
import { groupAdvice } from '../../store/group.ts';
import type { GroupHost } from './group-host.ts';
import { proofOf, type RemovalQuestion } from './group-questions.ts';
import { prepareRemoval } from './open-state.ts';

/**
 * Whether the caller was removed, or its group has ended. A group that began after the last `restore --alone` has inherited its time, so an
 * old snapshot of this host cannot end it.
 */
export function hasEndedFor(
  { store }: GroupHost,
  { identity, fingerprint, aloneSince = 0 }: RemovalQuestion,
): boolean {
  const { group } = store;
  if ([identity, fingerprint].some(group.hasEnded)) return true;
  return identity !== group.load()?.identity && aloneSince < group.aloneSince();
}

/** Whether the caller, whose group has not ended, is in a working group of this cluster that this single coordinator does not know. */
export function isBesideGroup({ store }: GroupHost, { identity, proof }: RemovalQuestion): boolean {
  if (store.group.load() !== null || proof === undefined) return false;
  return timingSafeEqual(Buffer.from(proof), Buffer.from(proofOf(identity, store)));
}

/** A day after its restore, a coordinator has its own history, and only an operator can choose. */
export function mayGiveWay({ store, clock }: GroupHost): boolean {
  return clock.now() - store.group.unsureSince() <= dayMs;
}

export async function giveWay({ config, log, restart }: GroupHost): Promise<void> {
  const why = `it was restored from a backup of a cluster that now has a group of coordinators. ${groupAdvice}`;
  await prepareRemoval(
    config.state_directory,
    log,
    `this coordinator has set its state aside, because ${why}`,
  );
  restart(why);
}

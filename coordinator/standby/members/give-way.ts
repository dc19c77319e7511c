// A restore cannot find a group whose members it does not know. They still call the address of their first member, and a coordinator that was
// just restored there gives way.
import { timingSafeEqual } from 'node:crypto';
import { dayMs } from '../../../shared/lib/time.ts';
import type { GroupHost } from './group-host.ts';
import { proofOf, type RemovalQuestion } from './group-questions.ts';
import { prepareRemoval } from './open-state.ts';
import { groupAdvice } from './running-group.ts';

/** Whether the caller is in a working group of this cluster that this restored coordinator does not know. After a day, it has its own history. */
export function isBesideGroup({ store, clock }: GroupHost, { identity, proof }: RemovalQuestion): boolean {
  const { load, hasEnded, unsureSince } = store.group;
  if (load() !== null || hasEnded(identity) || clock.now() - unsureSince() > dayMs) return false;
  return proof !== undefined && timingSafeEqual(Buffer.from(proof), Buffer.from(proofOf(identity, store)));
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

// Findings about the standby coordinators.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { CoordinatorGroup, GroupMember } from '../../cluster/coordinator-group.ts';
import { makeFinding } from '../make-finding.ts';

/** The smallest group whose majority survives the loss of one member. */
const enoughMembers = 3;

export function groupFindings(group: CoordinatorGroup): Finding[] {
  return [...findNoLeader(group), ...findTooFew(group), ...group.members.flatMap(findMissing)];
}

/** Such a group calls every few seconds while it has its majority. */
export function findSecondLeader(calledAt: number | undefined, now: number): Finding[] {
  if (calledAt === undefined || now - calledAt > minuteMs) return [];
  return [makeFinding('second-leader', 'coordinator', 'a group of coordinators manages this cluster too')];
}

function findNoLeader({ self, leader, hasMajority, isFull }: CoordinatorGroup): Finding[] {
  if (isFull === true)
    return [
      makeFinding('no-majority', self, 'etcd has raised the alarm NOSPACE, so Mortar changes nothing', {
        as: 'no-space',
      }),
    ];
  if (leader !== null) return [];
  const sentence = hasMajority
    ? 'no coordinator has taken over, so Mortar changes nothing'
    : `${self} reaches no majority of the coordinators, so it changes nothing`;
  return [makeFinding('no-majority', self, sentence, { as: hasMajority ? 'no-leader' : undefined })];
}

function findTooFew({ members }: CoordinatorGroup): Finding[] {
  if (members.length >= enoughMembers) return [];
  const sentence = `the group has ${members.length} of ${enoughMembers} coordinators: if one fails, Mortar changes nothing`;
  return [makeFinding('standby-missing', 'coordinators', sentence, { as: 'too-few' })];
}

function findMissing({ name, isOnline, problem, warning, otherSettings }: GroupMember): Finding[] {
  const found = (sentence: string, as?: string): Finding[] => [
    makeFinding('standby-missing', name, sentence, { as }),
  ];
  if (isOnline === false) return found(`the coordinator ${name} is offline`);
  if (problem !== null) return found(`the coordinator ${name} cannot take over: ${problem}`, 'stuck');
  if (otherSettings !== undefined) {
    const sections = otherSettings.join(' and ');
    return found(`coordinator.toml of ${name} differs from that of the leader in ${sections}`, 'settings');
  }
  return warning === undefined ? [] : found(`the standby ${name} has a problem: ${warning}`, 'warning');
}

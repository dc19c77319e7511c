// The columns of findings, their mutes and the targets of notifications, PURE.

import type { FindingName, ListedFinding } from '../../shared/model/findings/finding.ts';
import type { Mute } from '../../shared/model/findings/mute.ts';
import { severities } from '../../shared/model/findings/severity.ts';
import type { ListedTarget } from '../api/views/notification-view.ts';
import type { Field } from './field.ts';
import { stateField } from './field.ts';

export const findingFields: readonly Field<ListedFinding>[] = [
  { title: 'SEVERITY', words: severities, isRanked: true, value: ({ severity }) => severity },
  { title: 'CODE', names: 'code', value: ({ code }) => code },
  { title: 'SUBJECT', names: 'subject', canShrink: true, value: ({ subject }) => subject },
  { title: 'SINCE', kind: 'time', value: ({ since }) => since },
  { title: 'MUTED UNTIL', kind: 'time', canDrop: true, value: ({ mutedUntil }) => mutedUntil },
  {
    title: 'MESSAGE',
    isText: true,
    value: ({ sentence, causedBy }) =>
      causedBy === undefined ? sentence : `${sentence} (caused by ${findingNamesOf(causedBy)})`,
  },
];

export function findingNamesOf(findings: readonly FindingName[]): string {
  return findings.map(({ code, subject }) => `${code} ${subject}`).join(', ');
}

export const muteFields: readonly Field<Mute>[] = [
  { title: 'CODE', names: 'code', value: ({ code }) => code },
  { title: 'SUBJECT', names: 'item', canShrink: true, value: ({ subject }) => subject ?? 'all' },
  { title: 'EXPIRES', kind: 'time', value: ({ until }) => until },
  { title: 'CREATED BY', names: 'item', value: ({ by }) => by },
  { title: 'REASON', isText: true, value: ({ reason }) => reason },
];

export const targetFields: readonly Field<ListedTarget>[] = [
  { title: 'NAME', names: 'item', value: ({ name }) => name },
  { title: 'ADDRESS', canShrink: true, value: ({ address }) => address },
  { title: 'PENDING', kind: 'count', value: ({ waiting }) => waiting },
  { title: 'LAST DELIVERED', kind: 'time', value: ({ deliveredAt }) => deliveredAt },
  { title: 'FAILING SINCE', kind: 'time', value: ({ failingSince }) => failingSince },
  { title: 'ERROR', isText: true, value: ({ problem }) => problem },
  stateField(['ok', 'untested', 'incomplete', 'failing']),
];

// The columns of tokens and of the audit log, PURE.

import { accessRoles } from '../../shared/model/access-roles.ts';
import type { AuditView } from '../api/views/audit-view.ts';
import type { JoinTokenView } from '../api/views/join-token-view.ts';
import type { ListedToken } from '../api/views/token-view.ts';
import type { Field } from './field.ts';
import { stateField } from './field.ts';

export const tokenFields: readonly Field<ListedToken>[] = [
  { title: 'ID', names: 'item', value: ({ id }) => id },
  { title: 'NAME', names: 'item', value: ({ name }) => name },
  { title: 'ROLE', words: accessRoles, value: ({ role }) => role },
  { title: 'EXPIRES', kind: 'time', value: ({ expiresAt }) => expiresAt },
  { title: 'CREATED BY', names: 'item', canDrop: true, value: ({ createdBy }) => createdBy },
  stateField(['valid', 'expiring', 'expired']),
];

export const joinTokenFields: readonly Field<JoinTokenView>[] = [
  { title: 'ID', names: 'item', value: ({ id }) => id },
  { title: 'SERVER', names: 'item', value: ({ server }) => server ?? 'any new server' },
  { title: 'USES LEFT', kind: 'code', value: ({ usesLeft }) => usesLeft },
  { title: 'EXPIRES', kind: 'time', value: ({ expiresAt }) => expiresAt },
  { title: 'CREATED BY', names: 'item', canShrink: true, value: ({ madeBy }) => madeBy },
];

export type AuditEntry = AuditView['items'][number];

export const auditFields: readonly Field<AuditEntry>[] = [
  { title: 'WHEN', kind: 'time', value: ({ at }) => at },
  { title: 'CALLER', names: 'item', value: ({ who }) => who },
  { title: 'FROM', value: ({ address }) => address ?? 'coordinator host' },
  { title: 'REQUEST', isText: true, value: ({ method, path }) => `${method} ${path}` },
  { title: 'STATUS', kind: 'code', value: ({ status }) => status },
  { title: 'ERROR', isText: true, value: ({ problem }) => problem },
  { title: 'CHANGES', isText: true, isWide: true, value: ({ changes }) => changes?.join(', ') ?? null },
  { ...stateField(['done', 'refused', 'failed']), title: 'RESULT' },
  { title: 'ROLE', words: accessRoles, isOptional: true, value: ({ role }) => role },
];

// The audit log as the API returns it.
import { type Static, Type } from 'typebox';
import { AuditEntry } from '../../store/audit.ts';
import { Page } from './page.ts';
import { Standing, standing } from './standing.ts';

export const AuditView = Page(Type.Object({ ...AuditEntry.properties, standing: Standing }));
export type AuditView = Static<typeof AuditView>;

export function viewAuditEntry(entry: AuditEntry): AuditView['items'][number] {
  const { status, problem } = entry;
  const word =
    status >= 400 && status < 500 ? 'refused' : status >= 500 || problem !== null ? 'failed' : 'done';
  return { ...entry, standing: standing(word, word === 'done' ? 'good' : 'warning', { reason: problem }) };
}

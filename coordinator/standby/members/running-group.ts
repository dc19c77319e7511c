// A backup from before a group does not know of it, and would start a second coordinator with the same keys. So the restore asks the hosts that
// the backup names.
import { existsSync } from 'node:fs';
import { MortarError } from '../../../shared/lib/errors.ts';
import { hostsOfBackup } from '../../store/backup-hosts.ts';
import { groupAdvice, howToStartEmpty, memberFilePath } from '../../store/group.ts';
import { fingerprintOf } from '../../trust/certificate.ts';
import { askGroup, groupQuestion } from './group-questions.ts';

/** A restore ends the whole group, which is no remedy for one damaged member. Throws MortarError('conflict'). */
export function refuseGroupMember(directory: string): void {
  if (!existsSync(memberFilePath(directory))) return;
  throw new MortarError(
    'conflict',
    `this host is in a group of coordinators.\nTo end the group and continue here, stop the others and add --alone.\nIf they work, instead ${howToStartEmpty(directory)}.\nThen remove this host and add it again (mortar coordinator)`,
  );
}

/** Throws MortarError('conflict') if a member of a group shows the certificate of the backup `source`. */
export async function refuseBesideGroup(source: string): Promise<void> {
  const known = hostsOfBackup(source);
  if (known === null) return;
  const member = await Promise.any(
    known.hosts.map(async (host) => {
      const door = { host, port: known.joinPort, fingerprint: fingerprintOf(known.certificatePem) };
      const { isMember } = await askGroup(door, groupQuestion, () => ({}));
      return isMember ? host : Promise.reject();
    }),
  ).catch(() => null);
  if (member !== null)
    throw new MortarError(
      'conflict',
      `the cluster of ${source} now has a group of coordinators, which runs at ${member}. ${groupAdvice}`,
    );
}

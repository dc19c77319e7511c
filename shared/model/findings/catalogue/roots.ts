// Findings about the attributes of a volume's root and other directories.
import { minuteMs } from '../../../lib/time.ts';
import { byRepair, type FindingKind } from './finding-kind.ts';

/** The servers report a change of the root at different times. */
const graceMs = minuteMs;
const notCopied =
  'Bricks were added by hand, by an earlier release, or in an interrupted step. GlusterFS leaves them without some attributes of the root directory.';

export const aboutRoots = {
  'root-locked': {
    severity: 'warning',
    cause:
      'GlusterFS resets the owner and mode of the root directory when a volume gets its second subvolume. The old values are lost.',
    remedy:
      'On a mount of VOLUME, set the owner and mode of the mount point with chown and chmod. Then look for other directories that were reset: run find . -type d -perm 000 there.',
  },
  'root-acl-missing': {
    severity: 'warning',
    graceMs,
    cause: `${notCopied} Users who depend on the ACL cannot create some files, and do not see others.`,
    remedy:
      'Check that the ACL is still wanted: getfacl SOURCE on SERVER shows it (package acl). Then copy it.',
    on: 'SERVER',
    command:
      'mkdir -p /run/mortar-acl && mount -t glusterfs -o acl,root-squash=no localhost:/VOLUME /run/mortar-acl && mountpoint -q /run/mortar-acl && (cd SOURCE && getfattr -d -m ^system.posix_acl_ .) | (cd /run/mortar-acl && setfattr --restore=-); umount -l /run/mortar-acl',
  },
  'root-quota-missing': {
    severity: 'warning',
    graceMs,
    cause: `${notCopied} Clients can write beyond the quota on these subvolumes.`,
    remedy: 'Set the limit again, and also limit-objects if the root has one.',
    ...byRepair,
  },
  'acls-differ': {
    severity: 'warning',
    cause:
      'On added bricks, GlusterFS gives existing directories the default ACL of their parent. Other users may be able to read private files there.',
    remedy: 'Restore the ACLs that the first subvolume still has. Do this before you remove that subvolume.',
    ...byRepair,
  },
} as const satisfies Record<string, FindingKind>;

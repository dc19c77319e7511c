// The risks of steps that move files between subvolumes. No option of GlusterFS prevents these faults.
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { bricksOf, type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { movesFiles } from './check-move.ts';

export const risksOfEveryMove: readonly Risk[] = [
  // The setgid and sticky bits tell clients to write to both copies. chmod clears them, and the mover does not check.
  {
    code: 'writes-lost-after-chmod',
    sentence:
      'if a program runs chmod on a file that is being moved, GlusterFS can lose later writes to it without an error: pause programs that change permissions',
  },
  // While a file moves, a client sends each write to both copies. With O_APPEND, the new copy appends it even if it was already copied.
  {
    code: 'appends-repeated',
    sentence:
      'if a program appends to a file that is being moved, GlusterFS can store that write twice: pause such programs, for example loggers',
  },
  // The new copy is synced while it is still marked as a link. If the removal of that mark is lost, a lookup deletes it as a stale link.
  {
    code: 'files-lost-in-crash',
    sentence:
      'if a server crashes or loses power, GlusterFS can lose the last files that it moved, even with replicas: have a backup, or mount the bricks with the XFS option wsync',
  },
  // The source has not synced the deletion of its copy, which returns without the marks of a move.
  {
    code: 'files-duplicated-in-crash',
    sentence:
      'after a crash, the old copies of moved files can also return: check for names that are listed twice',
  },
];

export function moveRisks(steps: readonly Step[], cluster: Cluster): Risk[] {
  const moves = steps.filter(movesFiles);
  if (moves.length === 0) return [];
  const volumes = new Set(moves.flatMap(({ volumeId }) => volumeById(cluster, volumeId) ?? []));
  return [...risksOfEveryMove, ...riskOf('acls-inherited', warnOfAcls([...volumes]))];
}

/** Agents only report the ACLs of the root. */
function warnOfAcls(volumes: readonly ClusterVolume[]): string | null {
  const names = volumes
    .filter((whole) => bricksOf(whole).some(({ seen }) => (seen?.rootAclCount ?? 0) > 0))
    .map(({ volume }) => volume.name);
  const warning = `on ${listed(names)}, a moved file without an ACL gets the default ACL of its directory, which can give more users access: to list such files first, follow /usr/share/doc/mortar-cli/guide/permissions.md`;
  return names.length === 0 ? null : warning;
}

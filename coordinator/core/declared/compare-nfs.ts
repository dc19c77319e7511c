// Compares the NFS gateways of two declarations, for the review before the new one is applied.
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { listed } from '../cluster/wording.ts';
import type { DeclarationChange } from './declaration-change.ts';

type Declared = Pick<DeclaredCluster, 'nfs'> | null;

/** The change to the NFS gateways; null if there is none. */
export function compareNfs(before: Declared, after: Declared): DeclarationChange | null {
  const [old, now] = [before?.nfs, after?.nfs];
  const change = (kind: DeclarationChange['kind'], sentence: string) => ({ kind, subject: 'nfs', sentence });
  if (now === undefined)
    return old === undefined ? null : change('remove', 'NFS: shares are no longer exported to clients');
  const address = now.address === undefined ? '' : ` under the address ${now.address}`;
  if (old === undefined) return change('add', `NFS: ${listed(now.gateways)} export shares${address}`);
  const parts: string[] = [];
  if (old.gateways.join() !== now.gateways.join())
    parts.push(`the gateways ${listed(old.gateways)} become ${listed(now.gateways)}`);
  if (old.address !== now.address)
    parts.push(
      `the address ${old.address ?? 'of the first gateway'} becomes ${now.address ?? 'that of the first gateway'}`,
    );
  return parts.length === 0 ? null : change('change', `NFS: ${parts.join(', ')}`);
}

/** `nfs` if only `before` has gateways. Removing them disconnects clients, so it needs an explicit confirmation. */
export function leftOutNfs(before: Declared, after: Declared): string[] {
  return before?.nfs !== undefined && after?.nfs === undefined ? ['nfs'] : [];
}

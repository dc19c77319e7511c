// Compares the S3 gateways of two declarations, for the review before the new one is applied.
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { s3Endpoint } from '../../../shared/model/declared/declared-s3.ts';
import type { DeclarationChange } from './declaration-change.ts';

type Declared = Pick<DeclaredCluster, 's3' | 'servers'> | null;

/** The change to the S3 gateway; null if there is none. */
export function compareS3(before: Declared, after: Declared): DeclarationChange | null {
  const [old, now] = [describe(before), describe(after)];
  if (old === now) return null;
  if (now === null)
    return { kind: 'remove', subject: 's3', sentence: 'S3: shares no longer have S3 and Swift clients' };
  if (old === null) return { kind: 'add', subject: 's3', sentence: `S3: ${now} serves S3 and Swift clients` };
  return { kind: 'change', subject: 's3', sentence: `S3: the gateway ${old} becomes ${now}` };
}

/** `s3` if only `before` has a gateway. Removing it disconnects clients, so it needs an explicit confirmation. */
export function leftOutS3(before: Declared, after: Declared): string[] {
  return before?.s3 !== undefined && after?.s3 === undefined ? ['s3'] : [];
}

function describe(cluster: Declared): string | null {
  if (cluster?.s3 === undefined) return null;
  const { gateway, certificate } = cluster.s3;
  const own = certificate === undefined ? '' : `, with the certificate ${certificate}`;
  return `${gateway} (${s3Endpoint(cluster)}${own})`;
}

// Checks the S3 gateway in cluster.toml beyond its schema. It serves the objects of shares to S3 and Swift clients.

import { hostInUrl } from '../../lib/ip-address.ts';
import { type PlacedProblem, problemAt } from '../../lib/json-pointer.ts';
import { isWithin } from '../../lib/mount-table.ts';
import { mountsForS3 } from '../configuration/s3-content.ts';
import { glusterdPort } from '../mesh/roster.ts';
import type { DeclaredCluster } from './declared-cluster.ts';
import type { DeclaredS3 } from './declared-gateways.ts';
import { nfsPort, whyNoGateway } from './declared-nfs.ts';

/** Returns all problems of the table [s3]. Empty if it can be applied. */
export function s3Problems(
  cluster: Pick<DeclaredCluster, 'servers' | 'clients' | 'mounts' | 'firewall' | 'nfs' | 's3'>,
): PlacedProblem[] {
  const { s3, mounts = [] } = cluster;
  if (s3 === undefined) return [];
  const nested = mounts.flatMap(({ on, at }, index) => {
    if (!on.includes(s3.gateway) || !(isWithin(at, mountsForS3) || isWithin(mountsForS3, at))) return [];
    const why = `${s3.gateway} mounts the volumes of S3 on ${mountsForS3}: choose another directory`;
    return [{ pointer: `/mounts/${index}/at`, sentence: why }];
  });
  const problems = [...problemAt('/s3/gateway', whyNoGateway(s3.gateway, cluster)), ...nested];
  const service = serviceOnPort(s3, cluster);
  if (service !== null) {
    const why = `${s3.port} is the port of ${service} on ${s3.gateway}: choose another one`;
    problems.push({ pointer: '/s3/port', sentence: why });
  }
  if (s3.certificate !== undefined && s3.host === undefined)
    problems.push({ pointer: '/s3/certificate', sentence: 'set host, too: the name in the certificate' });
  return problems;
}

/**
 * The other service of the gateway that needs the port; null if there is none. After a boot, the service that starts first would get it, and
 * the firewall would open it for the clients of shares.
 */
function serviceOnPort(
  { gateway, port }: DeclaredS3,
  { firewall, nfs }: Pick<DeclaredCluster, 'firewall' | 'nfs'>,
): string | null {
  if (port === glusterdPort) return 'glusterd';
  if (port === nfsPort && nfs?.gateways.includes(gateway)) return 'NFS';
  return port === firewall?.nats_port && firewall.nats_on.includes(gateway) ? 'NATS' : null;
}

/** Returns the host and port for clients, such as `10.0.0.11:7483`. Null without a gateway. */
export function s3Endpoint({ s3, servers }: Pick<DeclaredCluster, 'servers' | 's3'>): string | null {
  const host = s3?.host ?? servers.find(({ name }) => name === s3?.gateway)?.address;
  return s3 === undefined || host === undefined ? null : `${hostInUrl(host)}:${s3.port}`;
}

/** For the shell of a client. */
export interface S3Commands {
  /** Stores the certificate of the gateway. Null if clients trust it already. */
  readonly certificate: string | null;
  readonly s3cmd: string;
  readonly swift: string;
  /** A profile for the AWS CLI and SDKs, in a file of its own: a repeated section would make ~/.aws/config unreadable. */
  readonly aws: string;
}

/** Returns the commands that set up clients for a key. `certificate` is the one that clients have to trust; null if they already do. */
export function s3Commands(
  endpoint: string,
  certificate: string | null,
  { accessKey, secret }: { readonly accessKey: string; readonly secret: string },
): S3Commands {
  const name = accessKey.replace(':', '-');
  const file = `~/${name}`;
  const pem = certificate === null ? null : file.replace('~', '$HOME').concat('.pem');
  const settings = [
    ...['[default]', `access_key = ${accessKey}`, `secret_key = ${secret}`],
    ...[`host_base = ${endpoint}`, `host_bucket = ${endpoint}`],
    ...(pem === null ? [] : [`ca_certs_file = ${pem}`]),
  ];
  const profile = [
    ...[`[profile ${name}]`, `aws_access_key_id = ${accessKey}`, `aws_secret_access_key = ${secret}`],
    ...[`endpoint_url = https://${endpoint}`, 'region = us-east-1'],
    ...(pem === null ? [] : [`ca_bundle = ${pem}`]),
    ...['s3 =', '  addressing_style = path', '  signature_version = s3v4'],
  ];
  // Before 2.13, as in Debian 12, the AWS CLI ignores the endpoint of a profile.
  const useProfile = `export AWS_CONFIG_FILE=$HOME/${name}.aws AWS_PROFILE=${name}\naws --endpoint-url 'https://${endpoint}' s3 ls`;
  const login = `export ST_AUTH=https://${endpoint}/auth/v1.0 ST_USER=${accessKey} ST_KEY=${secret}`;
  return {
    certificate: certificate === null ? null : `cat >${file}.pem <<END\n${certificate}END\n`,
    s3cmd: `(umask 077; cat >${file}.s3cfg) <<END\n${settings.join('\n')}\nEND\ns3cmd -c ${file}.s3cfg ls\n`,
    swift: `${login}${pem === null ? '' : ` OS_CACERT=${pem}`}\nswift stat\n`,
    aws: `(umask 077; cat >${file}.aws) <<END\n${profile.join('\n')}\nEND\n${useProfile}\n`,
  };
}

// Mortar's S3 service with the Swift of a distribution, on a local directory. It runs in the files of a lab server, but boots none.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { Agent } from 'node:https';
import { join } from 'node:path';
import { S3, type S3ClientConfig } from '@aws-sdk/client-s3';
import { freePort } from '../../../support/bus/nats-server-process.ts';
import { type Distribution, labRoot } from '../host/lab-record.ts';
import { provideImage } from '../servers/image.ts';
import { provideOptional } from '../servers/optional-packages.ts';
import { waitFor } from '../wait.ts';

/** One list for the tests of gateways, so that they share a layer. */
export const gatewayPackages = [
  ...['python3-swift', 'openssl', 's3cmd', 'python3-swiftclient'],
  ...['nfs-ganesha', 'nfs-ganesha-gluster', 'libnfs-utils'],
];

export const credentials = { accessKeyId: 'backups:laptop', secretAccessKey: 'c'.repeat(40) };

/** Python first compiles Swift, beside other labs. */
const startMs = 180_000;

export interface S3Gateway {
  readonly port: number;
  /** Trusts its certificate. */
  readonly agent: Agent;
  /** The AWS SDK with the address and key, and otherwise at its defaults. */
  client(settings?: S3ClientConfig): S3;
  stop(): Promise<void>;
}

/** Runs in namespaces of its own with the layers and the sources. Everything in them ends with the standard input. */
const script = `
mkdir upper work root
mount -t overlay s3-gateway -o "lowerdir=$1,upperdir=upper,workdir=work" root
mount -t proc proc root/proc
touch root/dev/null
mount --bind /dev/null root/dev/null
mkdir -p root/var/lib/mortar/s3 root/run/mortar-s3
install -d -o 65530 root/srv/backups root/srv/backups/swift
cp config.json root/var/lib/mortar/s3
cp -r "$2" root/opt/s3
env -i PATH=/usr/sbin:/usr/bin chroot root python3 /opt/s3/s3.py &
read -r _`;

export async function startS3Gateway(distribution: Distribution): Promise<S3Gateway> {
  const packages = await provideOptional(distribution, gatewayPackages);
  const layers = `${packages.host}:${await provideImage(distribution, () => undefined)}`;
  const directory = await mkdtemp(join(labRoot(), 's3-gateway-'));
  const [host, port, certificate] = ['127.0.0.1', await freePort(), '/var/lib/mortar/s3/own.pem'];
  const backups = { directory: '/srv/backups', allow: [host], keys: { laptop: credentials.secretAccessKey } };
  const config = { address: host, host, port, certificate, shares: { backups } };
  await writeFile(join(directory, 'config.json'), JSON.stringify(config));
  const sources = join(import.meta.dirname, '../../../../agent/s3');
  const child = spawn(
    'unshare',
    ['--mount', '--pid', '--fork', 'sh', '-euc', script, 'sh', layers, sources],
    {
      cwd: directory,
      stdio: ['pipe', 'inherit', 'inherit'],
    },
  );
  const ended = once(child, 'exit');
  const agent = new Agent({ keepAlive: true });
  const known = { endpoint: `https://${host}:${port}`, region: 'us-east-1', credentials };
  const gateway: S3Gateway = {
    port,
    agent,
    client: (settings) => new S3({ ...known, requestHandler: { httpsAgent: agent }, ...settings }),
    async stop() {
      agent.destroy();
      child.stdin.end();
      await ended;
      await rm(directory, { recursive: true });
    },
  };
  async function ask(): Promise<object> {
    agent.options.ca = await readFile(join(directory, 'upper', certificate));
    return gateway.client().listBuckets();
  }
  try {
    await waitFor('the S3 gateway', startMs, () => ask().catch(() => null));
    return gateway;
  } catch (error) {
    await gateway.stop();
    throw error;
  }
}

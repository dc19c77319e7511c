// What is wrong with a declared S3 gateway, and the commands for its clients.
import { expect, test } from 'vitest';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredS3 } from '../../../../shared/model/declared/declared-gateways.ts';
import { s3Commands, s3Endpoint, s3Problems } from '../../../../shared/model/declared/declared-s3.ts';
import { declare } from '../../../support/clusters/declare.ts';

const machines = declare({ alpha: '10.0.0.1 g1', gamma: 'fd00::3', 'client:web': '10.0.5.9' });
const withS3 = (s3: object) => ({ ...machines, s3: { port: 7483, ...s3 } as unknown as DeclaredS3 });

test.each([
  [{ gateway: 'alpha' }, []],
  [{ gateway: 'delta' }, ['/s3/gateway no server delta is declared; available: alpha, gamma']],
  [
    { gateway: 'web' },
    ['/s3/gateway web is a client, and a gateway needs glusterd: choose one of the servers'],
  ],
  [
    { gateway: 'alpha', certificate: '/etc/s3.pem' },
    ['/s3/certificate set host, too: the name in the certificate'],
  ],
])('%j has the problems %j', (s3, problems) => {
  expect(s3Problems(withS3(s3)).map(({ pointer, sentence }) => `${pointer} ${sentence}`)).toEqual(problems);
});

test.each([
  [24_007, 'alpha', ['24007 is the port of glusterd on alpha: choose another one']],
  [2049, 'alpha', ['2049 is the port of NFS on alpha: choose another one']],
  [7482, 'alpha', ['7482 is the port of NATS on alpha: choose another one']],
  [2049, 'gamma', []],
  [7482, 'gamma', []],
])('the port %i on %s has the problems %j', (port, gateway, sentences) => {
  const services = {
    nfs: { gateways: ['alpha'] },
    firewall: { allow: [], nats_on: ['alpha'], nats_port: 7482 },
  } as unknown as Pick<DeclaredCluster, 'firewall' | 'nfs'>;
  expect(s3Problems({ ...withS3({ gateway, port }), ...services })).toEqual(
    sentences.map((sentence) => ({ pointer: '/s3/port', sentence })),
  );
});

test.each(['/srv', '/srv/mortar-s3/films'])('the gateway cannot mount another volume on %s', (at) => {
  const mounts = [
    { volume: 'films', on: ['gamma'], at, options: [] },
    { volume: 'films', on: ['alpha'], at, options: [] },
  ] as unknown as NonNullable<DeclaredCluster['mounts']>;
  expect(s3Problems({ ...withS3({ gateway: 'alpha' }), mounts })).toEqual([
    {
      pointer: '/mounts/1/at',
      sentence: 'alpha mounts the volumes of S3 on /srv/mortar-s3: choose another directory',
    },
  ]);
});

test('clients use the declared name, or else the address of the gateway', () => {
  expect(s3Endpoint(withS3({ gateway: 'gamma' }))).toBe('[fd00::3]:7483');
  expect(s3Endpoint(withS3({ gateway: 'alpha', host: 's3.example.com' }))).toBe('s3.example.com:7483');
  expect(s3Endpoint(machines)).toBeNull();
});

test('the commands only mention a certificate that clients do not trust yet', () => {
  const key = { accessKey: 'backups:laptop', secret: 'secret' };
  const { certificate, s3cmd, swift, aws } = s3Commands('10.0.0.1:7483', 'PEM\n', key);
  expect(certificate).toBe('cat >~/backups-laptop.pem <<END\nPEM\nEND\n');
  expect(s3cmd).toContain('ca_certs_file = $HOME/backups-laptop.pem\n');
  expect(aws).toContain(
    'endpoint_url = https://10.0.0.1:7483\nregion = us-east-1\nca_bundle = $HOME/backups-laptop.pem\n',
  );
  expect(swift).toContain('OS_CACERT=$HOME/backups-laptop.pem');
  expect(Object.values(s3Commands('10.0.0.1:7483', null, key)).join()).not.toContain('.pem');
});

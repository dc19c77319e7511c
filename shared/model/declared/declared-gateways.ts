// The tables [nfs] and [s3] of cluster.toml.
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';
import { Described, Strict } from '../schema.ts';

/** Each gateway can serve all clients. More than two only help if several servers fail together. */
export const mostGateways = 8;

/** An IPv4 address with the length of its network. */
export const FloatingAddress = Type.String({ maxLength: 18, pattern: '^[0-9.]+/[0-9]{1,2}$' });

export const DeclaredNfs = Strict(
  {
    gateways: Type.Array(Described(ServerName, 'the canonical name of a declared server'), {
      minItems: 1,
      maxItems: mostGateways,
      description: `the servers that export shares with NFS, such as ["gluster1", "gluster2"], at most ${mostGateways}`,
    }),
    address: Type.Optional(
      Described(
        FloatingAddress,
        'an unused IPv4 address with the length of its network, such as "10.0.5.100/24": one of the gateways has it at any time',
      ),
    ),
  },
  { description: 'a table [nfs] with gateways, the servers that export shares with NFS' },
);
export type DeclaredNfs = Static<typeof DeclaredNfs>;

export const DeclaredS3 = Strict(
  {
    gateway: Described(
      ServerName,
      'the canonical name of the declared server that serves S3 and Swift clients',
    ),
    port: Type.Integer({
      minimum: 1_024,
      maximum: 32_767,
      default: 7_483,
      description: 'the port of the gateway for S3 and Swift, from 1024 to 32767',
    }),
    host: Type.Optional(
      Described(ServerName, 'the name by which clients reach the gateway, such as "s3.example.com"'),
    ),
    certificate: Type.Optional(
      Described(AbsolutePath, 'a PEM file on the gateway with a certificate for host, and its key'),
    ),
  },
  { description: 'a table [s3] with gateway, the server that serves S3 and Swift clients' },
);
export type DeclaredS3 = Static<typeof DeclaredS3>;

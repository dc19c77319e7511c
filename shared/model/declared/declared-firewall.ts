// The firewall in cluster.toml. The declared hosts have access to Gluster's ports, and so do the addresses and networks allowed here.
import { type Static, Type } from 'typebox';
import { ServerName } from '../names.ts';
import { Described, Strict } from '../schema.ts';

/** Networks of clients. More than a data centre has. */
const mostAllowed = 1_000;

export const DeclaredFirewall = Strict(
  {
    manage: Type.Boolean({
      default: true,
      description:
        'true (the default), or false as if there were no table [firewall]: Mortar’s rules go away',
    }),
    allow: Type.Array(
      Type.String({
        maxLength: 49,
        pattern: '^[0-9a-f.:]+(/[0-9]{1,3})?$',
        'x-kind': 'network',
        description: 'an address or a network, such as "10.0.0.0/24", IPv6 in lower case',
      }),
      {
        maxItems: mostAllowed,
        default: [],
        description: `who may reach Gluster’s ports in addition to the declared hosts: addresses and networks, such as ["10.0.0.0/24"], at most ${mostAllowed}`,
      },
    ),
    nats_on: Type.Array(Described(ServerName, 'the name of a declared host'), {
      maxItems: 16,
      default: [],
      description:
        'the declared hosts on which NATS runs, such as ["alpha"]: its port is closed to other hosts there as well',
    }),
    nats_port: Type.Integer({
      minimum: 1,
      maximum: 65_535,
      default: 7482,
      description: 'the port of NATS on these, 7482 by default, as that of the coordinator’s own',
    }),
  },
  {
    description:
      'a table [firewall]: an nftables table of Mortar’s own closes Gluster’s ports to other hosts; without it, Mortar changes no firewall',
  },
);
export type DeclaredFirewall = Static<typeof DeclaredFirewall>;

// The faults of the mesh simulation, with their effects and the expected conclusions.

import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { MeshWorld } from './mesh-world.ts';

export interface MeshFault {
  readonly what: string;
  strike(world: MeshWorld): void;
  /** Code and subject of all expected conclusions. */
  readonly concluded: readonly string[];
  /** Whether it runs with the unit tests. */
  readonly isQuick?: boolean;
}

const s = (index: number) => `gluster${index}` as ServerName;
const isOf =
  (first: number, last: number) =>
  (server: ServerName): boolean =>
    Number(server.slice(7)) >= first && Number(server.slice(7)) <= last;
const isFew = isOf(1, 4);

export const meshFaults: readonly MeshFault[] = [
  {
    what: 'a server dies',
    strike: ({ network }) => void network.down.add(s(7)),
    concluded: ['server-dead gluster7'],
    isQuick: true,
  },
  {
    what: 'a server loses the bus, and serves on',
    strike: ({ network }) => void network.offBus.add(s(7)),
    concluded: ['server-off-bus gluster7'],
    isQuick: true,
  },
  {
    what: 'a server loses the bus, and its glusterd ends',
    strike({ network }) {
      network.offBus.add(s(7));
      network.listens = (server, port) => server !== s(7) || port !== glusterdPort;
    },
    concluded: ['server-off-bus gluster7'],
  },
  {
    what: 'an agent stands still',
    strike: (world) => world.pause(s(7), 60_000),
    concluded: ['server-off-bus gluster7'],
  },
  {
    what: 'one server cannot reach one other',
    strike({ network }) {
      network.passes = (from, to) => !(from === s(3) && to === s(7));
    },
    concluded: ['path-blocked gluster7'],
    isQuick: true,
  },
  {
    what: 'two servers cannot reach each other',
    strike({ network }) {
      network.passes = (from, to) =>
        !([s(3), s(7)].includes(from) && [s(3), s(7)].includes(to) && from !== to);
    },
    concluded: ['path-blocked gluster7'],
  },
  {
    what: 'nothing that a server sends gets through',
    strike({ network }) {
      network.passes = (from, to) => from !== s(3) || to === s(3);
    },
    concluded: ['path-blocked gluster3'],
  },
  {
    what: 'a server lets no server in',
    strike({ network }) {
      network.passes = (from, to) => to !== s(7) || from === s(7);
    },
    concluded: ['path-blocked gluster7'],
  },
  {
    what: 'a server cannot reach itself',
    strike({ network }) {
      network.passes = (from, to) => !(from === s(7) && to === s(7));
    },
    concluded: ['own-address-blocked gluster7'],
  },
  {
    what: 'a brick port is closed to one server',
    strike({ network }) {
      network.passes = (from, to, port) => !(from === s(3) && to === s(7) && port !== glusterdPort);
    },
    concluded: ['brick-port-blocked gluster7'],
  },
  {
    what: 'on one server a name means another server',
    strike({ network }) {
      network.resolves = (observer, name) => (observer === s(3) && name === s(7) ? s(9) : name);
    },
    concluded: ['name-disagrees gluster7'],
    isQuick: true,
  },
  {
    what: 'the storage network splits, and the bus does not',
    strike({ network }) {
      network.passes = (from, to) => isFew(from) === isFew(to);
    },
    concluded: ['network-split gluster1'],
    isQuick: true,
  },
  {
    what: 'a few servers are cut off from everything',
    strike({ network }) {
      network.passes = (from, to) => isFew(from) === isFew(to);
      for (const server of [1, 2, 3, 4]) network.offBus.add(s(server));
    },
    concluded: ['network-split gluster1'],
  },
  {
    what: 'a server is cut off from the storage network alone',
    strike({ network }) {
      network.passes = (from, to) => from === to || (from !== s(7) && to !== s(7));
    },
    concluded: ['network-split gluster7'],
  },
];

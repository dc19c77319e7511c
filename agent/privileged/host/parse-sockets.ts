// Parses the kernel's table of TCP sockets (proc(5), /proc/net/tcp). Addresses are 32-bit words in host byte order, which is little-endian
// on all platforms supported here.
import { SocketAddress } from 'node:net';

export interface ListeningSocket {
  protocol: 'tcp' | 'tcp6';
  address: string;
  port: number;
  inode: number;
}

export interface Connection {
  /** The local port. */
  port: number;
  /** The remote address; an IPv4 address in an IPv6 socket is returned as IPv4. */
  peer: string;
}

export interface RemoteEnd {
  address: string;
  port: number;
}

/** The states 0A and 01 are TCP_LISTEN and TCP_ESTABLISHED of the kernel's tcp_states.h. */
const listeningLine = /: (\w+):(\w+) \S+ 0A(?: +\S+){5} +(\d+)/g;
const queueLine = /: \w+:(\w+) \S+ 0A \w+:(\w+)/g;
const establishedLine = /: \w+:(\w+) (\w+):\w+ 01 /g;
const remoteEndLine = / (\w+):(\w+) 01(?: +\S+){5} +(\d+)/g;

/** Returns the listening sockets in the text of /proc/net/tcp or tcp6. Invalid lines are skipped. */
export function parseListeningSockets(text: string, protocol: 'tcp' | 'tcp6'): ListeningSocket[] {
  return [...text.matchAll(listeningLine)].flatMap(([, hexAddress = '', hexPort = '', inode]) => {
    const address = addressOf[protocol](hexAddress);
    const port = Number.parseInt(hexPort, 16);
    return address !== null && port > 0 ? { protocol, address, port, inode: Number(inode) } : [];
  });
}

/** Returns the listening ports in the same text on which at least `least` connections wait to be accepted. */
export function parseQueuedPorts(text: string, least: number): Set<number> {
  const queued = text.matchAll(queueLine).filter(([, , count = '']) => Number.parseInt(count, 16) >= least);
  return new Set(queued.map(([, port = '']) => Number.parseInt(port, 16)));
}

/** Returns the local ports of all sockets in the same text, whatever their state. */
export function parseLocalPorts(text: string): Set<number> {
  return new Set(text.matchAll(/: \w+:(\w+) /g).map(([, port = '']) => Number.parseInt(port, 16)));
}

/** Returns the connections in the same text, whichever side opened them. */
export function parseConnections(text: string, protocol: 'tcp' | 'tcp6'): Connection[] {
  // Each client has a connection to each brick, so most addresses occur many times.
  const peers = new Map<string, string | undefined>();
  const connections: Connection[] = [];
  for (const [, hexPort = '', hexPeer = ''] of text.matchAll(establishedLine)) {
    if (!peers.has(hexPeer)) peers.set(hexPeer, peerOf(hexPeer, protocol));
    const peer = peers.get(hexPeer);
    const port = Number.parseInt(hexPort, 16);
    if (peer !== undefined && port > 0) connections.push({ port, peer });
  }
  return connections;
}

/** Returns the other ends of the connected ones among the sockets `inodes`, in the text of either table or both. */
export function parseRemoteEnds(text: string, inodes: ReadonlySet<number>): Map<number, RemoteEnd> {
  const ends = new Map<number, RemoteEnd>();
  for (const [, hexPeer = '', hexPort = '', inode] of text.matchAll(remoteEndLine)) {
    if (!inodes.has(Number(inode))) continue;
    const address = peerOf(hexPeer, 'tcp') ?? peerOf(hexPeer, 'tcp6');
    if (address !== undefined) ends.set(Number(inode), { address, port: Number.parseInt(hexPort, 16) });
  }
  return ends;
}

function peerOf(hex: string, protocol: 'tcp' | 'tcp6'): string | undefined {
  return addressOf[protocol](hex)?.replace(/^::ffff:(?=\d+\.)/, '');
}

const addressOf = { tcp: addressOf4, tcp6: addressOf6 };

function addressOf4(hex: string): string | null {
  const bytes = Buffer.from(hex, 'hex');
  return bytes.length === 4 ? [...bytes].reverse().join('.') : null;
}

function addressOf6(hex: string): string | null {
  const bytes = Buffer.from(hex, 'hex');
  if (bytes.length !== 16) return null;
  bytes.swap32();
  const groups: string[] = [];
  for (let at = 0; at < 16; at += 2) groups.push(bytes.readUInt16BE(at).toString(16));
  // SocketAddress returns the short form, which other programs print too.
  return new SocketAddress({ address: groups.join(':'), family: 'ipv6' }).address;
}

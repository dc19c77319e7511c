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

/** TCP_LISTEN and TCP_ESTABLISHED of the kernel's tcp_states.h. */
const [listening, established] = ['0A', '01'];

/** Returns the listening sockets in the text of /proc/net/tcp or tcp6. Invalid lines are skipped. */
export function parseListeningSockets(text: string, protocol: 'tcp' | 'tcp6'): ListeningSocket[] {
  return linesIn(text, listening).flatMap((fields) => {
    const local = endOf(fields[1], protocol);
    const inode = Number(fields[9]);
    return local === null || !Number.isSafeInteger(inode) ? [] : [{ protocol, ...local, inode }];
  });
}

/** Returns the connections in the same text, whichever side opened them. */
export function parseConnections(text: string, protocol: 'tcp' | 'tcp6'): Connection[] {
  return linesIn(text, established).flatMap((fields) => {
    const [local, remote] = [endOf(fields[1], protocol), endOf(fields[2], protocol)];
    if (local === null || remote === null) return [];
    return [{ port: local.port, peer: remote.address.replace(/^::ffff:(?=\d+\.)/, '') }];
  });
}

function linesIn(text: string, state: string): string[][] {
  const lines = text.split('\n').slice(1);
  return lines.map((line) => line.trim().split(/\s+/)).filter((fields) => fields[3] === state);
}

function endOf(
  field: string | undefined,
  protocol: 'tcp' | 'tcp6',
): { address: string; port: number } | null {
  const [hexAddress = '', hexPort = ''] = (field ?? '').split(':');
  const port = Number.parseInt(hexPort, 16);
  const address = protocol === 'tcp' ? addressOf4(hexAddress) : addressOf6(hexAddress);
  return address !== null && port > 0 ? { address, port } : null;
}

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

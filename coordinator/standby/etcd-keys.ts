// The keys of the shared log in etcd, and the parts of transactions on them. Coordinators of different versions use them together.
import type { RangeAnswer } from './etcd-client.ts';

export const keys = {
  /** The prefix of everything but the entries. */
  state: 'state/',
  identity: 'state/identity',
  head: 'state/head',
  /** The name of the leader. It ends with the lease, and its creation is the fence of each write. */
  leader: 'state/leader',
  members: 'state/members/',
  /** Each ends with a lease of its coordinator. */
  online: 'state/online/',
  entries: 'log/',
  /** Never has a value that matters. */
  scratch: 'scratch',
} as const;

export function entryKey(number: number): string {
  return `${keys.entries}${String(number).padStart(16, '0')}`;
}

function encode(value: string | Uint8Array): string {
  return Buffer.from(value).toString('base64');
}

/** From the key `first` until before `end`. The default selects the keys with the prefix `first`, since all keys are ASCII. */
export function keyRange(first: string, end = `${first}\x7f`): object {
  return { key: encode(first), range_end: encode(end) };
}

export function put(key: string, value: string | Uint8Array, lease?: string): object {
  return { request_put: { key: encode(key), value: encode(value), lease } };
}

export function hasValue(key: string, value: string): object {
  return { key: encode(key), target: 'VALUE', result: 'EQUAL', value: encode(value) };
}

export function wasCreatedAt(key: string, revision: string): object {
  return { key: encode(key), target: 'CREATE', result: 'EQUAL', create_revision: revision };
}

export function isAbsent(key: string): object {
  return wasCreatedAt(key, '0');
}

/** By key, in their order. */
export function valuesIn({ kvs = [] }: RangeAnswer): Map<string, Buffer> {
  return new Map(kvs.map(({ key, value = '' }) => [atob(key), Buffer.from(value, 'base64')]));
}

// Sets and reads owner, mode, ACLs, capabilities and extended attributes, each as a short text.
import { type BigIntStats, chmodSync, chownSync, statSync } from 'node:fs';
import { type Aspect, none, type Seen } from './change.ts';
import { getAttribute, listAttributes, setAttribute } from './system-calls.ts';

interface Attribute {
  readonly name: string;
  encode(value: string, path: string): Buffer;
  decode(bytes: Buffer): string;
}

/** By their bit in the kernel's format. An ID follows `user` and `group`. */
const tags = ['owner', 'user', 'owning group', 'group', 'mask', 'other'];
const noId = 0xffff_ffff;
const aclVersion = 2;

const stored: Readonly<Partial<Record<Aspect, Attribute>>> = {
  // Three of its entries are the mode, so they are left to that aspect.
  ACL: {
    name: 'system.posix_acl_access',
    encode(value, path) {
      const { mode } = statSync(path);
      return encodeAcl(`owner=${(mode >> 6) & 7},${value},mask=${(mode >> 3) & 7},other=${mode & 7}`);
    },
    decode: (bytes) => decodeAcl(bytes).slice(1, -2).join(),
  },
  'default ACL': {
    name: 'system.posix_acl_default',
    encode: encodeAcl,
    decode: (bytes) => decodeAcl(bytes).join(),
  },
  capabilities: {
    name: 'security.capability',
    encode: (value) => Buffer.from(value, 'hex'),
    decode: (bytes) => bytes.toString('hex'),
  },
};

export function setAspect(path: string, aspect: Aspect, value: string): void {
  if (aspect === 'owner') chownSync(path, ...(value.split(':').map(Number) as [number, number]));
  else if (aspect === 'mode') chmodSync(path, value);
  else {
    const { name = aspect, encode = (text: string) => Buffer.from(text) } = stored[aspect] ?? {};
    setAttribute(path, name, value === none ? null : encode(value, path));
  }
}

export function readAspects(path: string, { uid, gid, mode }: BigIntStats): Seen['aspects'] {
  const attributes = listAttributes(path).flatMap((name) => {
    if (name.startsWith('user.')) return [[name, getAttribute(path, name).toString()]];
    const [aspect, known] = Object.entries(stored).find(([, each]) => each?.name === name) ?? [];
    return known ? [[aspect, known.decode(getAttribute(path, name))]] : [];
  });
  return { owner: `${uid}:${gid}`, mode: (mode & 0o7777n).toString(8), ...Object.fromEntries(attributes) };
}

/** `text` is like `owner=7,user:1001=6,owning group=4,mask=6,other=0`. */
function encodeAcl(text: string): Buffer {
  const words = text.split(',').flatMap((entry) => {
    const [who = '', permissions] = entry.split('=');
    const [tag = '', id = noId] = who.split(':');
    return [(1 << tags.indexOf(tag)) | (Number(permissions) << 16), Number(id)];
  });
  return Buffer.from(Uint32Array.of(aclVersion, ...words).buffer);
}

function decodeAcl(bytes: Buffer): string[] {
  return Array.from({ length: (bytes.length - 4) / 8 }, (_, n) => {
    const entry = bytes.subarray(4 + 8 * n);
    const tag = tags[Math.log2(entry.readUInt16LE())];
    return `${tag}${tag === 'user' || tag === 'group' ? `:${entry.readUInt32LE(4)}` : ''}=${entry.readUInt16LE(2)}`;
  });
}

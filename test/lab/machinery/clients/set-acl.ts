// Servers of the lab have no setfacl.

const tags: Readonly<Record<string, readonly [own: number, named: number]>> = {
  u: [1, 2],
  g: [4, 8],
  m: [16, 16],
  o: [32, 32],
};

/** The start of a command that sets an ACL, such as `u::6,u:1005:4,g::0,m::4,o::0`. Its entries must be in this order. */
export function setAcl(acl: string, kind: 'access' | 'default' = 'access'): string {
  const entries = acl.split(',').map((entry) => {
    const [letter = '', id = '', rights] = entry.split(':');
    const bytes = Buffer.alloc(8);
    bytes.writeUInt16LE(tags[letter]?.[id === '' ? 0 : 1] ?? 0);
    bytes.writeUInt16LE(Number(rights), 2);
    bytes.writeInt32LE(id === '' ? -1 : Number(id), 4);
    return bytes.toString('hex');
  });
  return `setfattr -n system.posix_acl_${kind} -v 0x02000000${entries.join('')}`;
}

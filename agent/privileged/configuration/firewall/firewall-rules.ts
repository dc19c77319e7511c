// Generates Mortar's nftables table. PURE. It filters only the first packet of TCP connections to the protected ports. Broader rules would
// have to know what else runs here, and stateful rules would make the kernel track all connections. Blocked packets are dropped, not
// rejected, because the mesh counts a rejection as a response.
import type { FirewallContent } from '../../../../shared/model/configuration/bundle.ts';
import { nfsPort } from '../../../../shared/model/declared/declared-nfs.ts';
import type { PortRange } from '../../gluster/glusterd-ports.ts';

export interface FirewallRules {
  /** Allowed addresses and networks, sorted. */
  readonly allow: readonly string[];
  /** Sorted, without adjacent or overlapping ranges. */
  readonly ports: readonly PortRange[];
  /** The ports of a gateway for clients of shares, each with the addresses and networks that have access, sorted. */
  readonly gates: readonly {
    readonly name: string;
    /** The name of its sets without the address family. */
    readonly set: string;
    readonly port: number;
    readonly allow: readonly string[];
  }[];
}

export const tableName = 'inet mortar';

/** Returns the rules for `content` on a server whose Gluster uses the ports `gluster`. */
export function rulesOf(content: FirewallContent, gluster: readonly PortRange[]): FirewallRules {
  const nats: PortRange[] = content.natsPort === null ? [] : [[content.natsPort, content.natsPort]];
  const { allow, nfs, s3 } = content;
  const gates = [
    ...(nfs === undefined ? [] : [{ name: 'nfs', set: 'nfs', port: nfsPort, allow: nfs }]),
    ...(s3 === undefined ? [] : [{ name: 's3', set: 's3_', ...s3 }]),
  ];
  return { allow, ports: joinRanges([...(content.gluster ? gluster : []), ...nats]), gates };
}

/** Returns the table as input for nft. Its output is the same except for details that depend on the version. */
export function renderRules({ allow, ports, gates }: FirewallRules): string {
  const ranges = ports.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(', ');
  const first = 'tcp flags & (fin | syn | rst | ack) == syn';
  return [
    `table ${tableName} {`,
    ...sets('allowed', allow),
    ...gates.flatMap(({ set, allow: clients }) => sets(set, clients)),
    '\tchain input {',
    '\t\ttype filter hook input priority filter - 10; policy accept;',
    `\t\t${first} tcp dport { ${ranges} } jump strangers`,
    ...gates.map(({ name, port }) => `\t\t${first} tcp dport ${port} jump ${name}_clients`),
    '\t}',
    ...chain('strangers', 'allowed'),
    ...gates.flatMap(({ name, set }) => chain(`${name}_clients`, set)),
    '}',
  ]
    .map((line) => `${line}\n`)
    .join('');
}

/** Returns a set for each address family, because a set has only one. */
function sets(name: string, networks: readonly string[]): string[] {
  const set = (family: 4 | 6): string[] => {
    const elements = networks.filter((each) => each.includes(':') === (family === 6));
    return [
      `\tset ${name}${family} {`,
      `\t\ttype ipv${family}_addr`,
      '\t\tflags interval',
      ...(elements.length === 0 ? [] : [`\t\telements = { ${elements.join(', ')} }`]),
      '\t}',
    ];
  };
  return [...set(4), ...set(6)];
}

/** Returns a chain that only accepts the addresses in the sets `allowed`. */
function chain(name: string, allowed: string): string[] {
  return [
    `\tchain ${name} {`,
    // Connections of a server to its own address use lo.
    '\t\tiif "lo" accept',
    `\t\tip saddr @${allowed}4 accept`,
    `\t\tip6 saddr @${allowed}6 accept`,
    '\t\tdrop',
    '\t}',
  ];
}

/** Returns one nft transaction: it installs the table of `text`, or changes nothing if `text` has an error. */
export function transactionOf(text: string, table = tableName): string {
  return `add table ${table}\ndelete table ${table}\n${text}`;
}

function joinRanges(ranges: readonly PortRange[]): PortRange[] {
  const joined: PortRange[] = [];
  for (const [from, to] of [...ranges].sort((a, b) => a[0] - b[0])) {
    const last = joined.at(-1);
    if (last === undefined || from > last[1] + 1) joined.push([from, to]);
    else joined[joined.length - 1] = [last[0], Math.max(last[1], to)];
  }
  return joined;
}

// The text of Mortar's table: that real nft takes it is shown in the lab.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  renderRules,
  rulesOf,
  transactionOf,
} from '../../../../../agent/privileged/configuration/firewall/firewall-rules.ts';

const gluster = [[24_007, 24_007] as const, [49_152, 60_999] as const];
const content = { allow: ['10.0.0.0/24', '10.0.1.5', 'fd00::/64'], gluster: true, natsPort: null };

test('a server’s table closes the ports of Gluster to all other addresses', () => {
  expect(renderRules(rulesOf(content, gluster))).toBe(`table inet mortar {
	set allowed4 {
		type ipv4_addr
		flags interval
		elements = { 10.0.0.0/24, 10.0.1.5 }
	}
	set allowed6 {
		type ipv6_addr
		flags interval
		elements = { fd00::/64 }
	}
	chain input {
		type filter hook input priority filter - 10; policy accept;
		tcp flags & (fin | syn | rst | ack) == syn tcp dport { 24007, 49152-60999 } jump strangers
	}
	chain strangers {
		iif "lo" accept
		ip saddr @allowed4 accept
		ip6 saddr @allowed6 accept
		drop
	}
}
`);
});

test('a set without elements says nothing of them', () => {
  const text = renderRules(rulesOf({ ...content, allow: ['10.0.0.1'] }, gluster));
  expect(text.match(/elements/g)).toHaveLength(1);
});

test('a machine that only runs NATS protects that port alone', () => {
  expect(rulesOf({ ...content, gluster: false, natsPort: 4222 }, gluster).ports).toEqual([[4222, 4222]]);
});

test('ports that touch or lie in each other are one range, whatever they are', async () => {
  const port = fc.integer({ min: 1, max: 65_535 });
  const range = fc.tuple(port, port).map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const);
  await fc.assert(
    fc.property(fc.array(range, { minLength: 1, maxLength: 6 }), fc.option(port), (ranges, natsPort) => {
      const { ports } = rulesOf({ ...content, natsPort }, ranges);
      const all = [...ranges, ...(natsPort === null ? [] : [[natsPort, natsPort] as const])];
      const has = (set: readonly (readonly [number, number])[], each: number) =>
        set.some(([from, to]) => from <= each && each <= to);
      for (const [from, to] of all)
        for (const each of [from - 1, from, to, to + 1]) expect(has(ports, each)).toBe(has(all, each));
      for (const [index, [from]] of ports.entries())
        if (index > 0) expect(from).toBeGreaterThan((ports[index - 1]?.[1] ?? 0) + 1);
    }),
  );
});

test('a transaction takes the old table away in the same breath', () => {
  expect(transactionOf('x')).toBe('add table inet mortar\ndelete table inet mortar\nx');
});

test('the S3 gateway opens its port to the clients of shares alone, beside NFS', () => {
  const s3 = { port: 7483, allow: ['10.0.6.0/24'] };
  const text = renderRules(rulesOf({ ...content, nfs: ['10.0.5.0/24'], s3 }, gluster));
  expect(text).toContain('tcp dport 7483 jump s3_clients');
  expect(text).toMatch(/set s3_4 \{[^}]*elements = \{ 10\.0\.6\.0\/24 \}/);
  expect(text).toMatch(/chain s3_clients \{\n\t\tiif "lo" accept\n\t\tip saddr @s3_4 accept\n[^}]*drop\n/);
});

test('a gateway opens NFS to the clients of shares alone', () => {
  const text = renderRules(rulesOf({ ...content, nfs: ['10.0.5.0/24'] }, gluster));
  expect(text).toContain('tcp dport 2049 jump nfs_clients');
  expect(text).toMatch(/set nfs4 \{[^}]*elements = \{ 10\.0\.5\.0\/24 \}/);
  expect(text).toMatch(/chain nfs_clients \{\n\t\tiif "lo" accept\n\t\tip saddr @nfs4 accept\n[^}]*drop\n/);
});

// Who may reach whom, from what is declared.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { contentFor, wantedContent } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import { unknownVolumes } from '../../../../coordinator/core/configuration/compile-mounts.ts';
import { compileFirewall } from '../../../../coordinator/core/configuration/firewall-allow-list.ts';
import {
  formatNetwork,
  isWithinNetwork,
  type Network,
  parseNetwork,
} from '../../../../shared/lib/ip-network.ts';
import type { DeclaredFirewall } from '../../../../shared/model/declared/declared-firewall.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { emptyLiveState } from '../../../support/clusters/empty-live-state.ts';

const three = declare({ alpha: '10.0.0.1', beta: 'fd00:0::2', 'client:web': '10.0.1.9' });
const withFirewall = (firewall: Partial<DeclaredFirewall>) => ({
  ...three,
  firewall: { manage: true, allow: [], nats_on: [], nats_port: 4222, ...firewall },
});
const [alpha, web] = ['alpha' as ServerName, 'web' as ServerName];
const of = (firewall: Partial<DeclaredFirewall>, machine = alpha) =>
  compileFirewall(withFirewall(firewall))(machine);

test('without the table, and where it is not to be managed, no machine gets anything', () => {
  expect(compileFirewall(three)(alpha)).toBeUndefined();
  expect(of({ manage: false })).toBeUndefined();
  expect(contentFor(three, 'alpha').content).not.toHaveProperty('firewall');
});

test('a server protects Gluster from all but the declared machines and those that are allowed', () => {
  expect(of({ allow: ['192.168.0.0/16'] })).toEqual({
    allow: ['10.0.0.1', '10.0.1.9', '192.168.0.0/16', 'fd00::2'],
    gluster: true,
    natsPort: null,
  });
});

test('the coordinators of a group have access without being declared', () => {
  const empty = emptyLiveState().view();
  const declaration = { cluster: withFirewall({ nats_on: [alpha] }), changedAt: 0, consents: [] };
  const own = { ...empty.own, groupHosts: ['alpha', '10.0.0.1', '10.7.0.2'] };
  const { firewall } = wantedContent({ ...empty, declaration, own }, alpha, unknownVolumes).content;
  expect(firewall?.allow).toEqual(['10.0.0.1', '10.0.1.9', '10.7.0.2', 'fd00::2']);
});

describe('NATS', () => {
  test('is protected where it runs, with the port that it has', () => {
    expect(of({ nats_on: [alpha], nats_port: 4333 })).toMatchObject({ gluster: true, natsPort: 4333 });
    expect(of({ nats_on: [alpha] }, 'beta' as ServerName)).toMatchObject({ natsPort: null });
  });

  test('is all that a client has to protect', () => {
    expect(of({}, web)).toBeUndefined();
    expect(of({ nats_on: [web] }, web)).toMatchObject({ gluster: false, natsPort: 4222 });
  });
});

test('machines that are alike share one content, and a machine that is not declared any more gets no rules', () => {
  const cluster = withFirewall({ nats_on: [alpha] });
  expect(contentFor(cluster, 'alpha').hash).not.toBe(contentFor(cluster, 'beta').hash);
  expect(contentFor(cluster, 'gamma').content).toEqual({ drift: 'repair', hosts: [] });
});

test('whatever is allowed, in whatever order: the same bytes, none within another, and no server is left out', async () => {
  const network = fc
    .tuple(fc.integer({ min: 0, max: 255 }), fc.constantFrom(8, 16, 24, 30, 32))
    .map(([byte, length]) => {
      const value = BigInt(byte) * 0x01_01_01_01n;
      const rest = BigInt(32 - length);
      return formatNetwork({ family: 4, first: (value >> rest) << rest, length });
    });
  const parse = (text: string) => parseNetwork(text) as Network;
  await fc.assert(
    fc.property(fc.array(network, { maxLength: 20 }), (allow) => {
      const compiled = of({ allow })?.allow ?? [];
      expect(of({ allow: allow.toReversed() })?.allow).toEqual(compiled);
      for (const text of [...allow, '10.0.0.1'])
        expect(compiled.some((outer) => isWithinNetwork(parse(text), parse(outer)))).toBe(true);
      for (const [index, text] of compiled.entries())
        for (const [other, outer] of compiled.entries())
          if (index !== other) expect(isWithinNetwork(parse(text), parse(outer))).toBe(false);
    }),
  );
});

// Names that Nova may have for a server.
import { expect, test } from 'vitest';
import { chooseInstance } from '../../../../coordinator/disks/openstack/choose-instance.ts';

const choose = (server: string, names: readonly string[]) =>
  chooseInstance(
    server,
    names.map((name) => ({ id: '5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01', name })),
  ).name;

test.each([
  ['gluster1', ['gluster1.example.org'], 'gluster1.example.org'],
  ['gluster1.example.org', ['gluster1'], 'gluster1'],
  ['gluster1', ['gluster1.example.org', 'gluster1'], 'gluster1'],
])('%s among the servers %j of Nova is %s', (server, names, expected) => {
  expect(choose(server, names)).toBe(expected);
});

test.each([
  ['gluster1', ['gluster10', 'old-gluster1'], 'Nova has no server called gluster1: '],
  ['gluster1.example.org', ['gluster1.example.net'], 'Nova has no server called gluster1.example.org: '],
  ['gluster1', ['gluster1.a.org', 'gluster1.b.org'], 'are called gluster1.a.org, gluster1.b.org'],
])('%s among the servers %j of Nova is an error', (server, names, problem) => {
  expect(() => choose(server, names)).toThrow(problem);
});

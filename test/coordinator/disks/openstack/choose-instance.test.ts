// Names that Nova may have for a server.
import { expect, test } from 'vitest';
import { chooseInstance } from '../../../../coordinator/disks/openstack/choose-instance.ts';

async function choose(server: string, names: readonly string[]): Promise<string> {
  const instances = names.map((name) => ({ id: '5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01', name }));
  const read = async (part = '') => instances.filter(({ name }) => name.includes(part));
  return (await chooseInstance(server, read)).name;
}

test.each([
  ['gluster1', ['gluster1.example.org'], 'gluster1.example.org'],
  ['gluster1.example.org', ['gluster1'], 'gluster1'],
  ['gluster1', ['gluster1.example.org', 'gluster1'], 'gluster1'],
  ['gluster1', ['Gluster1', 'gluster10'], 'Gluster1'],
  ['gluster1', ['Gluster1', 'gluster1'], 'gluster1'],
  ['gluster-1.novalocal', ['gluster_1', 'gluster1'], 'gluster_1'],
  ['gluster-1-prod', ['_Gluster #1 (prod)'], '_Gluster #1 (prod)'],
  ['gluster1-example-org', ['gluster1.example.org'], 'gluster1.example.org'],
  ['g'.repeat(63), ['g'.repeat(70)], 'g'.repeat(70)],
])('%s among the servers %j of Nova is %s', async (server, names, expected) => {
  expect(await choose(server, names)).toBe(expected);
});

test.each([
  ['gluster1', ['gluster10', 'old-gluster1'], 'Nova has no server called gluster1: '],
  ['gluster1.example.org', ['gluster1.example.net'], 'Nova has no server called gluster1.example.org: '],
  ['gluster1', ['gluster1.a.org', 'gluster1.b.org'], 'are called gluster1.a.org, gluster1.b.org'],
  ['gluster-1', ['gluster_1', 'Gluster 1'], 'are called gluster_1, Gluster 1'],
])('%s among the servers %j of Nova is an error', async (server, names, problem) => {
  await expect(choose(server, names)).rejects.toThrow(problem);
});

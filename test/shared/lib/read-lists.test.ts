// Lists as people write them in fstab, exports, hosts files and mail programs.
import { expect, test } from 'vitest';
import { EmailConfig } from '../../../coordinator/notify/notify-config.ts';
import { readValue } from '../../../shared/lib/read-value.ts';
import { schemaAt } from '../../../shared/lib/schema-shape.ts';
import { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { MaintenanceWindow } from '../../../shared/model/policy/window.ts';
import { AgentConfigFile } from '../../../shared/protocol/agent-config.ts';

const properties = {
  ...DeclaredCluster.properties,
  email: EmailConfig,
  window: MaintenanceWindow,
  agent: AgentConfigFile,
};
const read = (key: string, value: unknown) =>
  readValue(schemaAt({ properties }, key.split('.')), value, true);

test.each([
  ['mounts.0.options', 'ro,log-level=WARNING', ['ro', 'log-level=WARNING']],
  ['mounts.0.options', 'defaults,_netdev,rw, noatime,', ['noatime']],
  ['mounts.0.options', 'defaults', []],
  ['mounts.0.options', 'ro,rw', ['ro', 'rw']],
  ['mounts.0.on', 'Web1  web2\nweb3', ['web1', 'web2', 'web3']],
  ['volumes.0.allow', '10.0.0.*,web1', ['10.0.0.*', 'web1']],
  ['volumes.0.tags', 'ssd, nvme', ['ssd', 'nvme']],
  ['shares.0.allow', '10.0.0.0/255.0.0.0 fd00::1; 10.1.1.1', ['10.0.0.0/8', 'fd00::1', '10.1.1.1']],
  ['email.to', 'a@x.org; b@x.org c@x.org', ['a@x.org', 'b@x.org', 'c@x.org']],
  ['email.to', '"Doe, Jo" <j@x.org>, Al B <a@x.org>', ['"Doe, Jo" <j@x.org>', 'Al B <a@x.org>']],
  ['email.codes', 'brick-down share-full', ['brick-down', 'share-full']],
  ['window.days', 'mon - tue sat', ['mon', 'tue', 'sat']],
  ['agent.nats.servers', 'nats://a:4222,b:4222', ['nats://a:4222', 'nats://b:4222']],
])('%s: %j is read alone and as an entry', (key, text, entries) => {
  expect([read(key, text), read(key, [text])]).toEqual([entries, entries]);
});

test.each([
  ['volumes.0.tags', 'a;b'],
  ['servers.0.slots', '/bricks/a,b'],
  ['email.to', 'Doe, Jo <j@x.org>'],
  ['email.to', 'j@x.org at home <j@x.org>'],
  ['agent.nats.servers', 'nats://jo:a,b@host'],
  // These are then refused, which is better than a guess.
  ['volumes.0.tags', 'fast disk'],
  ['firewall.allow', '10.0.0.0  255.0.0.0'],
  ['volumes.0.allow', ','],
])('%s: the entry %j stays one', (key, text) => {
  expect(read(key, [text])).toEqual([text]);
});

test('a name before an address may contain an address', () => {
  expect(read('email.to', 'j@x.org at home <j@x.org>')).toEqual(['j@x.org at home <j@x.org>']);
});

test('an option of Gluster may be a list', () => {
  expect(read('volumes.0.options', { 'auth.reject': ['a', 'b'] })).toEqual({ 'auth.reject': 'a,b' });
});

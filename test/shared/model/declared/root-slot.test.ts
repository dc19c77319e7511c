// The setting root_slot means the same in both files, and both refuse the same mistakes.
import { describe, expect, test } from 'vitest';
import { slotsOf } from '../../../../shared/model/declared/declared-disks.ts';
import { type OfferedSlot, whyNotPushed } from '../../../../shared/model/report/offered-slot.ts';
import {
  AgentConfigFile,
  findAgentProblems,
  resolveAgentConfig,
} from '../../../../shared/protocol/agent-config.ts';
import { readClusterFile } from '../../../../shared/runtime/cluster-toml.ts';
import { parseConfig, parseToml } from '../../../../shared/runtime/config-file.ts';

function ofAgent(setting: string): OfferedSlot[] {
  const text = `root_slot = ${setting}\n[[slots]]\npath = "/bricks/b1"`;
  const config = resolveAgentConfig(parseConfig('agent.toml', text, AgentConfigFile), 'alpha');
  const [problem] = findAgentProblems(config);
  if (problem !== undefined) throw new Error(`${problem.pointer}: ${problem.sentence}`);
  return config.slots;
}

function ofCluster(setting: string): OfferedSlot[] {
  const text = `[[servers]]\nname = "alpha"\naddress = "10.0.0.1"\nslots = ["/bricks/b1"]\nroot_slot = ${setting}`;
  return readClusterFile(parseToml('cluster.toml', text)).cluster.servers.flatMap(slotsOf);
}

describe.each([
  ['agent.toml', ofAgent],
  ['cluster.toml', ofCluster],
])('in %s', (_, read) => {
  test.each([
    ['{ path = "/srv/bricks" }', 10],
    ['{ path = "/srv/bricks", keep_free_percent = 25 }', 25],
  ])('%s is a slot', (setting, keepFreePercent) => {
    expect(read(setting)[1]).toMatchObject({ path: '/srv/bricks', mountPoint: '/', keepFreePercent });
    expect(whyNotPushed(read(setting))).toBeNull();
  });

  test.each([
    ['"/srv/bricks"', /root_slot.*path = /],
    ['{ path = "/" }', /root_slot.*such as \/srv\/bricks/],
    ['{ path = "/var/lib/glusterd/b" }', /belongs to the system/],
    ['{ path = "/bricks/b1/more" }', /overlaps the slot \/bricks\/b1/],
    ['{ path = "/bricks" }', /overlaps the slot \/bricks\/b1/],
    ['{ path = "/srv/bricks", keep_free_percent = 0 }', /keep_free_percent/],
  ])('%s is refused', (setting, message) => {
    expect(() => read(setting)).toThrow(message);
  });
});

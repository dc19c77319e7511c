// The configuration of a server: what may be left out, and what the person is told who mistyped it.
import { expect, test } from 'vitest';
import {
  AgentConfigFile,
  findAgentProblems,
  resolveAgentConfig,
} from '../../../shared/protocol/agent-config.ts';
import { parseConfig } from '../../../shared/runtime/config-file.ts';

const read = (text: string) =>
  resolveAgentConfig(parseConfig('agent.toml', text, AgentConfigFile), 'Gluster1');
const nats = '[nats]\nservers = ["nats://bus:4222"]\n';

test('everything may be left out, and the host name in lower case is the server’s name', () => {
  expect(read('')).toEqual({
    name: 'gluster1',
    zone: null,
    tags: [],
    natsServers: null,
    slots: [],
    coordinatorPublicKey: '/etc/mortar/coordinator.pub',
    stateDirectory: '/var/lib/mortar',
    socket: '/run/mortar/privileged.sock',
    brickWalk: { entriesPerSecond: 50, busyShare: 0.1, restMs: 86_400_000, lookAgainMs: 600_000 },
    logLevel: 'info',
  });
});

test('a slot is its own mount point and has no tags, unless it says otherwise', () => {
  const slots = `${nats}[[slots]]\npath = "/bricks/b1"\n[[slots]]\npath = "/bricks/b2/mortar"\nmount = "/bricks/b2"\ntags = ["ssd"]\n`;
  expect(read(slots).slots).toEqual([
    { path: '/bricks/b1', mountPoint: '/bricks/b1', tags: [] },
    { path: '/bricks/b2/mortar', mountPoint: '/bricks/b2', tags: ['ssd'] },
  ]);
});

test('a disk that may be formatted is declared with its slot', () => {
  const slots = `${nats}[[slots]]\npath = "/bricks/b1"\ndisk = { device = "/dev/sdb", size_bytes = "4096B", partition = true }\n`;
  expect(read(slots).slots).toEqual([
    {
      ...{ path: '/bricks/b1', mountPoint: '/bricks/b1', tags: [] },
      disk: { device: '/dev/sdb', serial: null, sizeBytes: 4096, hasPartition: true },
    },
  ]);
});

test.each([
  [
    'by its kernel name alone',
    '/b',
    'device = "/dev/sdb"',
    /may be another one after a reboot; name it by its path/,
  ],
  ['by its id', '/b', 'device = "/dev/disk/by-id/wwn-0x5000c500a1b2c3d4"', null],
  ['by its serial number', '/b', 'device = "/dev/sdb", serial = "S1"', null],
  [
    'that is no device',
    '/b',
    'device = "/srv/disk", serial = "S1"',
    /must be a device below \/dev, not \/srv\/disk/,
  ],
  [
    'for a path that systemd would expand',
    '/b%h',
    'device = "/dev/sdb", serial = "S1"',
    /only letters, digits/,
  ],
  ['for /', '/', 'device = "/dev/sdb", serial = "S1"', /only letters, digits/],
])('a disk declared %s', (_, path, disk, problem) => {
  const found = findAgentProblems(read(`${nats}[[slots]]\npath = "${path}"\ndisk = { ${disk} }\n`));
  expect(found).toEqual(
    problem === null ? [] : [{ pointer: '/slots/0', sentence: expect.stringMatching(problem) }],
  );
});

test('a disk is for one slot, which is its own mount', () => {
  const slot = (rest: string) => `[[slots]]\n${rest}\ndisk = { device = "/dev/sdb", serial = "S1" }\n`;
  expect(findAgentProblems(read(nats + slot('path = "/a"') + slot('path = "/b"')))).toEqual([
    { pointer: '/slots/1', sentence: expect.stringMatching(/declared for two slots/) },
  ]);
  expect(findAgentProblems(read(nats + slot('path = "/a/s"\nmount = "/a"')))).toEqual([
    { pointer: '/slots/0', sentence: expect.stringMatching(/must be its own mount/) },
  ]);
});

test('percentages and durations may have units', () => {
  const walk = '[brick_walk]\nbusy_percent = "5%"\nrest_seconds = "2 days"\nlook_again_seconds = "10m"\n';
  expect(read(walk).brickWalk).toMatchObject({
    busyShare: 0.05,
    restMs: 172_800_000,
    lookAgainMs: 600_000,
  });
});

test('what is configured is taken', () => {
  const text = `name = "a.example"\nzone = "dc1/rack2"\ntags = ["rented"]\ncoordinator_public_key = "/k"\nstate_directory = "/s"\nsocket = "/p"\nlog_level = "debug"\n${nats}`;
  expect(read(text)).toMatchObject({
    ...{
      name: 'a.example',
      zone: 'dc1/rack2',
      tags: ['rented'],
      coordinatorPublicKey: '/k',
      stateDirectory: '/s',
      socket: '/p',
      logLevel: 'debug',
    },
  });
});

test.each([
  ['an unknown key', `slot = 1\n${nats}`, /line 1, column 1: .*slot/],
  ['an unknown key of a slot', `${nats}[[slots]]\npath = "/b"\nmuont = "/b"\n`, /line 5, column 1: .*muont/],
  ['a relative path', `socket = "run/x"\n${nats}`, /line 1, column 1: socket must be an absolute path/],
  [
    'a path that climbs',
    `socket = "/run/../x"\n${nats}`,
    /line 1, column 1: socket must be an absolute path/,
  ],
  [
    'a name with an underscore',
    `name = "gluster_1"\n${nats}`,
    /line 1, column 1: name must be a host name in lower case \(found "gluster_1": "_" is not possible there\)/,
  ],
  ['a zone that begins with a slash', `zone = "/dc1"\n${nats}`, /line 1, column 1: zone must be names/],
  ['an unknown level', `log_level = "loud"\n${nats}`, /line 1, column 1: log_level/],
  [
    'an unknown key of a disk',
    `${nats}[[slots]]\npath = "/b"\n[slots.disk]\ndevice = "/dev/sdb"\nfstype = "ext4"\n`,
    /line 7, column 1: .*fstype/,
  ],
  ['a bus without servers', '[nats]\nservers = []\n', /nats\.servers/],
])('%s is told with its line', (_, text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('tags may be separated by commas', () => {
  expect(read(`tags = ["a,b"]\n${nats}`).tags).toEqual(['a', 'b']);
});

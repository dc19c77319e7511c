// Disks and slots in a declaration: invalid ones with their place, and the result of valid ones.

import { parse } from 'smol-toml';
import { expect, test } from 'vitest';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import { slotsOf } from '../../../../shared/model/declared/declared-disks.ts';
import { parseConfig } from '../../../../shared/runtime/config-file.ts';

const read = (text: string) =>
  parseConfig('cluster.toml', `[[servers]]\nname = "alpha"\naddress = "10.0.0.1"\n${text}`, DeclaredCluster);
const disk = (text: string) => `[[servers.disks]]\n${text.replaceAll('; ', '\n')}\n`;

test('a disk is known by its serial number, its size or its path, and comes to a slot at its mount', () => {
  const { servers } = read(
    `slots = ["/bricks/b1"]\n${disk('serial = "S1"; partition = true; mount = "/bricks/b2"')}${disk('size = "1000B"; mount = "/bricks/b3"')}`,
  );
  const none = { device: null, serial: null, sizeBytes: null, hasPartition: false };
  expect(slotsOf(servers[0]!)).toEqual([
    { path: '/bricks/b1', mountPoint: '/bricks/b1' },
    {
      ...{ path: '/bricks/b2', mountPoint: '/bricks/b2' },
      disk: { ...none, serial: 'S1', hasPartition: true },
    },
    { path: '/bricks/b3', mountPoint: '/bricks/b3', disk: { ...none, sizeBytes: 1000 } },
  ]);
});

test.each<[string, string, [string, RegExp][]]>([
  [
    'two disks that differ in one mark',
    disk('serial = "S1"; size = "9B"; mount = "/a"') + disk('serial = "S2"; size = "9B"; mount = "/b"'),
    [],
  ],
  [
    'a disk without a mark',
    disk('mount = "/a"'),
    [['/servers/0/disks/0', /^nothing says which disk the slot \/a is: give serial, size or device$/]],
  ],
  [
    'a kernel name alone',
    disk('device = "/dev/sdb"; mount = "/a"'),
    [['/servers/0/disks/0', /may be another one after a reboot/]],
  ],
  [
    'an invalid device',
    disk('device = "/srv/x"; size = "9B"; mount = "/a"'),
    [['/servers/0/disks/0', /must be a device below \/dev/]],
  ],
  [
    'two disks of one size that nothing else tells apart',
    disk('size = "9B"; mount = "/a"') + disk('size = "9B"; mount = "/b"'),
    [['/servers/0/disks/1', /^the disk of 9 B may be the same disk as disks\[0\]$/]],
  ],
  [
    'paths at which Gluster divides the names of bricks',
    `slots = ["/bricks/b1", "/bricks/b:2", "/bricks/b 3"]\n${disk('serial = "S1"; mount = "/bricks/pci-0:1"')}`,
    [
      ['/servers/0/disks/0/mount', /^no disk can be mounted on \/bricks\/pci-0:1: its path has a colon, /],
      [
        '/servers/0/slots/1',
        /^no bricks can be on \/bricks\/b:2: its path has a colon, .*; mount its filesystem on/,
      ],
      ['/servers/0/slots/2', /^no bricks can be on \/bricks\/b 3: its path has a space, /],
    ],
  ],
  [
    'one serial number twice',
    disk('serial = "S1"; mount = "/a"') + disk('serial = "S1"; size = "9B"; mount = "/b"'),
    [['/servers/0/disks/1', /^the disk S1 may be the same/]],
  ],
  [
    'one mount for two disks',
    disk('serial = "S1"; mount = "/a"') + disk('serial = "S2"; mount = "/a"'),
    [['/servers/0/disks/1/mount', /^\/a is the mount of disks\[0\] already$/]],
  ],
  [
    'a disk below another',
    disk('serial = "S1"; mount = "/a/b"') + disk('serial = "S2"; mount = "/a"'),
    [['/servers/0/disks/0/mount', /^\/a\/b lies below \/a, another disk$/]],
  ],
  [
    'slots that are disks, the root, or there twice',
    `slots = ["/a", "/etc", "/s", "/s"]\n${disk('serial = "S1"; mount = "/a"')}`,
    [
      ['/servers/0/slots/0', /offered already, by the disk/],
      ['/servers/0/slots/1', /^no bricks can be on \/etc: \/etc belongs to the system$/],
      ['/servers/0/slots/3', /^\/s is listed twice$/],
    ],
  ],
  [
    'slots and a disk that are nested',
    `slots = ["/s", "/s/t"]\n${disk('serial = "S1"; mount = "/s/u"')}`,
    [
      ['/servers/0/disks/0/mount', /^\/s\/u lies below \/s, a slot$/],
      ['/servers/0/slots/1', /^\/s\/t lies below \/s, another slot$/],
    ],
  ],
])('%s', (_, text, expected) => {
  expect(declarationProblems(read(text))).toEqual(
    expected.map(([pointer, sentence]) => ({ pointer, sentence: expect.stringMatching(sentence) })),
  );
});

test.each(['/etc', '/usr', '/boot', '/home', '/tmp', '/var', '/var/lib', '/var/lib/mortar/disks', '/proc'])(
  'neither a disk nor a slot can be on %s',
  (path) => {
    expect(declarationProblems(read(disk(`serial = "S1"; mount = "${path}"`)))).toMatchObject([
      { pointer: '/servers/0/disks/0/mount' },
    ]);
    expect(declarationProblems(read(`slots = ["${path}"]\n`))).toMatchObject([
      { pointer: '/servers/0/slots/0' },
    ]);
  },
);

test('the root filesystem is no slot', () => {
  expect(declarationProblems(read('slots = ["/"]\n'))).toEqual([
    {
      pointer: '/servers/0/slots/0',
      sentence: 'no bricks can be on /: bricks would fill the root filesystem',
    },
  ]);
});

test.each(['/bricks', '/srv', '/data/b1', '/mnt', '/export/b1', '/var/lib/bricks'])(
  'a disk and a slot can be on %s',
  (path) => {
    expect(declarationProblems(read(disk(`serial = "S1"; mount = "${path}"`)))).toEqual([]);
    expect(declarationProblems(read(`slots = ["${path}"]\n`))).toEqual([]);
  },
);

test.each([
  ['an unknown key', disk('serial = "S1"; mount = "/a"; format = "ext4"'), /line 7, column 1: .*format/],
  [
    'a mount that a unit could not be made of',
    disk('serial = "S1"; mount = "/a b"'),
    /line 6, column 1: .*mount/,
  ],
  ['a mount that leads upwards', disk('serial = "S1"; mount = "/a/../b"'), /line 6, column 1: .*mount/],
  [
    'a list of slots in one text',
    'slots = ["/bricks/d1,/bricks/d2"]\n',
    /line 4, column 10: servers\[0\]\.slots\[0\] has several paths/,
  ],
  ['a size in words', disk('size = "big"; mount = "/a"'), /line 5, column 1: .*size/],
  [
    'the size on the label',
    disk('size = "4TB"; mount = "/a"'),
    /line 5, column 1: .*a power of 1000 or of 1024/,
  ],
  ['a size without a unit', disk('size = 4; mount = "/a"'), /line 5, column 1: .*size.*the unit is missing/],
])('%s is refused with its place', (_, text, message) => {
  expect(() => parse(text)).not.toThrow();
  expect(() => read(text)).toThrow(message);
});

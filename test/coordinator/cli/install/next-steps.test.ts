// What an installation advises at its end, from the parts of the views that it reads.
import { expect, test } from 'vitest';
import { fold } from '../../../../coordinator/cli/fold.ts';
import { type Adopted, renderNextSteps } from '../../../../coordinator/cli/install/next-steps.ts';

const disk = (device: string, other = {}) => ({
  server: 'a',
  device,
  use: 'blank',
  isFresh: true,
  sizeBytes: 1e12,
  ...other,
});
const filesystem = (mountPoint: string, used: number, other = {}) => ({
  ...{ mountPoint, type: 'xfs', inodes: 1_000, inodesFree: 1_000 - used },
  ...other,
});
const settled = {
  servers: [{ name: 'a' }, { name: 'b' }],
  disks: [],
  findings: [],
  hasTarget: true,
};
const render = (other: object) => fold(renderNextSteps({ ...settled, ...other } as unknown as Adopted), 80);
const commandsOf = (other: object) => render(other).match(/(?<=^ {2})mortar .*/gm) ?? [];

test('a cluster that lacks nothing has no steps', () => {
  expect(render({})).toBe('');
});

test('a single new server is told to add servers and a target', () => {
  expect(commandsOf({ servers: [{ name: 'a' }], hasTarget: false })).toEqual([
    'mortar server install HOST...',
    'mortar notify add',
  ]);
});

test('members without an agent come before all else', () => {
  const servers = [{ name: 'a', peerList: [{ uuid: '2', hostNames: ['b'] }] }];
  expect(commandsOf({ servers, disks: [disk('/dev/sdb')] })).toEqual(['mortar server install']);
});

test('only disks and filesystems that can become slots are offered', () => {
  const disks = [
    disk('/dev/sdb'),
    disk('/dev/sdc', { use: 'other' }),
    disk('/dev/sdd', { smart: { health: 'failing' } }),
    disk('/dev/sde', { sizeBytes: 1e6 }),
    disk('/dev/sdf', { isFresh: false }),
  ];
  const filesystems = [
    filesystem('/data/empty', 3),
    filesystem('/data/ext4', 11, { type: 'ext4' }),
    filesystem('/data/used', 4),
    filesystem('/data/slot', 3),
    filesystem('/data/locked', 3, { isReadOnly: true }),
    filesystem('/data/btrfs', 0, { type: 'btrfs' }),
    filesystem('/boot', 3),
    { mountPoint: '/data/hanging', type: 'xfs', error: 'no response' },
  ];
  const servers = [
    { name: 'a', isFresh: false, filesystems },
    { name: 'b', isFresh: true, filesystems, slotList: [{ mountPoint: '/data/slot' }] },
  ];
  expect(commandsOf({ servers, disks })).toEqual([
    'mortar disk add a:/dev/sdb',
    'mortar disk add b:/data/empty b:/data/ext4',
  ]);
});

test('what mode auto lacks is a warning', () => {
  const findings = [
    { code: 'auto-without-target', sentence: 'there is no target' },
    { code: 'volume-open', sentence: 'it is open' },
  ];
  expect(render({ findings })).toBe('\nWarning: there is no target\n');
});

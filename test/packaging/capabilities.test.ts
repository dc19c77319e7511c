// The capabilities of the unit that runs as root are those that its programs need, no fewer and no more. That one is missing
// shows nowhere else: the kernel refuses one call of one program, on servers that have that kind of disk.
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { parseTree, readTexts } from '../support/tidy/source-tree.ts';

const texts = await readTexts(join(import.meta.dirname, '../..'));

/** What the kernel asks of each program, beyond being root. */
const needs: Readonly<Record<string, readonly string[]>> = {
  // Directories of every owner, and /proc/PID/fd of processes that hold a port.
  'mortar-privileged': ['DAC_OVERRIDE', 'DAC_READ_SEARCH', 'FOWNER', 'SYS_PTRACE'],
  gluster: [],
  glusterfs: [],
  // trusted.* is for root only.
  getfattr: ['DAC_READ_SEARCH', 'SYS_ADMIN'],
  setfattr: ['SYS_ADMIN'],
  tar: ['DAC_READ_SEARCH', 'SYS_ADMIN'],
  env: ['DAC_READ_SEARCH'],
  prlimit: [],
  // It reads without changing the time of access.
  'reader.mjs': ['DAC_OVERRIDE', 'FOWNER', 'SYS_ADMIN'],
  chrt: [],
  ionice: [],
  find: ['DAC_READ_SEARCH'],
  stat: [],
  du: ['DAC_READ_SEARCH'],
  tail: ['DAC_READ_SEARCH'],
  nft: ['NET_ADMIN'],
  wipefs: [],
  blkid: [],
  blockdev: [],
  dumpe2fs: [],
  sgdisk: [],
  sfdisk: [],
  pvresize: ['SYS_ADMIN'],
  lvextend: ['SYS_ADMIN'],
  partx: ['SYS_ADMIN'],
  'mkfs.xfs': [],
  dmsetup: ['SYS_ADMIN'],
  vgs: [],
  fstrim: ['SYS_ADMIN'],
  xfs_spaceman: ['SYS_ADMIN'],
  xfs_growfs: ['SYS_ADMIN'],
  // ext4_resize_begin() asks for this one, and XFS for the other.
  resize2fs: ['SYS_RESOURCE'],
  // These have the work done by PID 1.
  systemctl: [],
  busctl: [],
  'systemd-run': [],
  umount: [],
};

test('the capabilities of mortar-privileged are those that its programs need', () => {
  const unit = texts['packaging/systemd/mortar-privileged.service'] ?? '';
  const granted = /^CapabilityBoundingSet=(.*)$/m.exec(unit)?.[1]?.split(' ');
  const needed = [...new Set(Object.values(needs).flat())].map((name) => `CAP_${name}`);
  expect(granted?.toSorted()).toEqual(needed.toSorted());
});

test('every program that it runs by its path is among them', () => {
  const own = Object.entries(texts).filter(([path]) => path.startsWith('agent/privileged/'));
  const mentions = [...parseTree(Object.fromEntries(own)).sources.values()].flatMap(
    (source) => source.mentions,
  );
  // These are run by systemd, and only looked for here.
  const programs = mentions.filter(
    (text) =>
      /^\/usr\/s?bin\/[\w.-]+$/.test(text) &&
      !/\/(glusterd|ganesha\.nfsd|keepalived|openssl|smartctl)$/.test(text),
  );
  expect(programs.length).toBeGreaterThan(8);
  expect(programs.map((path) => basename(path)).filter((name) => !(name in needs))).toEqual([]);
});

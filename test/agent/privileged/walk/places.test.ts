// What of a brick is walked, and what is Gluster's own.
import { expect, test } from 'vitest';
import { isLinkPath, placeOf } from '../../../../agent/privileged/walk/walk-tree.ts';

test.each([
  ['', 'films', 'entry'],
  ['', '.shard', 'entry'],
  ['', '.glusterfs', 'passage'],
  ['', '.trashcan', 'ignored'],
  ['', 'lost+found', 'ignored'],
  ['', '.glusterfs-anonymous-inode-4a401fb8-5b83-4047-a450-ac29f3fd358c', 'ignored'],
  ['films', '.glusterfs', 'entry'],
  ['films', '.trashcan', 'entry'],
  ['.glusterfs', '0f', 'passage'],
  ['.glusterfs', 'indices', 'ignored'],
  ['.glusterfs', 'health_check', 'ignored'],
  ['.glusterfs/0f', 'a0', 'passage'],
  ['.glusterfs/0f/a0', '0fa01b1c-1234-4000-8000-000000000001', 'link'],
  ['.glusterfs/0f/a0/x', 'y', 'ignored'],
])('%s/%s: %s', (directory, name, place) => {
  expect(placeOf(directory, name)).toBe(place);
});

test('a link is known by its path, a file of that name further down is none', () => {
  expect(isLinkPath('.glusterfs/0f/a0/0fa01b1c')).toBe(true);
  expect(isLinkPath('films/.glusterfs/0f')).toBe(false);
});

// The screen of a volume lists its own findings and their causes, and no others.
import { expect, test } from 'vitest';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { findingsAbout } from '../../../../coordinator/dashboard/client/problems.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';

const films = {
  name: 'films',
  subvolumes: [{ index: 0, bricks: [{ host: '10.0.0.1', server: 'gluster1', path: '/b/films' }] }],
};

function about(subject: string, ...consequences: string[]): ListedFinding {
  const finding = makeFinding('two-copies', subject, '');
  return { ...finding, since: 0, mutedUntil: null, consequences: consequences.map((each) => about(each)) };
}

test('of the volume, its subvolumes and its bricks', () => {
  const own = ['films', 'films/1', '10.0.0.1:/b/films', 'gluster1:/b/films'];
  const all = [...own, 'films2', 'films2/1', 'gluster1:/b/films2', 'gluster1'].map((each) => about(each));
  expect(findingsAbout(films, all).map(({ subject }) => subject)).toEqual(own);
});

test('a cause keeps only its consequences for this volume', () => {
  const all = [about('gluster1', 'home/1', 'films/1'), about('gluster2', 'home/1')];
  expect(findingsAbout(films, all)).toEqual([about('gluster1', 'films/1')]);
});

test('of the disks that have its bricks', () => {
  const all = ['gluster1:/b', 'gluster1:/b2', 'gluster2:/b'].map((disk) => ({
    ...about(disk),
    code: 'disk-read-only' as const,
  }));
  expect(findingsAbout(films, all).map(({ subject }) => subject)).toEqual(['gluster1:/b']);
});

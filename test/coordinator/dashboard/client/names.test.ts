// Names in texts, which become links.
import { expect, test } from 'vitest';
import { splitByNames } from '../../../../coordinator/dashboard/client/names.ts';

const names = {
  servers: ['gluster1', 'db.example.org'],
  volumes: ['films'],
  plans: ['grow-films-20261121t100000z'],
};

test('finds whole names, but none in paths', () => {
  const text =
    'gluster10 and gluster1:/bricks/films of films: grow-films-20261121t100000z. See db.example.org.';
  const parts = splitByNames(text, names);
  expect(parts.map((part) => part.text).join('')).toBe(text);
  expect(parts.filter(({ screen }) => screen !== null)).toEqual([
    { text: 'gluster1', screen: 'servers' },
    { text: 'films', screen: 'volumes' },
    { text: 'grow-films-20261121t100000z', screen: 'plans' },
    { text: 'db.example.org', screen: 'servers' },
  ]);
});

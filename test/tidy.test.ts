// The law of the house, held against the tree as it stands. The rules themselves, and the proof that each of them can
// fail, are in test/support: import-law.ts and house-rules.ts.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { mutations } from './simulation/mutations.ts';
import { mutate } from './simulation/plant-mutation.ts';
import { rules } from './support/tidy/house-rules.ts';
import { parseTree, readTexts } from './support/tidy/source-tree.ts';

const texts = await readTexts(join(import.meta.dirname, '..'));
const tree = parseTree(texts);

for (const { name, find } of rules) {
  test(name, () => {
    expect(find(tree)).toEqual([]);
  });
}

test('the bugs that the simulation plants are about code that is there', () => {
  expect(mutations.length).toBeGreaterThanOrEqual(10);
  for (const mutation of mutations) {
    const text = readFileSync(join(import.meta.dirname, '..', mutation.file), 'utf8');
    expect(mutate(mutation, text), mutation.name).not.toBe(text);
  }
});

test('no two test files start a lab with the same name, which fails whenever they run at the same time', () => {
  const labName = /(?:startMortarLab|createLab)\(\{[^}]*?\bname: ['`](.*?)['`]/g;
  const names = Object.entries(texts)
    .filter(([path]) => path.endsWith('.test.ts'))
    .flatMap(([, text]) => [...new Set([...text.matchAll(labName)].map(([, name]) => name))]);
  expect(names.length).toBeGreaterThan(30);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

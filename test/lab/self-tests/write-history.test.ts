// Tests the generation of histories without a lab: the same seed gives the same history, and each step is possible after the previous ones.
import { expect, test } from 'vitest';
import { bricksOf, type Cluster, membersOf, specOf } from '../machinery/histories/cluster-model.ts';
import { drawSite } from '../machinery/histories/site.ts';
import { type HistoryShape, stepKinds, writeHistory } from '../machinery/histories/write-history.ts';

const shapeOf = (seed: number): HistoryShape => ({ steps: 12, site: drawSite(seed, 'bookworm'), subnet: 1 });
const seeds = Array.from({ length: 300 }, (_, at) => at + 1);
const histories = seeds.map((seed) => writeHistory(seed, shapeOf(seed)));

test('a seed is the same history each time, and another seed is another one', () => {
  expect(writeHistory(7, shapeOf(7))).toEqual(histories[6]);
  expect(new Set(histories.map((history) => JSON.stringify(history))).size).toBe(seeds.length);
});

test('a longer history begins as a shorter one does', () => {
  expect(writeHistory(7, { ...shapeOf(7), steps: 5 })).toEqual(histories[6]?.slice(0, 5));
});

test('every kind of step is taken by some seed', () => {
  const taken = new Set(histories.flat().map(({ kind }) => kind));
  expect([...taken].sort()).toEqual([...stepKinds].sort());
});

test('every layout is drawn, with two servers and with three', () => {
  const sites = new Set(seeds.map((seed) => JSON.stringify(shapeOf(seed).site)));
  expect(sites.size).toBe(3 * 2 * 2 * 2 * 2);
});

test('a site without names never types one', () => {
  const commands = histories
    .flat()
    .flatMap((step) => (step.after.layout.hosts === 'addresses' ? step.commands : []));
  expect(commands.filter(({ line }) => /\b(gluster|san|g)\d/i.test(line))).toEqual([]);
});

test('bricks lie on members of the pool, each in a directory of its own, those of a set on different servers', () => {
  const wrong = histories.flat().filter(({ after }) => {
    const bricks = after.volumes.flatMap(bricksOf);
    const members = membersOf(after);
    return (
      hasTwice(bricks.map(({ server, path }) => `${server}:${path}`)) ||
      bricks.some(({ server }) => !members.includes(server)) ||
      after.volumes.some(({ sets }) => sets.some((set) => hasTwice(set.map(({ server }) => server))))
    );
  });
  expect(wrong).toEqual([]);
});

test('no disk dies that holds the only copy of a file', () => {
  const wounded = histories.flat().filter(({ kind }) => kind === 'swap a disk');
  expect(wounded.length).toBeGreaterThan(0);
  for (const { after } of wounded) {
    const lost = ({ volumes, wound }: Cluster) =>
      volumes.filter((volume) =>
        bricksOf(volume).some(({ server, disk }) => server === wound?.server && disk === wound.disk),
      );
    expect(lost(after).map(({ shape }) => shape)).not.toContain('distribute');
  }
});

test('a history begins with a volume on the bricks that the model has', () => {
  const wrong = histories.filter(([first]) => {
    const bricks = first?.after.volumes.flatMap(bricksOf) ?? [];
    return bricks.length === 0 || !bricks.every((brick) => first?.commands[0]?.line.includes(specOf(brick)));
  });
  expect(wrong).toEqual([]);
});

function hasTwice(items: readonly unknown[]): boolean {
  return new Set(items).size < items.length;
}

// Ends `copies-differ` as an operator does, and judges the bricks afterwards.
import { expect } from 'vitest';
import type { ScrubView } from '../../../coordinator/api/views/scrub-view.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { compareBricks } from '../machinery/clients/compare-bricks.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import type { MortarLab } from '../mortar.ts';
import { bricksOf, dispersedVolume, type FileVolume, replicatedVolumes } from './file-volumes.ts';

export interface Attempt {
  readonly preview: string;
  /** The output of `mortar plan show` after its end; null without a plan. */
  readonly ending: string | null;
  readonly isDone: boolean;
}

/** A server carries out one order at a time, so each volume adds minutes. MORTAR_LAB_ALL=1 tries all kinds. */
export function triedVolumes(): FileVolume[] {
  const isTried = ({ name }: FileVolume): boolean => process.env.MORTAR_LAB_ALL === '1' || name === 'three';
  return [...replicatedVolumes.filter(isTried), dispersedVolume];
}

export async function mortarSays(
  { url }: MortarLab,
  ...words: string[]
): Promise<{ code: number | null; text: string }> {
  const { code, stdout, stderr } = await runMortar(words, { url });
  return { code, text: stdout + stderr };
}

/** Waits for a verdict of the scrub. */
export function awaitVerdict(mortar: MortarLab, { name }: FileVolume): Promise<ScrubView> {
  return mortar.until(
    `the scrub of ${name} to end`,
    async () => {
      const view: ScrubView = await mortar.get(`/v1/volumes/${name}/scrub`);
      expect(view.running === null && view.verdict !== 'none', JSON.stringify(view)).toBe(true);
      return view;
    },
    300_000,
  );
}

/** The comparison after a repair finds no difference. It cannot judge a name that is still being healed, so further scrubs give the proof. */
export async function expectProvedEqual(mortar: MortarLab, volume: FileVolume): Promise<void> {
  const { differing, sentence } = await awaitVerdict(mortar, volume);
  expect(differing, sentence).toBe(0);
  const proof = await mortar.until(
    `the proof for ${volume.name}`,
    async () => {
      const scrub = await mortarSays(mortar, 'scrub', volume.name, '--content');
      const view = await awaitVerdict(mortar, volume);
      expect(scrub.code === 0 || view.differing > 0, scrub.text).toBe(true);
      return scrub;
    },
    300_000,
  );
  expect(proof.code, proof.text).toBe(0);
}

/** Plans a repair with `options`, approves it if there is one, and waits for its end. */
export async function tryRepair(
  mortar: MortarLab,
  { name }: FileVolume,
  options: string[],
): Promise<Attempt> {
  const { preview, id } = await mortar.until(
    `a repair of ${name}`,
    async () => {
      const { text } = await mortarSays(mortar, 'repair', 'copies-differ', name, ...options);
      const [, id, hash = ''] = /mortar plan approve (\S+) --hash (\S+)/.exec(text) ?? [];
      if (id === undefined) expect(text).toMatch(/cannot be repaired: .*skipped|no finding/s);
      else expect((await mortarSays(mortar, 'plan', 'approve', id, '--hash', hash)).code).toBe(0);
      return { preview: text, id };
    },
    240_000,
  );
  if (id === undefined) return { preview, ending: null, isDone: false };
  const { code } = await mortarSays(mortar, 'wait', id);
  return { preview, ending: (await mortarSays(mortar, 'plan', 'show', id)).text, isDone: code === 0 };
}

/** What differs between the bricks of each subvolume. Link files are only created by lookups, and a healed one has no size of 0. */
export async function brickDifferences({ lab }: MortarLab, volume: FileVolume): Promise<string[]> {
  const kind = volume.shape.startsWith('disperse')
    ? 'disperse'
    : volume.shape.includes('arbiter')
      ? 'arbiter'
      : 'replica';
  const sets = bricksOf(volume).map((path) =>
    volume.servers.map((number) => ({ server: lab.server(number), path })),
  );
  const found = await Promise.all(sets.map((bricks) => compareBricks(bricks, kind)));
  const harmless = /: (kind is (missing, )*f 1000 |trusted.ec.size is ((0x0+|missing)(, |$))+$)/;
  return found.flat().filter((line) => !harmless.test(line));
}

export async function expectEqualBricks(mortar: MortarLab, volume: FileVolume): Promise<void> {
  const found = await brickDifferences(mortar, volume);
  await expectIntact(() => expect(found).toEqual([]));
}

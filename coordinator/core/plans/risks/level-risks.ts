// What the repair of differing copies puts at stake. It follows from the steps, because the agents leave a copy that differs from them.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import type { CopyChange, LevelCopies } from '../../../../shared/model/plan/level-copies.ts';
import { type Risk, riskOf } from '../../../../shared/model/plan/risk.ts';
import type { Loss, Stake } from '../../../../shared/model/plan/stake.ts';
import { brickSpec, bricksOf, volumeById } from '../../cluster/cluster.ts';
import { areHealsWrong } from '../../cluster/scrubs.ts';
import { listed } from '../../cluster/wording.ts';
import { changesLost } from './copy-risks.ts';
import type { StakeContext } from './step-harm.ts';

const unrestorable = 'its saved fragments cannot be restored';

/** A `save` counts too, because a step of another brick overwrites its copies. */
export function levelStakes(
  { server, path, volumeId, stage, changes }: LevelCopies,
  { cluster, state }: StakeContext,
): Stake[] {
  if (changes.length === 0) return [];
  const subject = `${server}:${path}`;
  const volume = volumeById(cluster, volumeId);
  const bricks = volume === undefined ? [] : bricksOf(volume);
  const replaced = changes.filter(
    ({ fate }) => fate.kind === 'overwrite' || (fate.kind === 'remove' && !fate.lost),
  );
  const losses = [
    ...changes.flatMap((change) => lossOfEntry(change, volume?.volume.kind === 'disperse')),
    ...(stage === 'discard' ? changes.flatMap(lossOfCut) : []),
    ...lossOfRemains(changes, subject),
    ...changesLost(
      // What a heal has written wrong is no change of a client.
      volume && areHealsWrong(state, volume)
        ? []
        : replaced.filter((change) => lossOfCut(change).length === 0).map(shownPath),
      `the copies on ${subject}`,
      volume?.volume.kind === 'disperse' ? 'saved fragments cannot be restored' : undefined,
    ),
  ];
  const kept = replaced.flatMap(({ fate, witnesses }) =>
    fate.kind === 'overwrite' ? fate.keepers : witnesses.map(({ position }) => position),
  );
  const survivors = bricks.flatMap(({ brick }, position) =>
    kept.includes(position) ? brickSpec(brick) : [],
  );
  return [{ subject, survivors, writers: [], losses }];
}

export function levelRisks(steps: readonly LevelCopies[]): Risk[] {
  const sharded = steps.flatMap((step) =>
    step.sharded.map(({ gfid, path }) => (path ? `/${path}` : `<gfid:${gfid}>`)),
  );
  const unproved = steps
    .flatMap(({ stage, changes }) => (stage === 'discard' ? changes : []))
    .filter(({ fate }) => fate.kind === 'overwrite' && fate.isUnproved)
    .map(shownPath);
  const about = (names: readonly string[], harm: string): string | null =>
    names.length > 0 ? `${listed([...new Set(names)])} ${harm}` : null;
  return [
    ...riskOf(
      'shards-mixed',
      about(
        sharded,
        'can be a mixture that no brick had, because each shard is chosen separately. Check the content before you use it',
      ),
    ),
    ...riskOf(
      'fragments-mixed',
      about(
        unproved,
        'can get wrong or shorter content: nothing shows that the chosen fragments belong together. Check the content before you use it, or restore a backup',
      ),
    ),
  ];
}

function lossOfCut(change: CopyChange): Loss[] {
  if (change.fate.kind !== 'overwrite' || change.fate.cut === undefined) return [];
  const { fileBytes, lostBytes } = change.fate.cut;
  const name = shownPath(change);
  const sentence = `${name} keeps ${fileBytes} of ${fileBytes + lostBytes} B, which can be wrong where they were last written. Even synced bytes can be lost, and ${unrestorable}`;
  return [{ code: 'files-deleted', sentence, name, files: 1, bytes: lostBytes }];
}

function lossOfEntry(change: CopyChange, isDispersed: boolean): Loss[] {
  const { fate, shown } = change;
  if (fate.kind !== 'remove' || !fate.lost?.isReadable) return [];
  const { names, bytes } = fate.lost;
  const name = shownPath(change);
  const content =
    shown.type === 'directory' ? ` with ${names === null ? 'all its content' : counted(names, 'name')}` : '';
  const sentence = `${name} leaves the volume${content}${bytes === null ? '' : ` (${formatBytes(bytes)})`}; ${isDispersed ? unrestorable : 'only the saved copy remains'}`;
  return [{ code: 'files-deleted', sentence, name, files: names === null ? null : names + 1, bytes }];
}

function lossOfRemains(changes: readonly CopyChange[], subject: string): Loss[] {
  const names = changes
    .filter(({ fate }) => fate.kind === 'remove' && fate.lost?.isReadable === false)
    .map(shownPath);
  const sentence = `${subject} loses what is left of ${listed(names)}; it is saved, but no file can be made of it`;
  return names.length === 0
    ? []
    : [{ code: 'files-deleted', sentence, name: subject, files: names.length, bytes: null }];
}

function shownPath({ path }: CopyChange): string {
  return path === '.' ? '/' : `/${path}`;
}

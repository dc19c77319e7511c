// The growth that the level calls for and the history puts off: when it may, and above all when it must not.
import { describe, expect, test } from 'vitest';
import { subvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { decideGrowth } from '../../../../coordinator/core/decisions/decide-growth.ts';
import { noHistory } from '../../../../coordinator/core/forecast/fold-history.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { Decision } from '../../../../shared/model/policy/decision.ts';
import {
  buildState,
  GiB,
  morning,
  type PolicyChange,
  policyWith,
} from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';

const sizeBytes = 100 * GiB;

/** Decides about a volume with `days` of history, in which `use` (percent, by the days before now) was used. */
function decide(
  days: number,
  use: (daysAgo: number) => number,
  policy: PolicyChange = {},
  nowUsed = use(0),
): Decision {
  const state = buildState(
    {
      servers: { gluster1: { b1: { freePercent: 100 - nowUsed }, b2: { freeInodesPercent: 99 } } },
      volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1'] } },
    },
    { policies: { vol1: policyWith(policy) } },
  );
  const cluster = viewCluster(state, morning);
  const volume = cluster.volumes[0]!;
  const samples = Array.from({ length: 24 * days }, (_, index) => {
    const at = morning - (24 * days - 1 - index) * hourMs;
    return { at, usedBytes: (use((morning - at) / (24 * hourMs)) * sizeBytes) / 100, sizeBytes };
  });
  const history = samples.length === 0 ? noHistory : historyOf(samples);
  const histories = new Map([[subvolumeKey(volume.volume.id, volume.subvolumes[0]!), history]]);
  return decideGrowth({ ...state, histories }, cluster, volume).decision;
}

const tooth = (height: number) => (daysAgo: number) => height * (1 - (daysAgo % 1));

describe('a growth is put off', () => {
  test.each<[string, number, (daysAgo: number) => number]>([
    ['of a volume that stands still just below its level', 28, () => 82],
    ['of one that shrinks', 10, (daysAgo) => 85 + daysAgo / 2],
    [
      'of one that comes near the level each night before the clean-up',
      28,
      (daysAgo) => 71 + tooth(12)(daysAgo),
    ],
    ['of one that needs a year for the next five percent', 28, (daysAgo) => 82 - daysAgo * 0.014],
    [
      'of one whose only step is not so large that another would matter',
      28,
      (daysAgo) => (daysAgo > 9 ? 77 : 82),
    ],
  ])('%s', (_, days, use) => {
    const { kind, sentence } = decide(days, use);
    expect(sentence).toMatch(/, below 20%, but it is too early to expand it: /);
    expect(kind).toBe('nothing-to-do');
  });

  test('with a sentence that says what the history bears out', () => {
    expect(decide(28, (daysAgo) => 82 - daysAgo * 0.1).sentence).toBe(
      'vol1 has 18.0% free in subvolume 1, below 20%, but it is too early to expand it: in 28d, 15.1% will still be free even at the fastest growth of the last 27d (2.8 GiB)',
    );
  });
});

describe('a growth is not put off', () => {
  const still = () => 82;
  test.each<[string, Decision]>([
    ['without any history', decide(0, still)],
    ['with less than a week of it', decide(6, still)],
    [
      'where the use rises as slowly as it can to be too near in four weeks',
      decide(28, (days) => 82 - days * 0.35),
    ],
    ['where the history is short and its rise may go on', decide(8, (days) => 82 - days * 0.35)],
    ['where another step like the last would be too near', decide(28, (days) => (days > 20 ? 72 : 82))],
    ['where less is free than Gluster needs to place files', decide(28, () => 91)],
    ['where a burst has come that is not in the history yet', decide(28, still, {}, 92)],
    ['where the level alone decides by the policy', decide(28, still, { forecast: null })],
    ['by a level in bytes', decide(28, () => 70, { level: { freePercent: 20, freeBytes: 40 * GiB } })],
    [
      'by one that is crossed beside the percentage',
      decide(28, () => 82, { level: { freeBytes: 40 * GiB } }),
    ],
    ['by a level of inodes', decide(28, () => 70, { level: { freeInodesPercent: 94 } })],
  ])('%s', (_, decision) => {
    expect(decision.sentence).not.toContain('too early');
    expect(decision.kind).toBe('proposed');
  });
});

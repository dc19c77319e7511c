// The sizes that a thin pool has after its extension. lab/disks/thin-pools.test.ts has the real LVM.
import { expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';

const MiB = 1024 ** 2;
const step = {
  kind: 'extend-thin-pool',
  pool: 'data/pool',
  dataBytes: 1000 * MiB,
  metadataBytes: 16 * MiB,
} as StepOf<'extend-thin-pool'>;

/** A volume group with one logical volume. Sizes are in MiB. */
function groupWith(data: number, metadata: number, { free = 10_000, type = 'thin-pool' } = {}) {
  const sizes = { data, metadata };
  const runCommand: RunCommand = async ({ file, args }) => {
    const answer = (code: number, text: string) => ({
      code,
      stdout: text,
      stderr: text,
      signal: null,
      isTimedOut: false,
      durationMs: 1,
    });
    if (!args.includes(step.pool)) return answer(5, 'Failed to find logical volume');
    if (file.endsWith('/lvs')) {
      const fields: Record<string, unknown> = {
        segtype: type,
        lv_size: sizes.data * MiB,
        lv_metadata_size: sizes.metadata * MiB,
      };
      const names = /--options=(\S+)/.exec(args.join(' '))?.[1]?.split(',') ?? [];
      return answer(0, `  ${names.map((name) => fields[name]).join(' ')}\n`);
    }
    const [, option, size] = /--(size|poolmetadatasize)=(\d+)m/.exec(args.join(' ')) ?? [];
    const part = option === 'size' ? 'data' : 'metadata';
    const added = Number(size) - sizes[part];
    if (!(added > 0)) return answer(5, 'New size given not larger than existing size');
    if (added > free) return answer(5, 'Insufficient free space');
    free -= added;
    sizes[part] += added;
    return answer(0, 'successfully resized');
  };
  return { sizes, extend: () => runStep(step, { runCommand } as VerbEdges) };
}

test.each([
  ['both parts are too small', 500, 8, { data: 1000, metadata: 16 }],
  ['only the metadata is too small', 1000, 8, { data: 1000, metadata: 16 }],
  ['only the data is too small', 500, 16, { data: 1000, metadata: 16 }],
  ['the data is larger than planned', 2000, 8, { data: 2000, metadata: 16 }],
  ['the metadata is larger than planned', 500, 32, { data: 1000, metadata: 32 }],
])('a pool gets the planned sizes if %s', async (_, data, metadata, expected) => {
  const { sizes, extend } = groupWith(data, metadata);
  expect(await extend()).toEqual({ kind: 'done', message: expect.stringMatching(/^extended/) });
  expect(sizes).toEqual(expected);
  expect(await extend()).toEqual({ kind: 'done', message: 'already done' });
});

test.each([
  [500, { data: 500, metadata: 16 }],
  [4, { data: 500, metadata: 8 }],
])('with only %i MiB free, the data never grows before the metadata', async (free, expected) => {
  const { sizes, extend } = groupWith(500, 8, { free });
  expect(await extend()).toEqual({
    kind: 'failed',
    message: expect.stringContaining('Insufficient free space'),
  });
  expect(sizes).toEqual(expected);
});

test('another kind of logical volume is not extended', async () => {
  const { sizes, extend } = groupWith(500, 8, { type: 'linear' });
  expect(await extend()).toEqual({ kind: 'refused', message: 'data/pool is not a thin pool' });
  expect(sizes).toEqual({ data: 500, metadata: 8 });
});

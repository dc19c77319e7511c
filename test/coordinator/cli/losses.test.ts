// A loss that the request has not named needs a choice.
import { expect, onTestFinished, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { bricksOn, quiet, withDeadDisk } from '../../support/plans/replacement-cases.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

async function propose(pendingHeals: number) {
  const unread = bricksOn('gluster3', { pendingHeals: null, lastKnown: { pendingHeals, files: null } });
  const { served, url } = await serveOnPort(buildState(withDeadDisk, { ...quiet, ...unread }));
  onTestFinished(() => served.api.close());
  const { stdout } = await runMortar(['replace-brick', 'vol1', 'gluster3:/bricks/b1/vol1-1'], { url });
  const [, id = '', hash = ''] = /plan approve (\S+) --hash (\S+)/.exec(stdout) ?? [];
  const approve = (words: string[], answer?: string) =>
    runMortar(['plan', 'approve', id, ...words], { url, answer });
  return { stdout, hash, approve };
}

test('without a loss, the preview names the remaining copies, and the ID is enough', async () => {
  const { stdout, approve } = await propose(0);
  expect(stdout).toContain('vol1-1: remains on gluster1:/bricks/b1/vol1-1, gluster2:/bricks/b1/vol1-1');
  expect((await approve([])).code).toBe(0);
});

test('a script accepts a loss by the hash', async () => {
  const { hash, approve } = await propose(7);
  expect(await approve([])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(new RegExp(`7 pending heals.*--hash ${hash}`, 's')),
  });
  expect((await approve(['--hash', hash])).code).toBe(0);
});

test('a terminal asks', async () => {
  const { approve } = await propose(7);
  expect([(await approve([], '')).code, (await approve([], 'y')).code]).toEqual([1, 0]);
});

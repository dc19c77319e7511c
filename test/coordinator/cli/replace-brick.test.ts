// `mortar replace-brick` against a real, listening API.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const volumes = {
  vol1: {
    kind: 'replicate' as const,
    members: 3,
    bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1', 'gluster3:b1/vol1'],
  },
};

describe('a brick that is to be elsewhere', () => {
  const wide = buildState({
    servers: { ...alikeServers(3, { b1: { freePercent: 50 } }), gluster4: { b1: {} } },
    volumes,
  });
  let served: ServedState;
  let url: string;
  beforeAll(async () => {
    ({ served, url } = await serveOnPort(wide));
  });
  afterAll(() => served.api.close());
  const brick = 'gluster1:/bricks/b1/vol1';

  test('is only shown with --dry-run', async () => {
    const { code, stdout } = await runMortar(['replace-brick', 'vol1', brick, '--dry-run'], { url });
    expect(code).toBe(0);
    expect(stdout).toContain(`  2. replace ${brick} of vol1 with gluster4:/bricks/b1/vol1-1\n`);
    expect(stdout).toContain('Nothing was changed.');
  });

  test('is proposed, and approved as every plan', async () => {
    const args = ['replace-brick', 'vol1', brick, '--onto', 'gluster4:/bricks/b1', '--json'];
    const { stdout } = await runMortar(args, { url });
    const { proposed } = JSON.parse(stdout);
    const approved = await runMortar(['plan', 'approve', proposed.id, '--hash', proposed.hash], { url });
    expect(approved.stdout).toContain(`${proposed.id}: running (replace ${brick} of vol1, `);
  });

  test.each([
    [['replace-brick', 'vol1', 'gluster1'], 1, /invalid brick "gluster1": expected HOST:\/PATH/],
    [['replace-brick', 'vol1', 'gluster9:/x'], 1, /vol1 has no brick gluster9:\/x/],
    [['replace-brick', 'vol1', 'FD00::9:/x'], 1, /vol1 has no brick fd00::9:\/x/],
  ])('mortar %j ends with %i', async (args, expected, words) => {
    const { code, stderr } = await runMortar(args, { url });
    expect(code).toBe(expected);
    expect(stderr).toMatch(words);
  });

  test('without a place exits with 2', async () => {
    const args = ['replace-brick', 'vol1', brick, '--onto', 'gluster2', '--dry-run'];
    const { code, stdout } = await runMortar(args, { url });
    expect(code).toBe(2);
    expect(stdout).toMatch(/^no suitable slots: \S+ cannot be replaced: /);
  });
});

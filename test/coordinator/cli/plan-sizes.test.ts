// Plans that concern no bricks, such as that for one disk, have no sizes to show.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../support/clusters/disk-supply.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const state = buildState(
  { servers: { gluster1: { 'mortar-1': {} } }, volumes: {} },
  { rest: { diskSupply, providedDisks: new Map([providedDisk('gluster1', 1)]) } },
);

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

const mortar = async (line: string) => (await runMortar(line.split(' '), { url })).stdout;

test('a plan for one disk is shown without sizes and bricks', async () => {
  const preview = await mortar('enlarge-disk gluster1 /bricks/mortar-1 200GiB');
  expect(preview).toContain('\nThe plan:\n  1. provide gluster1 with the disk ');
  const id = /Created plan (\S+)\./.exec(preview)?.[1];
  for (const line of ['plans', `plan show ${id}`, `plan cancel ${id}`]) {
    const shown = await mortar(line);
    expect(shown).toContain(id);
    expect(shown).not.toContain('→');
  }
});

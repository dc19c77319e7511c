// Beats have no sizes, so their free space must not be combined with the size of a filesystem that was resized after it was measured.
import { expect, test } from 'vitest';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../shared/lib/assert.ts';
import { buildState, GiB, morning } from '../../support/clusters/cluster-builder.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';

/** The messages of a server whose disk b1 has `sizeGiB`, of which `freeGiB` are free. */
function messagesOf(sizeGiB: number, freeGiB: number) {
  const b1 = { sizeGiB, freePercent: (100 * freeGiB) / sizeGiB };
  const [server] = buildState({ servers: { gluster1: { b1 } }, volumes: {} }).servers.values();
  const { report, beat } = present(server, 'a server');
  return { report, beat: present(beat, 'a beat') };
}

/** A coordinator that knows a disk of 100 GiB with 25 GiB free. Each message returns the free GiB that it sees afterwards. */
function listen() {
  const live = emptyLiveState();
  let sequence = 0;
  const free = () => {
    const filesystems = viewCluster(live.view(), morning).servers[0]?.filesystems;
    return (filesystems?.find(({ mountPoint }) => mountPoint === '/bricks/b1')?.freeBytes ?? 0) / GiB;
  };
  const report = (sizeGiB: number, freeGiB: number) => {
    live.takeReport({ ...messagesOf(sizeGiB, freeGiB).report, sequence: sequence++ }, morning);
    return free();
  };
  const beat = (freeGiB: number) => {
    live.takeBeat({ ...messagesOf(200, freeGiB).beat, sequence: sequence++ }, morning);
    return free();
  };
  report(100, 25);
  beat(25);
  return { report, beat };
}

test('the report of a new size counts until the agent has measured the filesystem for a beat again', () => {
  const { report, beat } = listen();
  expect(report(200, 125)).toBe(125);
  expect([beat(25), beat(25), report(200, 125), beat(25), beat(25), beat(25)]).toEqual(Array(6).fill(125));
  expect(beat(100)).toBe(100);
});

test('beats still count if the size only varies a little, as on ZFS', () => {
  const { report, beat } = listen();
  report(100.5, 25);
  expect(beat(12.5)).toBe(12.5);
});

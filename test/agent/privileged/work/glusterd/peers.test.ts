// A server is asked to join once, as the machine that was meant. It is taken out of the pool once, by the name that the pool has for it.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseGetState } from '../../../../../agent/privileged/gluster/parse-get-state.ts';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { PeerUuid, ServerName } from '../../../../../shared/model/names.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { type GlusterStandIn, glusterFixture } from '../../gluster-stand-in.ts';
import { self } from '../../orders/make-order.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

let gluster: GlusterStandIn;
let edges: VerbEdges;
let close: () => Promise<void>;
beforeEach(async () => {
  ({ gluster, edges, close } = await openVerbs());
});
afterEach(() => close());

const state = glusterFixture('get-state-started.txt');
const alone = glusterFixture('get-state-alone.txt');
const { uuid: own, peers } = parseGetState(state);
const peer = peers[0]!;

describe('probe-peer', () => {
  const step: StepOf<'probe-peer'> = {
    kind: 'probe-peer',
    server: self,
    name: peer.hostname as ServerName,
    peer: peer.uuid as PeerUuid,
  };
  const success = glusterFixture('peer-probe.xml');

  test('it is asked once', async () => {
    gluster.set({ state: alone, answer: success, after: state });
    expect(await runStep(step, edges)).toEqual({
      kind: 'done',
      message: `asked ${peer.hostname} to join the pool`,
    });
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'already done' });
    expect(gluster.changes()).toEqual([`--mode=script --xml peer probe ${peer.hostname}`]);
  });

  test('a member is given another name', async () => {
    gluster.set({ state, answer: success });
    expect(await runStep({ ...step, name: 'canonical' as ServerName }, edges)).toMatchObject({
      kind: 'done',
    });
    expect(gluster.changes()).toEqual(['--mode=script --xml peer probe canonical']);
  });

  test('a server that is not there is tried again', async () => {
    gluster.set({ state: alone, answer: glusterFixture('peer-probe-unknown.xml') });
    expect(await runStep(step, edges)).toMatchObject({ kind: 'busy' });
  });

  test('it is asked later while glusterd has a peer that cannot be read', async () => {
    gluster.set({ state: state.replace(`uuid: ${peer.uuid}`, 'uuid: (null)'), answer: success });
    expect(await runStep(step, edges)).toEqual({
      kind: 'busy',
      message: expect.stringMatching(/is not known yet, as while a server is being probed/),
    });
    expect(gluster.changes()).toEqual([]);
  });

  test.each([
    [
      'a clone of this server',
      { peer: own as PeerUuid },
      /has the UUID \S+ of this server's own: one of them is a clone/,
    ],
    ['an unknown glusterd', { peer: null }, /not known which glusterd runs/],
    [
      'another machine under a name that is taken',
      { peer: '00000000-0000-4000-8000-000000000009' as PeerUuid },
      /knows \S+ as the peer \S+, and the step was written for 0{8}/,
    ],
  ])('%s is refused without a call', async (_, change, message) => {
    gluster.set({ state, answer: success });
    expect(await runStep({ ...step, ...change }, edges)).toEqual({
      kind: 'refused',
      message: expect.stringMatching(message),
    });
    expect(gluster.changes()).toEqual([]);
  });
});

describe('detach-peer', () => {
  const step: StepOf<'detach-peer'> = {
    kind: 'detach-peer',
    server: self,
    peer: peer.uuid as PeerUuid,
    name: peer.hostname as ServerName,
  };
  const success = glusterFixture('set.xml');

  test('it is told to go once', async () => {
    gluster.set({ state, answer: success, after: alone });
    expect(await runStep(step, edges)).toEqual({
      kind: 'done',
      message: `detached ${peer.hostname} from the pool`,
    });
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'already done' });
    expect(gluster.changes()).toEqual([`--mode=script --xml peer detach ${peer.hostname}`]);
  });

  test('one with bricks stays, in Gluster’s words', async () => {
    gluster.set({ state, answer: glusterFixture('peer-detach-bricks.xml') });
    expect(await runStep(step, edges)).toMatchObject({
      kind: 'failed',
      message: expect.stringMatching(/hosts one or more bricks/),
    });
  });

  test.each([
    ['a name that the pool does not have', { name: 'fx9' as ServerName }],
    ['itself', { peer: own as PeerUuid }],
  ])('%s is refused without a call, or not there', async (_, change) => {
    gluster.set({ state, answer: success });
    await runStep({ ...step, ...change }, edges);
    expect(gluster.changes()).toEqual([]);
  });
});

// No brick of a volume is changed while its server cannot mount it. The lab tries real mounts.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../agent/privileged/orders/run-step.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { glusterFixture } from '../gluster-stand-in.ts';
import { openVerbs } from '../work/verbs-on-stand-in.ts';

const old = { host: 'fx2', path: '/b/b/dist' };
const added = { host: 'fx1', path: '/c/dist' };
const common = {
  server: 'fx1',
  volume: 'dist',
  volumeId: '428170b9-ae3c-412e-93d4-375eb2e34b6b',
  brickCountBefore: 2,
};

test.each([
  ['server.ssl', 'none', { kind: 'add-brick', bricks: [added] }],
  ['auth.reject', 'none', { kind: 'remove-brick-start', bricks: [old], taskIdBefore: null }],
  ['client.ssl', 'done', { kind: 'remove-brick-commit', bricks: [old] }],
])('with %s and the task %s, %j is refused', async (option, task, step) => {
  const setting = `<option><name>${option}</name><value>on</value></option>`;
  const { edges, close } = await openVerbs(
    {
      version: 'glusterfs 10.3\n',
      info: glusterFixture('volume-info-after-busy.xml').replace(/<option>.*?<\/option>/s, setting),
      task: glusterFixture(`remove-brick-status-${task}.xml`),
    },
    { runCommand: (command) => runCommand({ ...command, file: 'false' }) },
  );
  onTestFinished(close);
  expect(await runStep({ ...common, ...step } as Step, edges)).toMatchObject({
    kind: 'refused',
    message: expect.stringMatching(/^a trial mount of dist on fx1 has failed, /),
  });
});

test.each([
  [3, 'auto', 'fx1', ['fx0:/b', 'fx2:/b']],
  [3, 'fixed', 'fx4', ['fx3:/b', 'fx5:/b']],
  [2, 'none', 'fx0', ['fx1:/b']],
  [2, 'auto', 'fx1', ['fx0:/b']],
  [2, 'auto', 'fx2', []],
  [2, 'fixed', 'fx1', []],
])(
  'with %i copies and the quorum %s, a replacement on %s must reach %j',
  async (replicaCount, quorum, host, expected) => {
    const { edges, close } = await openVerbs({ info: glusterFixture('volume-info-after-busy.xml') });
    onTestFinished(close);
    const step = {
      ...common,
      kind: 'replace-brick',
      old: { host, path: '/b' },
      new: added,
    } as unknown as StepOf<'replace-brick'>;
    const read = (await edges.gluster.readVolume(step.volume))!;
    const bricks = Array.from({ length: 6 }, (_, n) => ({ ...read.bricks[0]!, host: `fx${n}`, path: '/b' }));
    const volume = {
      ...read,
      replicaCount,
      bricks,
      options: { 'server.ssl': 'on', 'cluster.quorum-type': quorum, 'cluster.quorum-count': '2' },
    };
    const refusals: string[] = [];
    for (const spec of bricks.map((brick) => `${brick.host}:/b`)) {
      const { message } = await runStep(step, {
        ...edges,
        gluster: { ...edges.gluster, readVolume: async () => volume },
        runCommand: (command) =>
          runCommand({ ...command, file: 'echo', args: [`MainPID=1\nStatusText=${spec.toUpperCase()}`] }),
      });
      if (message.endsWith(`no connection to ${spec}`)) refusals.push(spec);
    }
    expect(refusals).toEqual(expected);
  },
);

// No brick of a volume is changed while its server cannot mount it. The lab tries real mounts.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../agent/privileged/verbs/run-step.ts';
import type { Step } from '../../../../shared/model/step.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { glusterFixture } from '../gluster-stand-in.ts';
import { openVerbs } from './verbs-on-stand-in.ts';

const old = { host: 'fx2', path: '/b/b/dist' };
const added = { host: 'fx1', path: '/c/dist' };
const common = { volume: 'dist', volumeId: '428170b9-ae3c-412e-93d4-375eb2e34b6b', brickCountBefore: 2 };

test.each([
  ['server.ssl', 'none', { kind: 'add-brick', bricks: [added] }],
  ['client.ssl', 'none', { kind: 'replace-brick', old, new: added }],
  ['auth.reject', 'none', { kind: 'remove-brick-start', bricks: [old], taskIdBefore: null }],
  ['server.ssl', 'done', { kind: 'remove-brick-commit', bricks: [old] }],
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
    message: expect.stringMatching(/^this server cannot mount dist, /),
  });
});

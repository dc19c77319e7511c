// A forced start begins only what its plan has named, although its order can be minutes old.
import { expect, onTestFinished, test } from 'vitest';
import { parseVolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { type Clock, systemClock } from '../../../../../shared/runtime/clock.ts';
import { glusterFixture } from '../../gluster-stand-in.ts';
import { self } from '../../orders/make-order.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

const started = glusterFixture('volume-info-one.xml');
const stopped = started.replace('<status>1<', '<status>2<').replace('>Started<', '>Stopped<');
const { name, id } = parseVolumeInfo(started).read[0]!;
const bricks = [{ host: 'gluster1', path: '/bricks/b1/a' }];
const step = {
  kind: 'force-start',
  server: self,
  volume: name,
  volumeId: id,
  bricks,
} as StepOf<'force-start'>;
const clock: Clock = { ...systemClock, after: (_, callback) => systemClock.after(0, callback) };

test.each([
  ['the other brick is up', started, { isUp: true }, 'done'],
  ['the other brick has lost its disk', started, { hasDirectory: false }, 'done'],
  ['the other brick was stopped meanwhile', started, {}, 'refused'],
  ['the volume was stopped meanwhile', stopped, { isUp: true }, 'refused'],
])('if %s', async (_, info, other, kind) => {
  const { gluster, edges, close } = await openVerbs(
    { info, answer: glusterFixture('start-rep.xml') },
    { clock },
  );
  onTestFinished(close);
  const down = { host: 'Gluster1', path: '/bricks/b1/a', peer: '', isUp: false, hasDirectory: true };
  const readBricks = async () => [down, { ...down, host: 'gluster2', ...other }];
  expect(await runStep(step, { ...edges, gluster: { ...edges.gluster, readBricks } })).toMatchObject({
    kind,
  });
  expect(gluster.changes()).toEqual(
    kind === 'done' ? [`--mode=script --xml volume start ${name} force`] : [],
  );
});

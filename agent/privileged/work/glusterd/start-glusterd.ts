// Starts glusterd and enables it at boot. A running glusterd is never restarted, because on some distributions this stops its bricks. A new
// glusterd has no UUID until it is requested.
import { nullUuid } from '../../gluster/strict-text.ts';
import type { Applied, Verb } from '../verb.ts';
import {
  controlGlusterd,
  describeFailedStart,
  forgetStarts,
  glusterdUnit,
  isGlusterd,
} from './glusterd-unit.ts';
import { restoreHealDaemon } from './restore-heal-daemon.ts';

export const startGlusterd: Verb<'start-glusterd'> = {
  isDone: async (_, edges) =>
    (await isGlusterd('enabled', edges)) &&
    (await isGlusterd('active', edges)) &&
    (await edges.gluster.readState()).uuid !== nullUuid,

  async apply(_, edges): Promise<Applied> {
    await forgetStarts(edges);
    const result = await controlGlusterd(['enable', '--now'], edges);
    if (result.isTimedOut) return { kind: 'unknown', message: `${glusterdUnit} did not start within 100s` };
    if (result.code === 0) {
      const answer = await edges.gluster.change(['system::', 'uuid', 'get']);
      if (answer.kind !== 'accepted')
        return { kind: 'busy', message: `it has no UUID yet: ${answer.message}` };
      return {
        kind: 'applied',
        message: `enabled and started ${glusterdUnit}${await restoreHealDaemon(edges)}`,
      };
    }
    return { kind: 'failed', message: describeFailedStart(result) };
  },
};

// Captured output of `volume status` for a volume with three bricks.
import { describe, expect, test } from 'vitest';
import { parseVolumeStatus } from '../../../../agent/privileged/gluster/parse-volume-status.ts';
import { glusterFixture } from '../gluster-stand-in.ts';

describe.each(['10.3', '11.1'])('GlusterFS %s', (version) => {
  const output = (name: string) => glusterFixture(`volume-status-${name}.xml`, version);

  test.each([
    ['rep', 3],
    ['disp', 3],
    ['brick-down', 2],
    ['peer-down', 1],
  ])('%s has %i bricks up', (name, bricksUp) => {
    expect(parseVolumeStatus(output(name))).toEqual({ bricksUp, daemonsDown: 0 });
  });

  test('a daemon that is down is not taken for a brick', () => {
    const crashed = output('rep').replace(/(?<=Self-heal Daemon.*<status>)1/s, '0');
    expect(parseVolumeStatus(crashed)).toEqual({ bricksUp: 3, daemonsDown: 1 });
  });

  test.each(['busy', 'not-started', 'unknown'])('%s is an error', (name) => {
    expect(() => parseVolumeStatus(output(name))).toThrow('volume status was refused');
  });
});

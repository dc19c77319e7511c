// A server whose disk with a brick is missing at its boot.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { systemDisks } from '../../../../agent/privileged/disks/disk-edges.ts';
import { watchLateDisks } from '../../../../agent/privileged/disks/late-disks.ts';
import { writeMountUnit } from '../../../../agent/privileged/disks/mount-unit.ts';
import { createSystemctl } from '../../../../agent/privileged/host/systemctl.ts';
import { createLateBrickStarter } from '../../../../agent/privileged/work/crash/late-bricks.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { noCrashes } from '../work/crash/no-crashes.ts';

export const uuid = '11111111-2222-4333-8444-555555555555';
const path = '/bricks/b1/films';
export const [mount, start] = ['mount', 'volume start films force'];
export const usual = {
  ...{ isThere: false, isEnabled: true, isMounted: false, mountedAt: 0, glusterdAt: 10, volumeId: uuid },
  ...{ isStopped: false, other: { isUp: true, hasDirectory: true } },
};

export async function boot(differences: Partial<typeof usual> = {}) {
  const host = { ...usual, ...differences };
  const root = mkdtempSync(join(tmpdir(), 'mortar-late-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries({
    'glusterd.info': 'UUID=one\n',
    'vols/films/info': `volume-id=${uuid}\nversion=1\n`,
    'vols/films/bricks/one': `hostname=one\nuuid=one\npath=${path}\n`,
    'vols/films/bricks/two': `hostname=two\nuuid=two\npath=${path}\n`,
    ...(host.isEnabled && { 'local-fs.target.wants/bricks-b1.mount': '' }),
  })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const changes: string[] = [];
  const runCommand: RunCommand = async ({ file, args }) => {
    if (args.includes('start')) {
      changes.push(mount);
      Object.assign(host, { isMounted: true, mountedAt: 20 });
    }
    const time = args.includes('glusterd.service') ? host.glusterdAt : host.mountedAt;
    const stdout =
      file === 'getfattr'
        ? `trusted.glusterfs.volume-id=0x${host.volumeId.replaceAll('-', '')}`
        : `${time}\n`;
    return { code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 0 };
  };
  const edges = {
    ...{ clock: createManualClock(), log: { debug() {}, info() {}, warn() {}, error() {} } },
    ...{ filesystem: systemFilesystem, unitDirectory: root, storeDirectory: root, byUuidDirectory: root },
    ...{ runCommand, systemctl: createSystemctl(runCommand) },
    devices: { ...systemDisks.devices, numberAt: async () => (host.isThere ? '8:16' : 'missing') },
    readMounts: async () =>
      createMountTable(
        `1 0 8:1 / / rw - ext4 /dev/sda rw\n${host.isMounted ? '2 1 8:16 / /bricks/b1 rw - xfs /dev/sdb rw\n' : ''}`,
      ),
    crashes: noCrashes.crashes,
    gluster: {
      async readBricks() {
        if (host.isStopped) throw new Error('Volume films is not started');
        return [
          { host: 'one', peer: 'one', path, isUp: false, hasDirectory: host.isMounted },
          { host: 'two', peer: 'two', path, ...host.other },
        ];
      },
      async change(words: readonly string[]) {
        changes.push(words.join(' '));
        return { kind: 'accepted', message: '' } as const;
      },
    },
  };
  await writeMountUnit({ mountPoint: '/bricks/b1', device: '/dev/sdb', uuid }, edges);
  const watch = watchLateDisks(edges, createLateBrickStarter(edges));
  async function runAfter(ms: number): Promise<void> {
    await edges.clock.advance(ms);
    watch.start();
    await watch.stop();
  }
  await runAfter(0);
  return { host, changes, runAfter };
}

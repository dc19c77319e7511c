// The containers that keep a dead mount, from a directory that is laid out like /proc.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createDeadContainerFinder } from '../../../../../agent/privileged/configuration/mounts/dead-containers.ts';
import { parseMountinfo } from '../../../../../shared/lib/parse-mountinfo.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const mounted = (device: number, at: string) =>
  `9 1 0:${device} / ${at} rw - fuse.glusterfs alpha:/films rw\n`;

test('finds each namespace with a dead mount once, and probes no mount that the host shares', async () => {
  const procDirectory = mkdtempSync(join(tmpdir(), 'mortar-proc-'));
  onTestFinished(() => rmSync(procDirectory, { recursive: true }));
  const own = mounted(60, '/mnt/films');
  for (const [pid, namespace, program, table] of [
    [1, 1, 'systemd', own],
    [20, 2, 'nginx', mounted(50, '/data')],
    [21, 2, 'worker', mounted(50, '/data')],
    [30, 3, 'restarted', mounted(60, '/data')],
    [40, 4, 'with-own-client', mounted(70, '/own')],
  ] as const) {
    mkdirSync(join(procDirectory, `${pid}/ns`), { recursive: true });
    symlinkSync(`mnt:[${namespace}]`, join(procDirectory, `${pid}/ns/mnt`));
    writeFileSync(join(procDirectory, `${pid}/comm`), `${program}\n`);
    writeFileSync(join(procDirectory, `${pid}/mountinfo`), table);
  }
  const clock = createManualClock();
  const probed: string[] = [];
  const find = createDeadContainerFinder({
    procDirectory,
    clock,
    async probeMount(path) {
      probed.push(path.slice(procDirectory.length));
      return path.endsWith('/own')
        ? { kind: 'answers' }
        : { kind: 'failed', message: 'stat: Transport endpoint is not connected' };
    },
  });
  const look = async () => Object.fromEntries(await find(parseMountinfo(own)));
  expect(await look()).toEqual({ films: [{ pid: 20, program: 'nginx', mountPoint: '/data' }] });
  await look();
  expect(probed).toEqual(['/20/root/data', '/40/root/own']);
  for (const pid of [20, 21]) rmSync(join(procDirectory, `${pid}`), { recursive: true });
  await clock.advance(30_000);
  expect(await look()).toEqual({});
});

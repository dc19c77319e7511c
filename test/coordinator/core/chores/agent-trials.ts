// For each thing that agents do by themselves: it repairs what is broken, and leaves alone what works.
import { chmod, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { renderBlock } from '../../../../agent/privileged/configuration/hosts-block.ts';
import { createHostsFile } from '../../../../agent/privileged/configuration/hosts-file.ts';
import { stampFileOf } from '../../../../agent/privileged/work/crash/stamp.ts';
import { isDamaged, type Seen } from '../../../../agent/privileged/work/hold/program/judge-damage.ts';
import { stampModes } from '../../../../agent/privileged/work/moves/stamp-modes.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { two } from '../../../agent/privileged/configuration/make-bundle.ts';
import {
  createMachine,
  keep,
  wanted,
} from '../../../agent/privileged/configuration/mounts/part-on-stand-in.ts';
import {
  connected,
  createService,
  missed,
} from '../../../agent/privileged/configuration/nfs/layout-service.ts';
import { boot, mount, start } from '../../../agent/privileged/disks/late-boot.ts';
import { movesHere } from '../../../support/agent/moves-here.ts';

async function mounted() {
  const machine = createMachine();
  onTestFinished(() => machine.stop());
  const part = machine.create();
  const wish = wanted(machine.mount());
  await keep(part, wish);
  return { ...machine, part, wish, id: machine.systemd.idOf(machine.films) };
}

export const agentTrials = {
  async 'keep-configuration'() {
    const { systemd, films, part, wish, id } = await mounted();
    const unit = join(systemd.unitDirectory, systemd.enabled()[0] ?? '');
    const text = await readFile(unit, 'utf8');
    await writeFile(unit, text.replace('Options=', 'Options=noexec,'));
    await keep(part, wish);
    expect([await readFile(unit, 'utf8'), systemd.idOf(films)]).toEqual([text, id]);

    const directory = await mkdtemp(join(tmpdir(), 'mortar-hosts-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const hosts = join(directory, 'hosts');
    await writeFile(hosts, '10.9.9.9 web\n');
    await createHostsFile(systemFilesystem, hosts).write({ content: two, generation: 1 });
    expect(await readFile(hosts, 'utf8')).toBe(`${renderBlock(two)}10.9.9.9 web\n`);
  },

  async remount() {
    const { systemd, films, answers, pass, part, id } = await mounted();
    await pass(part, 300_000);
    answers.set(films, 'silence');
    await pass(part, 140_000);
    expect(systemd.idOf(films)).toBe(id);
    await pass(part, 40_000);
    expect(systemd.idOf(films)).not.toBe(id);
  },

  async 'lock-mount-point'() {
    const { systemd, films, pass, part } = await mounted();
    for (const at of ['/mnt', '/srv/photos']) systemd.mount(at, 'alpha:/photos');
    await pass(part, 5_000);
    await part.watched();
    await expect.poll(() => systemd.locked).toEqual(new Set([films, '/srv/photos']));
    expect(systemd.mounted()).toHaveLength(3);
  },

  async 'restart-gateway'() {
    const { check } = createService();
    expect(await check(connected('18:47:06'))).not.toContain('try-restart');
    expect(await check(missed('18:48:01') + connected('18:48:06'))).toContain('try-restart');
  },

  async 'mount-late-disk'() {
    async function changesAfter(ms: number, differences: Parameters<typeof boot>[0]): Promise<string[]> {
      const { host, changes, runAfter } = await boot(differences);
      await runAfter(ms);
      host.isThere = true;
      for (let run = 0; run < 3; run += 1) await runAfter(5_000);
      return changes;
    }
    expect(await changesAfter(3_500_000, {})).toEqual([mount, start]);
    expect(await changesAfter(3_600_000, {})).toEqual([]);
    expect(await changesAfter(0, { mountedAt: 5 })).toEqual([]);
    expect(await changesAfter(0, { other: { isUp: false, hasDirectory: true } })).toEqual([mount]);
  },

  async 'settle-move'() {
    const settled: string[] = [];
    const { moves, clock, directory } = await movesHere({
      async 'settle-moves'({ brick }) {
        await chmod(stampFileOf(brick), stampModes.usual);
        settled.push(basename(brick));
      },
    });
    async function brickAt(name: string, mode: number, isUp = true): Promise<Brick> {
      const path = join(directory, name);
      await mkdir(dirname(stampFileOf(path)), { recursive: true });
      await writeFile(stampFileOf(path), '', { mode });
      return { volume: 'vol1', path, isUp } as Brick;
    }
    moves.settleOpen([
      await brickAt('whole', stampModes.usual),
      await brickAt('down', stampModes.withMove, false),
      await brickAt('moving', stampModes.withMove),
      await brickAt('interrupted', stampModes.withMove),
    ]);
    await expect.poll(clock.pending).toBe(2);
    await chmod(stampFileOf(join(directory, 'moving')), stampModes.usual);
    await clock.advance(3_000);
    await expect.poll(() => settled).toEqual(['interrupted']);
  },

  async 'restore-directories'() {
    const team = { uid: 12, gid: 34, mode: 0o2770, times: { ctimeMs: 1, mtimeMs: 0 } };
    const isUndone = (change: Partial<Seen>) =>
      isDamaged(team, { ...team, ...change }, { uid: 0, gid: 0, mode: 0o755 });
    expect(isUndone({ uid: 0, gid: 0, mode: 0 })).toBe(true);
    expect(isUndone({ uid: 1000, times: { ctimeMs: 2, mtimeMs: 0 } })).toBe(false);
  },
};

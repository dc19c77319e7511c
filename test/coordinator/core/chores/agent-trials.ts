// For each thing that agents do by themselves: it repairs what is broken, and leaves alone what works.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { renderBlock } from '../../../../agent/privileged/configuration/hosts-block.ts';
import { createHostsFile } from '../../../../agent/privileged/configuration/hosts-file.ts';
import { isDamaged, type Seen } from '../../../../agent/privileged/work/hold/program/judge-damage.ts';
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

  async 'restore-directories'() {
    const team = { uid: 12, gid: 34, mode: 0o2770, times: { ctimeMs: 1, mtimeMs: 0 } };
    const isUndone = (change: Partial<Seen>) =>
      isDamaged(team, { ...team, ...change }, { uid: 0, gid: 0, mode: 0o755 });
    expect(isUndone({ uid: 0, gid: 0, mode: 0 })).toBe(true);
    expect(isUndone({ uid: 1000, times: { ctimeMs: 2, mtimeMs: 0 } })).toBe(false);
  },
};

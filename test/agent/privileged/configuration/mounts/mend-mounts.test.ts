// Which mounts are remounted when they do not respond.
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ProbeAnswer } from '../../../../../agent/privileged/configuration/mounts/probe-mount.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

let machine: ReturnType<typeof createMachine>;
let systemd: ReturnType<typeof createMachine>['systemd'];
let films: string;
beforeEach(() => {
  machine = createMachine();
  ({ systemd, films } = machine);
});
afterEach(() => machine.stop());

describe('what does not answer', () => {
  const ended: ProbeAnswer = { kind: 'failed', message: 'stat: Transport endpoint is not connected' };

  test('is remounted where the client process has ended, and that is told for an hour', async () => {
    const part = machine.create();
    await keep(part, wanted(machine.mount()));
    const id = systemd.idOf(films);
    machine.answers.set(films, ended);
    await machine.pass(part, 10_000);
    expect(systemd.idOf(films)).toBe(id);
    systemd.endClient(films);
    await machine.pass(part, 10_000);
    machine.answers.clear();
    await machine.clock.advance(2_000);
    expect(systemd.idOf(films)).not.toBe(id);
    const [watched] = await part.watched();
    expect(watched).toMatchObject({ isOwn: true, answer: 'answers', mended: { reason: ended.message } });
    await machine.clock.advance(3_600_001);
    expect((await part.watched())[0]?.mended).toBeNull();
    // The next look starts a repair, before any timer does.
    const mended = systemd.idOf(films);
    machine.answers.set(films, ended);
    systemd.endClient(films);
    machine.clock.set(machine.clock.now() + 2_000);
    await part.watched();
    await expect.poll(() => systemd.idOf(films)).not.toBe(mended);
  });

  test('is left alone where systemd does not say whether a client lives', async () => {
    const said = { code: 1, stdout: '' };
    let isUnknown = false;
    const part = machine.create(undefined, async (command) => {
      const result = await systemd.runCommand(command);
      return isUnknown && command.args.includes('show') ? { ...result, ...said } : result;
    });
    await keep(part, wanted(machine.mount()));
    const id = systemd.idOf(films);
    machine.answers.set(films, ended);
    systemd.endClient(films);
    isUnknown = true;
    await machine.pass(part, 600_000);
    expect(systemd.idOf(films)).toBe(id);
    isUnknown = false;
    await machine.pass(part, 10_000);
    expect(systemd.idOf(films)).not.toBe(id);
  });

  test('is left alone while its client lives, even if systemd counts no tasks', async () => {
    const part = machine.create(undefined, async (command) => {
      const result = await systemd.runCommand(command);
      return { ...result, stdout: result.stdout.replace(/(?<=TasksCurrent=)\d+/, '[not set]') };
    });
    await keep(part, wanted(machine.mount()));
    const client = systemd.place('proc/9');
    mkdirSync(client, { recursive: true });
    writeFileSync(`${client}/comm`, 'glusterfs\n');
    writeFileSync(`${client}/cgroup`, `0::/system.slice/${systemd.enabled()[0]}\n`);
    const id = systemd.idOf(films);
    machine.answers.set(films, ended);
    await machine.pass(part, 10_000);
    expect(systemd.idOf(films)).toBe(id);
    writeFileSync(`${client}/cgroup`, '0::/user.slice\n');
    await machine.pass(part, 10_000);
    expect(systemd.idOf(films)).not.toBe(id);
  });

  test('and hangs for minutes is ended first', async () => {
    const part = machine.create();
    await keep(part, wanted(machine.mount()));
    const id = systemd.idOf(films);
    machine.answers.set(films, 'silence');
    await machine.pass(part, 120_000);
    expect(systemd.idOf(films)).toBe(id);
    await machine.pass(part, 60_000);
    const unit = systemd.units()[0];
    expect(systemd.commands.slice(-2)).toEqual([
      `systemctl kill --signal=SIGKILL ${unit}`,
      `systemctl restart --no-block ${unit}`,
    ]);
    expect(systemd.idOf(films)).not.toBe(id);
  });

  test('and is not Mortar’s, or waits for its volume, is only told', async () => {
    systemd.mount(systemd.place('other'), 'alpha:/other');
    const part = machine.create();
    await keep(part, wanted(machine.mount()));
    await keep(part, wanted(machine.mount({ waits: 'the volume films is not started' })));
    for (const at of [films, systemd.place('other')]) machine.answers.set(at, ended);
    systemd.endClient(films);
    const ids = [systemd.idOf(films), systemd.idOf(systemd.place('other'))];
    await machine.pass(part, 600_000);
    expect([systemd.idOf(films), systemd.idOf(systemd.place('other'))]).toEqual(ids);
    expect((await part.watched()).map(({ isOwn, answer }) => [isOwn, answer])).toEqual([
      [true, 'disconnected'],
      [false, 'disconnected'],
    ]);
  });
});

test('reads no unit while all mounts respond', async () => {
  const lstat = vi.fn(systemFilesystem.lstat);
  const part = machine.create({ ...systemFilesystem, lstat });
  await keep(part, wanted(machine.mount()));
  await machine.pass(part, 10_000);
  lstat.mockClear();
  await machine.pass(part, 10_000);
  expect(lstat).not.toHaveBeenCalled();
  machine.answers.set(machine.films, { kind: 'failed', message: 'stat: Input/output error' });
  await machine.pass(part, 10_000);
  expect(lstat).toHaveBeenCalled();
});

describe('a slow mount', () => {
  async function slowMount(answer: number | 'silence') {
    const part = machine.create();
    await keep(part, wanted(machine.mount()));
    machine.answers.set(films, answer);
    const id = systemd.idOf(films);
    const pass = (ms: number) => machine.pass(part, ms);
    return { pass, isKept: () => systemd.idOf(films) === id };
  }

  test.each([7_000, 60_000, 140_000])('that answers after %d ms is kept until it hangs', async (ms) => {
    const { pass, isKept } = await slowMount(ms);
    await pass(600_000);
    expect(isKept()).toBe(true);
    machine.answers.set(films, 'silence');
    await pass(700_000);
    expect(isKept()).toBe(false);
  });

  test.each([
    ['is kept while its client moves data', 20_000, true],
    ['is ended if its client only sends pings', 200, false],
  ])('that never answers %s', async (_, bytes, expected) => {
    const { pass, isKept } = await slowMount('silence');
    const client = systemd.place('proc/9');
    mkdirSync(client);
    writeFileSync(`${client}/comm`, 'glusterfs\n');
    writeFileSync(`${client}/cgroup`, `0::/system.slice/${systemd.enabled()[0]}\n`);
    for (let turn = 0; turn < 15; turn += 1) {
      writeFileSync(`${client}/io`, `rchar: 1\nwchar: ${turn * bytes}\n`);
      await pass(30_000);
    }
    expect(isKept()).toBe(expected);
  });

  test('is not ended because the clock was set', async () => {
    const { pass, isKept } = await slowMount('silence');
    await pass(20_000);
    machine.clock.set(machine.clock.now() + 3_600_000);
    await pass(20_000);
    expect(isKept()).toBe(true);
  });
});

// The mounts of a machine from the first bundle to the last: written, mended, refused, and taken away.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { MountsPart } from '../../../../../agent/privileged/configuration/mounts/mounts-part.ts';
import { type Filesystem, systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

let machine: ReturnType<typeof createMachine>;
let systemd: ReturnType<typeof createMachine>['systemd'];
let films: string;
beforeEach(() => {
  machine = createMachine();
  ({ systemd, films } = machine);
});
afterEach(() => machine.stop());

const create = () => machine.create();
const mount = (over: Parameters<typeof machine.mount>[0] = {}) => machine.mount(over);
const pass = (part: MountsPart, ms: number) => machine.pass(part, ms);

const statesIn = ({ facts }: { facts: { mounts: { state: string; reason: string | null }[] } }) =>
  facts.mounts.map(({ state }) => state);

test('a mount is written as a unit, enabled and mounted; then there is nothing more to do', async () => {
  const part = create();
  const wish = wanted(mount());
  expect(await part.look(wish)).toMatchObject({
    kind: 'differs',
    facts: { mounts: [{ state: 'starting' }] },
  });
  expect(await part.write(wish)).toBeNull();
  expect(systemd.readUnit(films)).toMatch(
    /^Wants=network-online\.target modprobe@fuse\.service\nAfter=network-online\.target modprobe@fuse\.service glusterd\.service$/m,
  );
  expect(systemd.readUnit(films)).toContain(
    `What=alpha:/films\nWhere=${films}\nType=glusterfs\nOptions=_netdev,backup-volfile-servers=beta,ro\n`,
  );
  expect(systemd.mounted()).toEqual(['alpha:/films on /mnt/films']);
  expect(systemd.enabled()).toHaveLength(1);
  await part.tend();
  const done = systemd.commands.length;
  expect(await keep(part, wish)).toMatchObject({
    kind: 'as-wanted',
    facts: { mounts: [{ state: 'mounted' }] },
  });
  expect(systemd.commands.slice(done)).toEqual([]);
});

test('a new mount is starting while its unit is written, and stopped only after an unmount', async () => {
  const wish = wanted(mount());
  const states: string[] = [];
  const part: MountsPart = machine.create(systemFilesystem, async (command) => {
    if (command.args.includes('enable') || command.args.includes('start'))
      states.push(...statesIn(await part.look(wish)));
    return systemd.runCommand(command);
  });
  await part.write(wish);
  expect(states).toEqual(['starting', 'starting']);
  systemd.unmount(films);
  expect(statesIn(await part.look(wish))).toEqual(['stopped']);
});

test('one that waits is not begun, and one that was mounted stays while its volume is stopped', async () => {
  const part = create();
  const waits = 'there is no volume films yet';
  expect(await keep(part, wanted(mount({ servers: [], waits })))).toMatchObject({
    kind: 'as-wanted',
    facts: { mounts: [{ state: 'waiting', reason: waits }] },
  });
  expect(systemd.commands).toEqual([]);
  await keep(part, wanted(mount()));
  expect(statesIn(await keep(part, wanted(mount({ servers: [], waits }))))).toEqual(['mounted']);
  expect(systemd.mounted()).toHaveLength(1);
  systemd.unmount(films);
  expect(statesIn(await keep(part, wanted(mount({ servers: [], waits }))))).toEqual(['waiting']);
});

describe('what is not Mortar’s is left alone', () => {
  const cases: [string, () => void, RegExp][] = [
    [
      'a unit of that name',
      () => systemd.writeUnit(films, '[Mount]\n'),
      /there is a unit .*, which is not Mortar’s/,
    ],
    [
      'a line of fstab',
      () => writeFileSync(systemd.fstabPath, `alpha:/films ${films} glusterfs\n`),
      /has a line for/,
    ],
    [
      'another filesystem there',
      () => systemd.mount(films, '/dev/sdb1', 'xfs'),
      /^\/dev\/sdb1 \(xfs\) is mounted on/,
    ],
    [
      'another volume there',
      () => systemd.mount(films, 'alpha:/music'),
      /alpha:\/music is mounted .* not by Mortar/,
    ],
    ['a directory of the volume there', () => systemd.mount(films, 'alpha:/films/a'), /only a directory/],
    [
      'files there',
      () => {
        mkdirSync(films, { recursive: true });
        writeFileSync(`${films}/a`, '');
      },
      /is not empty, and a mount would hide/,
    ],
    [
      'a symbolic link there',
      () => {
        mkdirSync(systemd.place('elsewhere'), { recursive: true });
        symlinkSync(systemd.place('elsewhere'), films);
      },
      /is a symbolic link to/,
    ],
  ];
  test.each(cases)('%s', async (_, prepare, sentence) => {
    prepare();
    const before = [systemd.mounted(), systemd.units()];
    const found = await keep(create(), wanted(mount()));
    expect(found).toMatchObject({ kind: 'refused', sentence: expect.stringMatching(sentence) });
    expect([systemd.mounted(), systemd.units()]).toEqual(before);
    expect(systemd.commands).toEqual([]);
  });

  test('but the declared volume on the declared place is taken over as it is', async () => {
    systemd.mount(films, 'alpha:/films');
    const id = systemd.idOf(films);
    expect(await keep(create(), wanted(mount()))).toMatchObject({ kind: 'as-wanted' });
    expect(systemd.idOf(films)).toBe(id);
    expect(systemd.enabled()).toHaveLength(1);
  });
});

test('one that is refused does not keep another from being mounted', async () => {
  systemd.mount(films, '/dev/sdb1', 'xfs');
  const found = await keep(create(), wanted(mount(), mount({ at: systemd.place('music'), volume: 'music' })));
  expect(found.kind).toBe('refused');
  expect(systemd.mounted()).toContain('alpha:/music on /mnt/music');
});

test('one whose unit cannot be written is told, and does not keep another from being mounted', async () => {
  const music = systemd.place('music');
  const full: Filesystem = {
    ...systemFilesystem,
    open: async (path, ...how) => {
      if (path.includes('films')) throw new Error('no space left on device');
      return systemFilesystem.open(path, ...how);
    },
  };
  const wish = wanted(mount(), mount({ at: music, volume: 'music' }));
  expect(await machine.create(full).write(wish)).toMatch(/no space left on device/);
  expect(systemd.mounted()).toEqual(['alpha:/music on /mnt/music']);
});

test('an edit of the unit, a unit that is disabled and one that an operator stopped are differences', async () => {
  const part = create();
  const wish = wanted(mount());
  await keep(part, wish);
  const edits: [() => void, string[]][] = [
    [
      () => systemd.writeUnit(films, systemd.readUnit(films).replace(',ro', '')),
      ['- Options=_netdev,backup-volfile-servers=beta,ro', '+ Options=_netdev,backup-volfile-servers=beta'],
    ],
    [
      () =>
        void systemd.runCommand({
          file: '/usr/bin/systemctl',
          args: ['disable', systemd.units()[0]!],
        } as never),
      [expect.stringMatching(/^- .* is enabled$/), expect.stringMatching(/^\+ .* is not enabled$/)],
    ],
    [() => systemd.unmount(films), [`- films on ${films}`, `+ nothing on ${films}`]],
  ];
  for (const [edit, difference] of edits) {
    edit();
    expect(await part.look(wish)).toMatchObject({ kind: 'differs', difference });
    expect(await part.write(wish)).toBeNull();
    expect((await part.look(wish)).kind).toBe('as-wanted');
    expect(systemd.mounted()).toHaveLength(1);
  }
});

test('a mount that fails is tried again at growing distances, and mounted when it can be', async () => {
  systemd.isReachable = false;
  const part = create();
  const wish = wanted(mount());
  expect(statesIn(await keep(part, wish))).toEqual(['failing']);
  expect((await part.look(wish)).kind).toBe('as-wanted');
  await pass(part, 300_000);
  const tries = systemd.commands.filter((command) => command.startsWith('systemctl restart')).length;
  expect(tries).toBeGreaterThan(4);
  expect(tries).toBeLessThan(9);
  systemd.isReachable = true;
  await pass(part, 310_000);
  expect(systemd.mounted()).toHaveLength(1);
});

test('what is not declared any more goes, but not while it is in use', async () => {
  const part = create();
  await keep(part, wanted(mount()));
  systemd.busy.add(films);
  const none = wanted();
  expect(await keep(part, none)).toMatchObject({
    kind: 'refused',
    sentence: expect.stringMatching(
      /cannot be unmounted \(umount: .*target is busy\.\): to list the processes that use it: fuser/,
    ),
    facts: { mounts: [{ state: 'leaving' }] },
  });
  expect([systemd.mounted().length, systemd.enabled()]).toEqual([1, []]);
  systemd.busy.clear();
  // A clock that is set back does not prolong the wait.
  machine.clock.set(0);
  await machine.clock.advance(60_000);
  expect(await keep(part, none)).toMatchObject({ kind: 'as-wanted', facts: { mounts: [] } });
  expect([systemd.mounted(), systemd.units(), systemd.enabled()]).toEqual([[], [], []]);
});

test('what another program has mounted on the place of a mount that goes stays', async () => {
  const part = create();
  await keep(part, wanted(mount()));
  systemd.unmount(films);
  systemd.mount(films, 'alpha:/music');
  await part.write(wanted());
  expect([systemd.units(), systemd.mounted()]).toEqual([[], ['alpha:/music on /mnt/films']]);
});

test('another volume on the same place takes the place of the first', async () => {
  const part = create();
  await keep(part, wanted(mount()));
  expect((await keep(part, wanted(mount({ volume: 'music' })))).kind).toBe('as-wanted');
  expect(systemd.mounted()).toEqual(['alpha:/music on /mnt/films']);
});

test('a mount point that cannot be locked is used anyway, and tried again until it is locked', async () => {
  const tries = () => systemd.commands.filter((command) => command.includes('chattr +i')).length;
  systemd.canLock = false;
  const part = create();
  expect(statesIn(await keep(part, wanted(mount())))).toEqual(['mounted']);
  await pass(part, 300_000);
  expect(tries()).toBe(6);
  systemd.canLock = true;
  await pass(part, 900_000);
  expect([tries(), ...systemd.locked]).toEqual([7, films]);
});

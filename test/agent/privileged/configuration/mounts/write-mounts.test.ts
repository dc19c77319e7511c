// The mounts of a machine whose privileged process is killed around any of its deeds, half of the time with the machine: whatever was
// under way comes to the same end when it is continued.
import { describe, expect, test } from 'vitest';
import type { BundleMount } from '../../../../../shared/model/configuration/bundle.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { CrashPoint } from '../../../../simulation/crash-points/deed-gate.ts';
import { killAt } from '../../kill-at.ts';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

type Machine = ReturnType<typeof createMachine>;
type Wish = (mount: Machine['mount']) => BundleMount[];

describe('killed around any of its deeds', () => {
  const changes: [string, Wish, Wish, string[]][] = [
    ['a first mount', () => [], (mount) => [mount()], ['alpha:/films on /mnt/films']],
    [
      'other options',
      (mount) => [mount()],
      (mount) => [mount({ options: [] })],
      ['alpha:/films on /mnt/films'],
    ],
    [
      'another volume',
      (mount) => [mount()],
      (mount) => [mount({ volume: 'music' })],
      ['alpha:/music on /mnt/films'],
    ],
    ['a removal', (mount) => [mount()], () => [], []],
  ];
  test.each(changes)('%s comes to the same end', async (_, old, wish, end) => {
    for (let deed = 0; ; deed += 1) {
      for (const side of ['before', 'after'] as const) {
        const machine = createMachine();
        const { systemd, films } = machine;
        const [before, after] = [old(machine.mount), wish(machine.mount)];
        const first = machine.create();
        await keep(first, wanted(...before));
        await first.tend();
        const killed = await cutAt(machine, { deed, side }, after);
        if (deed % 2 === 1) systemd.reboot();
        const next = machine.create();
        await next.begin();
        expect((await keep(next, wanted(...after))).kind, `cut ${side} deed ${deed}`).toBe('as-wanted');
        expect(systemd.mounted()).toEqual(end);
        await next.tend();
        expect([...systemd.locked]).toEqual(after.map(({ at }) => at));
        expect(systemd.enabled()).toEqual(systemd.units());
        expect(systemd.units()).toHaveLength(after.length);
        for (const each of after) {
          const told =
            each.options.length === 0 ? 'backup-volfile-servers=beta\n' : 'backup-volfile-servers=beta,ro\n';
          expect(systemd.readUnit(films)).toContain(told);
        }
        await machine.stop();
        if (!killed) {
          expect(deed).toBeGreaterThan(2);
          return;
        }
      }
    }
  });
});

/** Whether the process was killed before it was done. */
function cutAt(machine: Machine, point: CrashPoint, mounts: BundleMount[]): Promise<boolean> {
  const edges = { filesystem: systemFilesystem, runCommand: machine.systemd.runCommand };
  return killAt(edges, point, (mortal) => {
    const part = machine.create(mortal.filesystem, mortal.runCommand);
    machine.forget(part);
    return keep(part, wanted(...mounts));
  });
}

// The directories under mounts that Mortar has not made.
import { writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { MountsPart } from '../../../../../agent/privileged/configuration/mounts/mounts-part.ts';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

let machine: ReturnType<typeof createMachine>;
let part: MountsPart;
beforeEach(() => {
  machine = createMachine();
  part = machine.create();
});
afterEach(() => machine.stop());

/** Mounts `places` by hand and then one more, and returns what is locked before that one. */
async function lockedAfter(...places: string[]): Promise<string[]> {
  const { systemd, clock } = machine;
  const last = `/srv/zz-${clock.elapsed()}`;
  for (const at of [...places, last]) systemd.mount(at, 'alpha:/films/shares/photos');
  await clock.advance(2_000);
  await part.watched();
  await vi.waitFor(() => expect(systemd.locked).toContain(last));
  return [...systemd.locked].filter((at) => !at.startsWith('/srv/zz-'));
}

test('are locked without any declaration, once, and stay so when the mount ends', async () => {
  const places = ['/mnt/photos', '/tmp/photos', '/run/photos', '/srv/uploads'];
  expect((await lockedAfter(...places)).sort()).toEqual(places.toSorted());
  machine.systemd.unmount('/mnt/photos');
  expect(await lockedAfter()).toContain('/mnt/photos');
  expect(machine.systemd.commands.filter((command) => command.includes('/tmp/photos'))).toHaveLength(1);
});

test('stay unlocked by an operator until the next mount', async () => {
  await lockedAfter('/mnt/photos');
  machine.systemd.unmount('/mnt/photos');
  machine.systemd.locked.clear();
  expect(await lockedAfter()).toEqual([]);
  expect(await lockedAfter('/mnt/photos')).toEqual(['/mnt/photos']);
});

test('are left alone if a program removes them or needs to write there', async () => {
  const places = [
    '/mnt',
    '/tmp/tmp.a1B2c3D4e5',
    '/tmp/user/0/tmp.a1B2c3D4e5/here',
    '/run/mortar-acl',
    '/run/gluster/films_quota_limit',
    '/tmp/gsyncd-aux-mount-x1y2z3',
    '/var/lib/kubelet/pods/1/volumes/kubernetes.io~glusterfs/photos',
  ];
  expect(await lockedAfter(...places)).toEqual([]);
});

test('are always locked if fstab has them', async () => {
  writeFileSync(machine.systemd.fstabPath, 'alpha:/films /mnt glusterfs defaults 0 0\n');
  expect(await lockedAfter('/mnt')).toEqual(['/mnt']);
});

test('do not include that of a declared mount, whose lock ends with it', async () => {
  await keep(part, wanted(machine.mount()));
  await machine.pass(part, 5_000);
  expect(await lockedAfter()).toEqual([machine.films]);
  await keep(part, wanted());
  expect(await lockedAfter()).toEqual([]);
});

// A mount point that is declared for another volume, of which no server is known yet.
import { expect, onTestFinished, test } from 'vitest';
import { createMachine, keep, wanted } from './part-on-stand-in.ts';

test('the old volume stays mounted until the new one exists', async () => {
  const { systemd, create, mount, stop } = createMachine();
  onTestFinished(stop);
  const part = create();
  await keep(part, wanted(mount()));
  const waits = 'there is no volume music yet';
  const { facts } = await keep(part, wanted(mount({ volume: 'music', servers: [], waits })));
  expect(facts.mounts).toMatchObject([{ state: 'waiting', reason: waits }]);
  expect(systemd.mounted()).toEqual(['alpha:/films on /mnt/films']);
  await keep(part, wanted(mount({ volume: 'music' })));
  expect(systemd.mounted()).toEqual(['alpha:/music on /mnt/films']);
});

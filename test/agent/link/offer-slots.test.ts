// What the options of `mortar-agent join` make of agent.toml. /dev/shm stands for a disk, because it is a mount on every Linux.
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { configWithOffers, replaceConfig } from '../../../agent/link/offer-slots.ts';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';

const disk = mkdtempSync('/dev/shm/mortar-');
const path = join(disk, 'agent.toml');
mkdirSync(join(disk, 'my bricks'));
afterAll(() => rmSync(disk, { recursive: true }));

async function offer(text: string | Buffer, slots: string[], rootSlot?: string) {
  writeFileSync(path, text, { mode: 0o640 });
  const changed = await configWithOffers(path, await readAgentConfig(path, 'one'), { slots, rootSlot });
  if (changed !== null) await replaceConfig(path, changed);
  return readAgentConfig(path, 'one');
}

test.each([
  ['ends in a comment', 'zone = "a" # rack'],
  ['ends in a table', 'zone = "a" # rack\r\n[brick_walk]\r\n'],
  ['is in UTF-16', Buffer.from('\ufeffzone = "a" # rack\n', 'utf16le')],
])('adds a slot with its mount to a file that %s', async (_, text) => {
  expect(await offer(text, [disk, `${disk}/`])).toMatchObject({
    zone: 'a',
    slots: [{ path: disk, mountPoint: '/dev/shm' }],
  });
  expect(readFileSync(path, 'utf8')).toContain('# rack');
  expect(statSync(path).mode & 0o777).toBe(0o640);
});

test('changes nothing the second time', async () => {
  const { slots } = await offer('', [disk], '/srv/gluster');
  expect(slots.map((slot) => slot.path)).toEqual([disk, '/srv/gluster']);
  const text = readFileSync(path, 'utf8');
  await offer(text, [disk], '/srv/gluster');
  expect(readFileSync(path, 'utf8')).toBe(text);
});

test.each([
  ['', [`${disk}/none`], undefined, 'no such directory'],
  ['', ['/dev/null'], undefined, 'A blank disk is declared'],
  ['', ['/'], undefined, 'use --root-slot'],
  ['', [`${disk}/my bricks`], undefined, 'has a space'],
  ['', [disk], disk, 'so use --slot'],
  ['[[slots]]\npath = "/bricks/b1"', [], '/bricks/b1', 'would be invalid'],
  ['', [disk], '/etc/bricks', 'belongs to the system'],
  ['slots = [{ path = "/bricks/b1" }]', [disk], undefined, 'edit that file'],
])('refuses %#, and keeps the file', async (text, slots, rootSlot, why) => {
  await expect(offer(text, slots, rootSlot)).rejects.toThrow(why);
  expect(readFileSync(path, 'utf8')).toBe(text);
});

test('writes through a link to the file', async () => {
  const link = join(disk, 'link.toml');
  writeFileSync(path, '');
  symlinkSync(path, link);
  await replaceConfig(link, '# new');
  expect([lstatSync(link).isSymbolicLink(), readFileSync(path, 'utf8')]).toEqual([true, '# new']);
});

// The configuration as people write it, and what is said when it is wrong.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readAgentConfig } from '../../../shared/runtime/read-agent-config.ts';

const bus = '[nats]\nservers = ["nats://127.0.0.1:4222"]\n';
let directory: string;
let path: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-config-'));
  path = join(directory, 'agent.toml');
});
afterEach(() => rmSync(directory, { recursive: true }));

function read(text: string, hostName = 'Gluster1') {
  writeFileSync(path, text);
  return readAgentConfig(path, hostName);
}

test('a configuration may name the bus; the server has its host name in lower case', async () => {
  expect(await read(bus)).toMatchObject({
    name: 'gluster1',
    slots: [],
    zone: null,
    tags: [],
    natsServers: ['nats://127.0.0.1:4222'],
  });
});

test('a slot may lie below its mount point', async () => {
  const { slots } = await read(
    `${bus}[[slots]]\npath = "/bricks/b1/slots"\nmount = "/bricks/b1"\ntags = ["fast"]\n`,
  );
  expect(slots).toEqual([{ path: '/bricks/b1/slots', mountPoint: '/bricks/b1', tags: ['fast'] }]);
});

test.each([
  ['"10TiB"', 10 * 1024 ** 4],
  ['4000787030016', 4_000_787_030_016],
])('a disk may have the size %s', async (size, sizeBytes) => {
  const disk = `disk = { device = "/dev/disk/by-id/x", size_bytes = ${size} }`;
  const { slots } = await read(`${bus}[[slots]]\npath = "/b"\n${disk}\n`);
  expect(slots).toMatchObject([{ disk: { sizeBytes } }]);
});

test('a slot that Gluster cannot handle keeps no agent from starting: it is told as a slot without a use', async () => {
  const { slots } = await read(`${bus}[[slots]]\npath = "/bricks/b:1"\n[[slots]]\npath = "/bricks/b 2"\n`);
  expect(slots.map((slot) => slot.path)).toEqual(['/bricks/b:1', '/bricks/b 2']);
});

test.each([
  ['an unknown key', `${bus}[[slots]]\npath = "/b"\nmout = "/b"\n`, /agent\.toml: line 5, column 1: .*mout/],
  ['an unknown key at the top', `nmae = "x"\n${bus}`, /line 1, column 1: .*nmae/],
  ['a relative path', `${bus}[[slots]]\npath = "b"\n`, /line 4, column 1: /],
  ['a path that climbs', `${bus}[[slots]]\npath = "/b/../etc"\n`, /line 4, column 1: /],
  [
    'a text with two paths',
    `${bus}[[slots]]\npath = "/bricks/d1,/bricks/d2"\n`,
    /line 4, column 1: slots\[0\]\.path has several paths, which must be separate values \(found "/,
  ],
  [
    'a path without a table',
    'slots = ["/bricks/d1"]\n',
    /line 1, column 10: slots\[0\] must be a table \[\[slots\]\] with path = "\/bricks\/b1" \(found "/,
  ],
  ['a number for a path', `${bus}[[slots]]\npath = 1\n`, /line 4, column 1: /],
  [
    'the same slot twice',
    `${bus}[[slots]]\npath = "/b"\n[[slots]]\npath = "/b"\n`,
    /agent\.toml: line 5, column 1: slots\[1\]: the slot \/b is listed twice/,
  ],
  [
    'a slot beside its mount',
    `${bus}[[slots]]\npath = "/b"\nmount = "/c"\n`,
    /line 3, column 1: slots\[0\]: the slot \/b is not below its mount \/c/,
  ],
  [
    'a size without a unit',
    `${bus}[[slots]]\npath = "/b"\ndisk = { device = "/dev/sdb", size_bytes = 10 }\n`,
    /disk\.size_bytes must be the size to the byte, .* \(found "10": the unit is missing\)/,
  ],
  [
    'the size on the label of a disk',
    `${bus}[[slots]]\npath = "/b"\ndisk = { device = "/dev/sdb", size_bytes = "4TB" }\n`,
    /blockdev --getsize64 shows it \(found "4TB": its unit may be a power of 1000 or of 1024\)/,
  ],
  [
    'an impossible port of the bus',
    '[nats]\nservers = ["nats://a", "nats://b:99999"]\n',
    /line 2, column 24: nats\.servers\[1\]: invalid address: check its host and port$/,
  ],
  ['a name with a space', `name = "my server"\n${bus}`, /line 1, column 1: /],
])('%s is said, and there is no configuration', async (_, text, sentence) => {
  await expect(read(text)).rejects.toMatchObject({
    code: 'bad-config',
    message: expect.stringMatching(sentence),
  });
});

test('a host name that can be no server name is said to need a name in the file', async () => {
  await expect(read(bus, 'my_server')).rejects.toThrow(/the host name "my_server" cannot be .*; set name to/);
});

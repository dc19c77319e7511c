// What YAML takes for a number or a boolean stays as it was typed wherever a text is expected.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { readPolicyFile } from '../../../../coordinator/cli/policy-file.ts';
import { lookAhead } from '../../../../coordinator/cli/what-if/look-ahead.ts';
import { compareDeclarations } from '../../../../coordinator/core/declared/compare-declarations.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import { readClusterFile } from '../../../../shared/runtime/cluster-toml.ts';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';
import { randomCases } from '../../../support/random/random-cases.ts';

const directory = await mkdtemp(join(tmpdir(), 'mortar-typed-texts-'));
afterAll(() => rm(directory, { recursive: true }));

async function fileWith(text: string): Promise<string> {
  const path = join(directory, 'file.yaml');
  await writeFile(path, text);
  return path;
}

async function declared(text: string): Promise<DeclaredCluster> {
  return readClusterFile(await parseSettings('file', text, '')).cluster;
}

const server = 'servers: [{name: a, address: 10.0.0.1}]\n';
const withVolume = (rest: string): string => `${server}volumes: [{name: v, type: distribute, ${rest}}]`;

/** Valid as any name. */
const names = fc.oneof(
  fc.stringMatching(/^(0{0,3}\d{1,24}|0x[0-9a-f]{1,6}|0o[0-7]{1,4}|\d{1,3}e\d{1,3})$/),
  fc.constantFrom('true', 'false', 'no', 'on'),
);
const texts = fc.oneof(
  names,
  fc.stringMatching(/^[-+]?(\d{1,3}\.\d{0,3}0|\.\d{1,3}|0\d{1,3}|\d\.\dE[-+]\d|\.inf|\d:\d\d)$/),
  fc.constantFrom('True', 'FALSE', '.NaN', '2026-12-01'),
);
const runs = { numRuns: randomCases(200) };

test('a declaration means the same with and without quotes', async () => {
  const write = (name: string, text: string): string => `
servers:
  - name: a
    address: 10.0.0.1
    zone: ${name}
    disks: [{serial: ${text}, mount: /bricks/b1}]
volumes:
  - name: ${name}
    type: distribute
    subvolumes: 1
    tags: ${text}
    policy: {placement.allowTags: [${text}], placement: {excludeServers: ${name}}}
    options: {user.a: ${text}, user.list: [${text}, b], user: {${name}: ${text}}}
mounts: [{volume: ${name}, on: a, at: /mnt/a}]`;
  await fc.assert(
    fc.property(names, texts, async (name, text) => {
      const cluster = await declared(write(name, text));
      expect(cluster).toEqual(await declared(write(`"${name}"`, `"${text}"`)));
      expect(cluster.servers).toMatchObject([{ zone: name, disks: [{ serial: text }] }]);
      expect(cluster.volumes[0]?.options[`user.${name}`]).toBe(text);
    }),
    runs,
  );
});

test('so does a policy, also within the output of mortar policy', async () => {
  const frames = fc.constantFrom('placement:', 'policy:\n  placement:', 'defaults:\n  placement:');
  await fc.assert(
    fc.property(frames, texts, async (frame, text) => {
      const path = await fileWith(`${frame} {allowTags: [${text}], excludeTags: ${text}}`);
      expect((await readPolicyFile(path, defaultPolicy)).placement).toMatchObject({
        allowTags: [text],
        excludeTags: [text],
      });
    }),
    runs,
  );
});

test('so does the file of what-if', async () => {
  const path = await fileWith(`
days: 2
policy: {placement: {allowTags: [007]}}
servers: [{names: 01, zones: [1.10], tags: [007], disks: [{size: 1.0e+12}]}]
volumes: [{name: 0010, shape: distribute, subvolumes: 1, used: 1e9, growth_per_day: 0x0}]
losses: [{zone: 1.10, from_day: 2}]`);
  const warnings: string[] = [];
  const { outlook } = await lookAhead(path, (sentence) => warnings.push(sentence));
  expect(outlook.volumes).toMatchObject([{ name: '0010' }]);
  expect(warnings).toEqual([expect.stringContaining('1000000000000 has no unit')]);
});

test('an alias is a number in one place and a text in another, also within the output of mortar export', async () => {
  const volume = '{name: v, type: distribute, subvolumes: &n 010, options: {<<: {user.a: *n}}}';
  expect((await declared(`cluster:\n  ${server}  volumes: [${volume}]`)).volumes).toMatchObject([
    { subvolumes: 10, options: { 'user.a': '010' } },
  ]);
});

test.each([
  ['size: 1e12', { size: '1000000000000' }],
  ['subvolumes: 0x10, stopped: True', { subvolumes: 16, stopped: true }],
  ['subvolumes: +2, policy: {holdSeconds: 1e3}', { subvolumes: 2, policy: { holdSeconds: 1000 } }],
])('%s stays a number', async (rest, expected) => {
  expect((await declared(withVolume(rest))).volumes).toMatchObject([expected]);
});

test.each(['null', '~', ''])('"%s" is no text', async (none) => {
  await expect(declared(`servers: [{name: a, address: 10.0.0.1, zone: ${none}}]`)).rejects.toThrow(
    'servers[0].zone must be',
  );
});

test.each([
  'servers: [{name: a, address: 10.0.0.1, disks: [{serial: NULL, mount: /bricks/b1}]}]',
  withVolume('subvolumes: 1, options: {user.a: null}'),
  withVolume('subvolumes: 1, options: {user: {a: ~}}'),
  withVolume('subvolumes: 1, options: {user.a: [b, Null]}'),
  withVolume('subvolumes: 1, tags: [null]'),
])('the error for null as a text says to use quotes: %j', async (text) => {
  await expect(declared(text)).rejects.toThrow(/; in YAML, null and ~ are texts only in quotes$/);
});

test.each([withVolume('subvolumes: null'), '{"servers": [{"name": null, "address": "10.0.0.1"}]}'])(
  'quotes would not help in %j',
  (text) => expect(declared(text)).rejects.toThrow(/^(?!.*quotes).* must be /),
);

test('a declaration that an earlier release has read differs only where its meaning does', async () => {
  const withOptions = (shard: string, mask: string) =>
    declared(withVolume(`subvolumes: 1, options: {features.shard: ${shard}, storage.create-mask: ${mask}}`));
  expect(
    compareDeclarations(await withOptions('on', '755'), await withOptions('true', '0755')),
  ).toMatchObject([{ sentence: expect.stringMatching(/: storage.create-mask 755 becomes 0755$/) }]);
});

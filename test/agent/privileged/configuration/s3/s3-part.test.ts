// The S3 gateway as a part of the configuration: its file, its service, and what it reports.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createS3Part, type S3Part } from '../../../../../agent/privileged/configuration/s3/s3-part.ts';
import { settingsPath } from '../../../../../agent/privileged/configuration/s3/s3-settings.ts';
import type { Systemctl } from '../../../../../agent/privileged/host/systemctl.ts';
import type { S3Content } from '../../../../../shared/model/configuration/s3-content.ts';
import { createRootedFilesystem } from '../../../../support/agent/rooted-filesystem.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const log = { debug() {}, info() {}, warn() {}, error() {} };
const secret = 'a'.repeat(40);
const backups = {
  ...{ share: 'backups', volume: 'films', allow: ['10.0.5.0/24'], waits: null },
  keys: [{ name: 'laptop', secret }],
};
const content = {
  ...{ address: '10.0.0.1', host: '10.0.0.1', port: 7483, certificate: null },
  shares: [backups],
} as unknown as S3Content;

let root: string;
let commands: string[];
let isRunning: boolean;
let part: S3Part;
const put = (path: string, text: string) => {
  mkdirSync(join(root, dirname(path)), { recursive: true });
  writeFileSync(join(root, path), text);
};
const install = () => {
  put('/usr/lib/python3/dist-packages/swift/__init__.py', '');
  put('/usr/bin/openssl', '');
};
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-s3-'));
  commands = [];
  isRunning = true;
  const systemctl: Systemctl = {
    async run(...words) {
      commands.push(words.join(' '));
      return null;
    },
    show: async () => ({ active: isRunning ? 'active' : 'failed', hasJob: false, result: '', tasks: 1 }),
  };
  const clock = createManualClock(1_000_000);
  part = createS3Part({ filesystem: createRootedFilesystem(root), systemctl, clock, log });
});
afterEach(async () => {
  await part.stop();
  rmSync(root, { recursive: true });
});
const look = (wanted: S3Content | undefined) => part.look({ content: wanted, generation: 1 });
const write = (wanted: S3Content | undefined) => part.write({ content: wanted, generation: 1 });

test('without the packages, the command that installs them is reported', async () => {
  expect(await look(content)).toMatchObject({
    kind: 'refused',
    sentence: 'OpenStack Swift is not installed: apt install python3-swift openssl',
  });
});

test('the service is restarted for its own settings alone, and new keys only change the file', async () => {
  install();
  expect((await look(content)).kind).toBe('differs');
  await write(content);
  expect((await look(content)).kind).toBe('as-wanted');
  await write({ ...content, shares: [{ ...content.shares[0]!, keys: [] }] });
  await write({ ...content, port: 7484 });
  expect(commands).toEqual([
    'restart mortar-s3.service',
    'start mortar-s3.service',
    'restart mortar-s3.service',
  ]);
});

test('the file is only readable for root and the service, and its secrets are in no report', async () => {
  install();
  await write(content);
  expect(statSync(join(root, settingsPath)).mode & 0o777).toBe(0o640);
  const directory = '/srv/mortar-s3/films/shares/backups/objects';
  expect(JSON.parse(readFileSync(join(root, settingsPath), 'utf8')).shares).toEqual({
    backups: { directory, allow: ['10.0.5.0/24'], keys: { laptop: secret } },
  });
  put(settingsPath, readFileSync(join(root, settingsPath), 'utf8').replace('laptop', 'desktop'));
  const found = await look(content);
  expect(found.kind).toBe('differs');
  expect(JSON.stringify(found)).not.toContain(secret);
});

test('the created certificate is reported without its key', async () => {
  install();
  await write(content);
  const certificate = '-----BEGIN CERTIFICATE-----\nabc\n-----END CERTIFICATE-----\n';
  put(
    '/var/lib/mortar/s3/10.0.0.1.pem',
    `-----BEGIN PRIVATE KEY-----\nxyz\n-----END PRIVATE KEY-----\n${certificate}`,
  );
  expect((await look(content)).facts.certificate).toBe(certificate);
});

test('a missing certificate of the operator is reported', async () => {
  install();
  const own = { ...content, certificate: '/etc/ssl/s3.pem' } as S3Content;
  await write(own);
  expect(await look(own)).toMatchObject({
    kind: 'refused',
    sentence: 'there is no certificate /etc/ssl/s3.pem',
  });
  put('/etc/ssl/s3.pem', '');
  expect((await look(own)).kind).toBe('as-wanted');
});

test('a service that does not run is started again, and reported after some time', async () => {
  install();
  await write(content);
  isRunning = false;
  for (let turn = 0; turn < 6; turn += 1) await part.check();
  expect(commands.at(-1)).toBe('start --no-block mortar-s3.service');
  expect(await look(content)).toMatchObject({
    kind: 'refused',
    sentence: 'mortar-s3.service does not run: see journalctl -u mortar-s3',
  });
  isRunning = true;
  await part.check();
  expect((await look(content)).kind).toBe('as-wanted');
});

test('shares of a stopped volume are reported as waiting', async () => {
  install();
  const waits = 'the volume films is not started';
  const waiting = { ...content, shares: [{ ...content.shares[0]!, waits }] };
  await write(waiting);
  expect((await look(waiting)).facts.missing).toEqual([{ share: 'backups', isWaiting: true, reason: waits }]);
});

test('without a gateway, nothing is left, and no program is started', async () => {
  expect((await look(undefined)).kind).toBe('as-wanted');
  expect(commands).toEqual([]);
  install();
  await write(content);
  expect((await look(undefined)).kind).toBe('differs');
  expect(await write(undefined)).toBeNull();
  expect((await look(undefined)).kind).toBe('as-wanted');
  expect(commands.at(-1)).toBe('stop mortar-s3.service');
  expect(existsSync(join(root, dirname(settingsPath)))).toBe(false);
});

test('a share that waits is not added to the file, but stays in it and loses revoked keys', async () => {
  install();
  const waiting = { ...content, shares: [{ ...content.shares[0]!, waits: 'there is no volume', keys: [] }] };
  const sharesAfter = async (wanted: S3Content) => {
    await write(wanted);
    expect((await look(wanted)).kind).toBe('as-wanted');
    return JSON.parse(readFileSync(join(root, settingsPath), 'utf8')).shares;
  };
  expect(await sharesAfter(waiting)).toEqual({});
  expect((await sharesAfter(content)).backups.keys).toEqual({ laptop: secret });
  expect((await sharesAfter(waiting)).backups.keys).toEqual({});
});

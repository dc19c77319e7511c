// The TLS files of GlusterFS, as the real openssl writes them. The lab checks what GlusterFS does with them.
import { execSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { watchTls } from '../../../../agent/privileged/observers/tls-problems.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Gluster } from '../../../../shared/model/report/gluster.ts';
import { type Clock, systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

/** Defines `issue NAME DAYS [AUTHORITY]`, which keeps an existing key, and installs a self-signed certificate for a year. */
const setUp = `set -e
  issue() {
    [ -e $1.key ] || openssl ecparam -genkey -name prime256v1 -out $1.key
    openssl req -x509 -key $1.key -subj /CN=$1 -days $2 -out $1.pem \${3:+-CA $3.pem -CAkey $3.key}
  }
  issue glusterfs 365; cp glusterfs.pem glusterfs.ca
  mkdir rpc-transport; printf '\\0%s/glusterfs.pem\\0' "$PWD" >rpc-transport/socket.so`;
const renewed = 'issue glusterfs 900; cat glusterfs.pem >>glusterfs.ca';
const signed = 'issue root 200; issue glusterfs 365 root; cp root.pem glusterfs.ca';
const twoLevels = `${signed}; issue middle 100 root; issue glusterfs 365 middle`;

const volume = (name: string, options = {}, status = 'started') => ({
  name,
  status,
  options: { 'server.ssl': 'on', ...options },
});

function watchAfter(script: string, clock: Partial<Clock>) {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-tls-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  execSync(`${setUp}\n${script}`, { cwd: directory, stdio: 'pipe' });
  const check = watchTls({
    clock: { ...systemClock, ...clock },
    filesystem: systemFilesystem,
    log: pino({ enabled: false }),
    runCommand: (command) => runCommand({ ...command, file: 'echo', args: [join(directory, 'xlator')] }),
    storeDirectory: directory,
  });
  return { directory, check };
}

async function problemsAfter(script: string, days = 0, volumes = [volume('films')]) {
  const { directory, check } = watchAfter(script, { now: () => Date.now() + days * dayMs });
  const { tlsProblems } = await check({ version: '10.3', volumes } as unknown as Gluster);
  return tlsProblems?.map((each) => ({ ...each, sentence: each.sentence.replaceAll(`${directory}/`, '') }));
}

test.each([
  ['a self-signed certificate', '', 334],
  [
    'a short-lived one with a new key',
    'rm glusterfs.key; issue glusterfs 8; cat glusterfs.pem >>glusterfs.ca',
    5,
  ],
  ['a renewed one after the expired one', renewed, 366],
  ['a certificate that is commented out', `sed -i 's/^/# /' glusterfs.ca; ${renewed}`, 0],
  ['a byte order mark', "sed -i '1s/^/\uFEFF/' glusterfs.ca", 0],
  ['an authority', signed, 0],
  ['a renewed authority beside the old one', `${signed}; issue root 900; cat root.pem >>glusterfs.ca`, 201],
  ['an intermediate authority in the list', `${twoLevels}; cat middle.pem >>glusterfs.ca`, 0],
  ['one after the certificate', `${twoLevels}; cat middle.pem >>glusterfs.pem`, 0],
  [
    'one file with the key, behind a link',
    'cat glusterfs.key glusterfs.pem >all; ln -sf all glusterfs.pem; ln -sf all glusterfs.key',
    0,
  ],
  ['comments and CRLF', "openssl x509 -text -trustout -in glusterfs.pem | sed 's/$/\\r/' >glusterfs.ca", 0],
  ['an unknown build of GlusterFS', 'rm glusterfs.pem; echo >rpc-transport/socket.so', 0],
])('no problem: %s', async (_, script, days) => {
  expect(await problemsAfter(script, days)).toBeUndefined();
});

test.each([
  ['glusterfs.pem expires at 2', '', 336, true],
  ['glusterfs.pem expired at 2', '', 366, false],
  ['glusterfs.pem is not valid before 2', '', -1, false],
  ['the authority "CN=root" of glusterfs.pem expires at', signed, 190, true],
  ['the authority "CN=root" of glusterfs.pem expired at', signed, 360, false],
  ['glusterfs.ca lacks the authority of glusterfs.pem', 'issue glusterfs 900', 0, false],
  ['glusterfs.ca lacks the authority of glusterfs.pem', twoLevels, 0, false],
  ['glusterfs.key is not the unencrypted key of', 'issue other 1; mv other.key glusterfs.key', 0, false],
  ['glusterfs.pem contains no certificate', 'truncate -s 200 glusterfs.pem', 0, false],
  ['of the same name that hides', renewed, 0, false],
  ['glusterfs.ca is empty or damaged', 'truncate -s 200 glusterfs.ca', 0, false],
  [
    'needs the extended key usages',
    'openssl req -x509 -key glusterfs.key -subj /CN=a -addext extendedKeyUsage=serverAuth | tee glusterfs.ca >glusterfs.pem',
    0,
    false,
  ],
  ['glusterfs.ca is missing', 'rm glusterfs.ca', 0, false],
  ['cannot read glusterfs.ca', 'rm glusterfs.ca; mkdir glusterfs.ca', 0, false],
])('a problem: %s', async (words, script, days, isUsable) => {
  expect(await problemsAfter(script, days)).toEqual([
    { isUsable, sentence: expect.stringContaining(words), volumes: ['films'], isOfGlusterd: false },
  ]);
});

test('each set of files is reported once, with all that use it', async () => {
  const volumes = [
    volume('films'),
    volume('music'),
    volume('own', { 'ssl.own-cert': '/nonexistent/own.pem' }),
    volume('plain', { 'server.ssl': 'off' }),
    volume('old', {}, 'stopped'),
  ];
  expect(await problemsAfter('touch secure-access; rm glusterfs.key', 0, volumes)).toMatchObject([
    { sentence: 'glusterfs.key is missing', volumes: ['films', 'music'], isOfGlusterd: true },
    { sentence: '/nonexistent/own.pem is missing', volumes: ['own'], isOfGlusterd: false },
  ]);
});

test('a problem is kept for ten minutes while the files cannot be checked', async () => {
  let minutes = 60;
  const { directory, check } = watchAfter('rm glusterfs.key', { elapsed: () => minutes * minuteMs });
  const problemsWith = async (version: string) =>
    (await check({ version, volumes: [volume('films')] } as unknown as Gluster)).tlsProblems;
  expect(await problemsWith('10.3')).toHaveLength(1);
  rmSync(join(directory, 'rpc-transport/socket.so'));
  minutes += 10;
  expect(await problemsWith('11.1')).toHaveLength(1);
  minutes += 1;
  expect(await problemsWith('11.1')).toBeUndefined();
});

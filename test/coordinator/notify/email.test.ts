// A real SMTP server at the other end.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import { afterEach, expect, test } from 'vitest';
import { createEmail } from '../../../coordinator/notify/email.ts';
import type { EmailConfig } from '../../../coordinator/notify/notify-config.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { everything, sampleNotification } from './sample-notification.ts';

let server: SMTPServer | null = null;
const mails: string[] = [];

afterEach(() => new Promise<void>((resolve) => (server === null ? resolve() : server.close(resolve))));

/** A mail server with `options`, and the configuration of a coordinator that sends through it. */
async function serve(options: SMTPServerOptions, wantedPort = 0): Promise<EmailConfig> {
  server = new SMTPServer({
    authOptional: true,
    // Nor does it say that its own certificate is for tests.
    logger: false,
    onData: (stream, _, done) => void text(stream).then((mail) => done(null, String(mails.push(mail)))),
    ...options,
  });
  // Clients hang up on its certificate.
  server.on('error', () => {});
  await new Promise<void>((resolve) => void server?.listen(wantedPort, '127.0.0.1', resolve));
  const { port } = server.server.address() as AddressInfo;
  const people = { from: 'Mortar <mortar@example.org>', to: ['ops@example.org'] };
  return { host: '127.0.0.1', port, tls: 'never', ...people, ...everything };
}

test('a mail says it in its subject, and has the same id at each attempt', async () => {
  const email = createEmail(await serve({}), null);
  await email.deliver(sampleNotification);
  const mail = mails.at(-1)!;
  expect(mail).toMatch(/^Subject: \[mortar\] critical: vol1 has 2% free\r$/m);
  expect(mail).toMatch(/^Message-ID: <msg_1@mortar>\r$/m);
  expect(mail).toMatch(/^Auto-Submitted: auto-generated\r$/im);
  expect(mail).toContain('Remedy: Let it grow.\r\nvolume-full of vol1, 2026-11-21 09:58:20Z');
  expect(email.address).toMatch(/^smtp:\/\/127\.0\.0\.1:\d+$/);
});

test('it signs in with a password, and sends nothing to a server with an untrusted certificate', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-email-'));
  const password_file = join(directory, 'password') as AbsolutePath;
  writeFileSync(password_file, 's3cret\n');
  const config = await serve({
    authOptional: false,
    allowInsecureAuth: true,
    onAuth: ({ username, password }, _, done) =>
      username === 'mortar' && password === 's3cret'
        ? done(null, { user: username })
        : done(new Error('wrong password')),
  });
  const known = { ...config, user: 'mortar', password_file };
  await createEmail(known, null).deliver(sampleNotification);
  writeFileSync(password_file, 's3cret2');
  const refusal = await createEmail(known, null).deliver(sampleNotification).catch(String);
  expect(refusal).toMatch(/the mail server refused: 535 wrong password/);
  const strict = createEmail({ ...known, tls: 'starttls' }, null).deliver(sampleNotification);
  await expect(strict).rejects.toThrow(/certificate/);
  rmSync(directory, { recursive: true });
});

test('what the mail server refuses is told in its own words', async () => {
  const config = await serve({
    onMailFrom: (_, __, done) => done(Object.assign(new Error('we do not know you'), { responseCode: 550 })),
  });
  await expect(createEmail(config, null).deliver(sampleNotification)).rejects.toThrow(
    'the mail server refused: 550 we do not know you',
  );
});

test('a mail that reaches some is sent, and who is refused is named', async () => {
  const config = await serve({
    onRcptTo: ({ address }, _, done) => done(address === 'obs@example.org' ? new Error('who?') : null),
  });
  const to = [...config.to, 'obs@example.org'];
  const remark = await createEmail({ ...config, to }, null).deliver(sampleNotification);
  expect(remark).toBe('the mail server refused it for obs@example.org');
  expect(mails.at(-1)).toMatch(/^To: ops@example\.org, obs@example\.org\r$/m);
});

test('a mail server that says nothing is not waited for', async () => {
  const silent = createServer().listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const config = { ...(await serve({})), port: (silent.address() as AddressInfo).port };
  await expect(createEmail(config, null, 50).deliver(sampleNotification)).rejects.toThrow(
    'did not answer in time; if it expects TLS from the start, set tls = "always"',
  );
  silent.close();
});

const smtpError = (responseCode: number): Error => Object.assign(new Error('no'), { responseCode });

test.each([
  [null, null],
  [smtpError(550), 'the mail server refused it for late@example.org'],
])('only a deferred recipient is tried again, until the answer is %s', async (last, warning) => {
  const answers = [null, smtpError(450), smtpError(550), smtpError(452), last];
  const asked: string[] = [];
  const config = await serve({ onRcptTo: ({ address }, _, done) => done(answers[asked.push(address) - 1]) });
  const email = createEmail(
    { ...config, to: ['Ops <ops@Example.org>', 'Late <late@EXAMPLE.org>', 'gone@example.org'] },
    null,
  );
  const settled = ['ops@example.org', 'gone@example.org'];
  await expect(email.deliver(sampleNotification)).rejects.toMatchObject({ retry: { settled } });
  await expect(email.deliver(sampleNotification, settled)).rejects.toMatchObject({ retry: { settled } });
  expect(await email.deliver(sampleNotification, settled)).toBe(warning);
  expect(asked.slice(3)).toEqual(['late@example.org', 'late@example.org']);
});

test('a mail whose text is refused has reached no recipient', async () => {
  const config = await serve({
    onRcptTo: ({ address }, _, done) => done(address === 'gone@example.org' ? smtpError(550) : null),
    onData: (stream, _, done) => void text(stream).then(() => done(smtpError(451))),
  });
  const email = createEmail({ ...config, to: [...config.to, 'gone@example.org'] }, null);
  await expect(email.deliver(sampleNotification)).rejects.toHaveProperty('retry', {});
});

test('a busy mail server gets a pause', async () => {
  const email = createEmail(await serve({ onConnect: (_, done) => done(smtpError(421)) }), null);
  await expect(email.deliver(sampleNotification)).rejects.toHaveProperty('retry', { pauseMs: null });
});

test('TLS on a port for clear text names the right setting', async () => {
  const email = createEmail({ ...(await serve({})), tls: 'always' }, null);
  await expect(email.deliver(sampleNotification)).rejects.toThrow('set tls = "starttls"');
});

test.runIf(process.getuid?.() === 0).each([true, false])(
  'on port 465, the default gets as far as the certificate; TLS from the start: %s',
  async (secure) => {
    const email = createEmail({ ...(await serve({ secure }, 465)), tls: 'starttls' }, null);
    await expect(email.deliver(sampleNotification)).rejects.toThrow(/certificate/);
  },
);

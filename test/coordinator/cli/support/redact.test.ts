// The forms in which secrets appear in logs and settings.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { redactJson, redactText } from '../../../../coordinator/cli/support/redact.ts';

const uuid = randomUUID();

test.each([
  '  7:     option password SECRET',
  '  6:     option username SECRET',
  'option auth.login.SECRET.password SECRET',
  'option auth.login./bricks/b1/films.allow SECRET',
  '0-auth/login: allowed user names: SECRET',
  'volume set films features.s3plugin-seckey SECRET : SUCCESS',
  'features.s3plugin-seckey: SECRET',
  'cannot connect to nats://mortar:a@b/SECRET@10.0.0.1:4222',
  'POST https://chat.example.org/hooks/SECRET failed',
  'POST https://chat.example.org?key=SECRET',
  'POST https://chat.example.org/send?to=ops@example.org&key=SECRET',
  'POST https://chat.example.org/hooks/SECRET@SECRET',
  'https_proxy=http://ann:SECRET/SECRET@proxy:3128',
  '{"password":"a \\" SECRET"}',
  '{"message":"{\\"token\\":\\"SECRET\\"}"}',
  "OS_PASSWORD='a SECRET'",
  'secret_key = SECRET',
  'Authorization: Basic SECRET',
  'refused eyJ0.SECRET.SECRET',
])('hides the secret in %s', (line) => {
  const text = redactText(`before\n${line.replaceAll('SECRET', uuid)}\nafter`);
  expect(text).toMatch(/^before\n.*\(secret\).*\nafter$/);
  expect(text).not.toContain(uuid);
});

test('hides private keys', () => {
  const pem = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  expect(redactText(`${pem}SU${'A'.repeat(56)} stays`)).toBe('(secret)\n(secret) stays');
});

test('keeps what a bug report needs', () => {
  const text = `peer ${uuid} at tls://10.0.0.1:7482: the token has expired; password_file = "/etc/mail"`;
  expect(redactText(text)).toBe(text);
});

test('JSON stays valid, also with spaces and quotes in a URL', () => {
  const value = { url: 'nats://me:a "b@bus:4222', password: 'x', reason: 'token="x"', port: 1 };
  expect(JSON.parse(redactJson(value))).toEqual({
    url: 'nats://(secret)@bus:4222',
    password: '(secret)',
    reason: 'token=(secret)',
    port: 1,
  });
});

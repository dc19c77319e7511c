// A real HTTP server at the other end, which checks signatures by what the Standard Webhooks say and not by Mortar's code.
import { createHmac, randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createWebhook } from '../../../coordinator/notify/webhook.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { everything, sampleNotification } from './sample-notification.ts';

interface Received {
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

let directory: string;
let server: Server;
let origin: string;
let answer: RequestListener;
const received: Received[] = [];

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-webhook-'));
  server = createServer(async (request, response) => {
    received.push({ headers: request.headers, body: await text(request) });
    answer(request, response);
  });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
  rmSync(directory, { recursive: true });
});

function secretFile(content: string): AbsolutePath {
  const path = join(directory, 'secret');
  writeFileSync(path, content);
  return path as AbsolutePath;
}

test.each(['', 'whsec_'])(
  'a receiver can check the signature; a secret that begins with "%s"',
  async (prefix) => {
    const key = randomBytes(32);
    const secret_file = secretFile(`${prefix}${key.toString('base64')}\n`);
    answer = (_, response) => void response.writeHead(204).end();
    const url = `${origin}/hooks/s3cret?token=s3cret`;
    const webhook = createWebhook('chat', { url, secret_file, format: 'data', ...everything }, null);
    await webhook.deliver(sampleNotification);
    const { headers, body } = received.at(-1)!;
    const signed = `${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`;
    const signature = createHmac('sha256', key).update(signed).digest('base64');
    expect(headers).toMatchObject({ 'webhook-id': 'msg_1', 'webhook-signature': `v1,${signature}` });
    expect(JSON.parse(body)).toMatchObject({
      type: 'mortar.notification',
      timestamp: '2026-11-21T10:00:00.000Z',
      data: sampleNotification,
    });
    expect(webhook.address).toBe(origin);
  },
);

test('a chat gets the sentences alone', async () => {
  answer = (_, response) => void response.end('ok');
  const config = { url: origin, format: 'text', ...everything } as const;
  await createWebhook('chat', config, 'https://mortar.example').deliver(sampleNotification);
  expect(JSON.parse(received.at(-1)!.body)).toEqual({
    text: expect.stringMatching(/^critical: vol1 has 2% free\n.*\nhttps:\/\/mortar\.example\/#\/findings/s),
  });
});

test('what operators typed alerts no channel, and is neither a link nor markup', async () => {
  answer = (_, response) => void response.end('ok');
  const config = { url: origin, format: 'text', ...everything } as const;
  const [news] = sampleNotification.news;
  const typed = '<!channel> <https://a|b> @all, 3 < 4, ann@example.org *b* **b** _i_ ~s~ `c` [a](http://b)';
  const sentence = `frozen: ${typed}, my_own_vol /b/_x '10.0.0.*,10.0.1.*'`;
  const notification = { ...sampleNotification, news: [{ ...news!, sentence }] };
  await createWebhook('chat', config, null).deliver(notification);
  expect(JSON.parse(received.at(-1)!.body).text).toContain(
    [
      'frozen: <\u200b!channel> <\u200bhttps://a|b> @\u200ball, 3 < 4, ann@example.org',
      '\u2217b\u2217 \u2217\u2217b\u2217\u2217 \u02cdi_ \u223cs~ \u02cbc\u02cb [a]\u200b(http://b),',
      "my_own_vol /b/_x '10.0.0.*,10.0.1.*'",
    ].join(' '),
  );
});

test.each(['text', 'data'] as const)('a command arrives byte for byte as %s', async (format) => {
  answer = (_, response) => void response.end('ok');
  const command = 'sed -i s/^state=.*/state=3/ /var/lib/glusterd/peers/* && systemctl start glusterd';
  const news = [{ ...sampleNotification.news[0]!, remedy: `On gluster1: ${command}` }];
  await createWebhook('chat', { url: origin, format, ...everything }, null).deliver({
    ...sampleNotification,
    news,
  });
  expect(received.at(-1)?.body).toContain(command);
});

const refusals: [what: string, answer: RequestListener, problem: RegExp][] = [
  [
    'a mistake, at length',
    (_, response) => void response.writeHead(500).end(`no such\n\u001b[31mroom ${'x'.repeat(100_000)}`),
    /^answered with status 500: no such \[31mroom x{100,190}$/,
  ],
  [
    'go elsewhere',
    (_, response) => void response.writeHead(307, { location: `${origin}/elsewhere` }).end(),
    /^answered with status 307$/,
  ],
  ['nothing, and hangs up', (_, response) => void response.destroy(), /^cannot be reached: socket hang up/],
];
test.each(refusals)('a receiver that says %s has not taken it', async (_, listener, problem) => {
  answer = listener;
  const before = received.length;
  const webhook = createWebhook('chat', { url: `${origin}/s3cret`, format: 'data', ...everything }, null);
  const refusal = await webhook.deliver(sampleNotification).catch((error: Error) => error);
  expect(refusal).toMatchObject({ message: expect.stringMatching(problem) });
  expect(String(refusal)).not.toContain('s3cret');
  expect(received).toHaveLength(before + 1);
  expect(received.at(-1)?.headers['webhook-signature']).toBeUndefined();
});

test('a receiver that repeats the address is not repeated, and one that says nothing is not waited for', async () => {
  const config = { url: `${origin}/hooks/s3cret`, format: 'data', ...everything } as const;
  answer = ({ url }, response) => void response.writeHead(404).end(`Cannot POST ${url}`);
  const refusal = createWebhook('chat', config, null).deliver(sampleNotification);
  await expect(refusal).rejects.toThrow(/^answered with status 404: Cannot POST \/hooks\/…$/);
  answer = () => {};
  const silence = createWebhook('chat', config, null, 50).deliver(sampleNotification);
  await expect(silence).rejects.toThrow('did not answer within 0.05s');
});

test.each([
  [
    'hunter2',
    /^the secret in \S+ is not 24 bytes or more in base64; make one with: openssl rand -base64 32$/,
  ],
  ['\n', /is empty$/],
])('a secret like %j is refused without being told', async (content, problem) => {
  const secret_file = secretFile(content);
  const webhook = createWebhook('chat', { url: origin, secret_file, format: 'data', ...everything }, null);
  await expect(webhook.deliver(sampleNotification)).rejects.toThrow(problem);
});

test('a receiver can ask for a pause', async () => {
  answer = (_, response) => void response.writeHead(429, { 'retry-after': '60' }).end();
  const webhook = createWebhook('chat', { url: origin, format: 'discord', ...everything }, null);
  await expect(webhook.deliver(sampleNotification)).rejects.toMatchObject({ retry: { pauseMs: 60_000 } });
  expect(JSON.parse(received.at(-1)!.body).content).toContain('vol1 has 2% free');
});

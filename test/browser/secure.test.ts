// The page of a real coordinator over HTTPS by host name, and its mail through real SMTP servers with TLS and STARTTLS.
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import type { Browser, Page } from 'playwright-core';
import { SMTPServer } from 'smtp-server';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { makeCertificate, type PemPair } from '../../coordinator/trust/certificate.ts';
import { bundleDashboard } from '../../packaging/bundle-dashboard.ts';
import { freePort } from '../support/bus/nats-server-process.ts';
import { type CoordinatorProcess, createCoordinatorProcess } from '../support/runtime/coordinator-process.ts';
import { missingForBrowser, openBrowser, visit } from './open-browser.ts';

/** Browsers resolve such names to the loopback by themselves. */
const name = 'mortar.localhost';

describe.skipIf(missingForBrowser() !== null)('over TLS', { timeout: 180_000 }, () => {
  let directory: string;
  let coordinator: CoordinatorProcess;
  let browser: Browser;
  let page: Page;
  let port: number;
  let ofMail: PemPair;

  beforeAll(async () => {
    await bundleDashboard();
    directory = await mkdtemp(join(tmpdir(), 'mortar-secure-'));
    ofMail = await makeCertificate('mail', ['localhost']);
    await writeFile(join(directory, 'mail.pem'), ofMail.certificatePem);
    port = await freePort();
    coordinator = createCoordinatorProcess({
      directory,
      nats: { host: '127.0.0.1', port: await freePort() },
      joinPort: await freePort(),
      httpPort: port,
      // A port on the loopback alone has no TLS.
      settings: ['host = "0.0.0.0"', `names = ["${name}"]`],
      environment: { NODE_EXTRA_CA_CERTS: join(directory, 'mail.pem') },
    });
    await coordinator.start();
    const { body } = await coordinator.send('POST', '/v1/tokens', {
      name: 'alice',
      role: 'admin',
      lifeSeconds: 3_600,
    });
    browser = await openBrowser();
    ({ page } = await visit(browser, { url: `https://${name}:${port}` }, '#/notifications', {
      token: body.text,
    }));
    page.setDefaultTimeout(60_000);
  }, 180_000);
  afterAll(async () => {
    await browser?.close();
    await coordinator?.stop();
    await rm(directory, { recursive: true, force: true });
  });

  test.each([name, hostname(), 'localhost'])('the certificate is valid for %s', async (servername) => {
    const ca = await readFile(join(directory, 'state/tls/certificate.pem'));
    const socket = connect({ host: '127.0.0.1', port, servername, ca });
    onTestFinished(() => void socket.destroy());
    await once(socket, 'secureConnect');
    expect(socket.authorized).toBe(true);
  });

  /** Starts a mail server that needs a password, and waits `delayMs` before three of its responses. */
  async function serveMail(secure: boolean, delayMs: number) {
    const mails: { isSecure: boolean; text: string }[] = [];
    const server = new SMTPServer({
      ...{ secure, cert: ofMail.certificatePem, key: ofMail.keyPem, logger: false },
      onAuth: ({ username, password }, _, done) =>
        password === 's3cret' ? done(null, { user: username }) : done(new Error('wrong password')),
      onMailFrom: (_, __, done) => void sleep(delayMs).then(() => done()),
      onRcptTo: (_, __, done) => void sleep(delayMs).then(() => done()),
      async onData(stream, session, done) {
        mails.push({ isSecure: session.secure, text: await text(stream) });
        await sleep(delayMs);
        done();
      },
    });
    // Clients hang up on a certificate for another name.
    server.on('error', () => {});
    await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => new Promise<void>((resolve) => server.close(resolve)));
    return { mails, mailPort: (server.server.address() as AddressInfo).port };
  }

  test.each([
    ['TLS', 'localhost', 0, /^delivered$/],
    ['STARTTLS', 'localhost', 0, /^delivered$/],
    ['STARTTLS', 'localhost', 6_000, /^delivered$/],
    ['TLS', '127.0.0.1', 0, /does not match certificate/],
    ['STARTTLS', '127.0.0.1', 0, /does not match certificate/],
  ])(
    'a test mail with %s to %s, with responses after %i ms: %s',
    async (encryption, host, delayMs, result) => {
      const { mails, mailPort } = await serveMail(encryption === 'TLS', delayMs);
      const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
      await press('Add target');
      await page.getByLabel('Type').selectOption('email');
      await page.getByLabel('Encryption').selectOption({ label: encryption });
      const texts = {
        ...{ Name: 'ops', Recipients: 'ops@example.org', Sender: 'mortar@example.org', 'Mail server': host },
        ...{
          'Only these findings': 'share-full',
          Port: String(mailPort),
          User: 'mortar',
          Password: 's3cret',
        },
      };
      for (const [label, value] of Object.entries(texts))
        await page.getByLabel(label, { exact: true }).fill(value);
      await page.keyboard.press('Enter');
      await press('Send test');
      await page.getByRole('status').getByText(result).waitFor();
      const mail = { isSecure: true, text: expect.stringContaining('Subject: [mortar]') };
      expect(mails).toEqual(host === 'localhost' ? [mail] : []);

      // Only an event tells the page of this change.
      await coordinator.send('DELETE', '/v1/notifications/ops');
      await page.getByText('No notification targets').waitFor();
    },
  );
});

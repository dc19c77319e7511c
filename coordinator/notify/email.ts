// Sends notifications by email (SMTP).
import { createTransport } from 'nodemailer';
import { MortarError } from '../../shared/lib/errors.ts';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { subjectOf, textOf } from '../core/notifications/write-text.ts';
import type { Target } from './delivery-queue.ts';
import type { EmailConfig } from './notify-config.ts';
import { readSecret } from './read-secret.ts';

/**
 * Returns the target `email`. `page` is the URL of the dashboard, for links. `silenceMs` is the time limit for each response of the server;
 * all of them together may take 2.5 times as long.
 */
export function createEmail(
  config: EmailConfig & { readonly password?: string },
  page: string | null,
  silenceMs = 10_000,
): Target {
  const { host, tls, user, password = '', password_file, from, to, severity, events, codes } = config;
  const port = config.port ?? (tls === 'always' ? 465 : 587);
  return {
    name: 'email',
    address: `smtp://${hostInUrl(host)}:${port}`,
    wanted: { severity, events, codes, isForPeople: true },
    async deliver(notification) {
      const pass = password_file === undefined ? password : await readSecret(password_file);
      const transport = createTransport({
        host,
        port,
        secure: tls === 'always',
        requireTLS: tls === 'starttls',
        ignoreTLS: tls === 'never',
        ...(user !== undefined && { auth: { user, pass } }),
        connectionTimeout: silenceMs,
        greetingTimeout: silenceMs,
        socketTimeout: silenceMs,
        dnsTimeout: silenceMs,
        disableFileAccess: true,
        disableUrlAccess: true,
      });
      try {
        const { rejected } = await transport.sendMail({
          from,
          to,
          subject: `[mortar] ${subjectOf(notification)}`,
          text: `${textOf(notification, page)}\n`,
          // The ID is the same for each attempt, so a mail program shows duplicates once.
          messageId: `<${notification.id}@mortar>`,
          date: new Date(notification.at),
          signal: AbortSignal.timeout(2.5 * silenceMs),
          headers: { 'auto-submitted': 'auto-generated' },
        });
        return rejected.length === 0
          ? null
          : `the mail server refused it for ${rejected.map(String).join(', ')}`;
      } catch (error) {
        throw new MortarError('command-failed', describeRefusal(error as SmtpError));
      } finally {
        transport.close();
      }
    },
  };
}

interface SmtpError extends Error {
  readonly code?: string;
  /** The response of the server. */
  readonly response?: string;
}

function describeRefusal({ code = '', message, response }: SmtpError): string {
  if (response !== undefined) return `the mail server refused: ${response}`;
  return ['ETIMEDOUT', 'EABORT'].includes(code) ? 'the mail server did not answer in time' : message;
}

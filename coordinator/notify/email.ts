// Sends notifications by email (SMTP). A mail server answers for each recipient, and only those that it defers are tried again.
import { createTransport, type SendMailOptions } from 'nodemailer';
import MimeNode from 'nodemailer/lib/mime-node';
import { hostInUrl } from '../../shared/lib/ip-address.ts';
import { subjectOf, textOf } from '../core/notifications/write-text.ts';
import type { Target } from './delivery-queue.ts';
import type { EmailConfig } from './notify-config.ts';
import { readSecret } from './read-secret.ts';
import { Refusal } from './refusal.ts';

interface SmtpError extends Error {
  readonly code?: string | undefined;
  /** The response of the server. */
  readonly response?: string | undefined;
  readonly responseCode?: number | undefined;
  readonly recipient?: string | undefined;
  readonly rejectedErrors?: readonly SmtpError[] | undefined;
}

/** The port for TLS from the start. */
const tlsPort = 465;
/** The server takes no mail at all for now. */
const busyCode = 421;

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
  const port = config.port ?? (tls === 'always' ? tlsPort : 587);
  // The addresses as they are sent to the server.
  const recipients = new MimeNode().setEnvelope({ to }).getEnvelope().to;
  return {
    name: 'email',
    address: `smtp://${hostInUrl(host)}:${port}`,
    wanted: { severity, events, codes, isForPeople: true },
    async deliver(notification, settled = []) {
      const open = recipients.filter((each) => !settled.includes(each));
      if (open.length === 0) return null;
      const refused = await send({
        from,
        to,
        envelope: { from, to: open },
        subject: `[mortar] ${subjectOf(notification)}`,
        text: `${textOf(notification, page)}\n`,
        // The ID is the same for each attempt, so a mail program shows duplicates once.
        messageId: `<${notification.id}@mortar>`,
        date: new Date(notification.at),
        signal: AbortSignal.timeout(2.5 * silenceMs),
        headers: { 'auto-submitted': 'auto-generated' },
      });
      return judgeRecipients(recipients, refused);
    },
  };

  /** Returns an error for each refused recipient. Throws a Refusal for any other failure. */
  async function send(
    mail: SendMailOptions,
    secure = tls === 'always' || (tls === 'starttls' && port === tlsPort),
  ): Promise<readonly SmtpError[]> {
    const pass = password_file === undefined ? password : await readSecret(password_file);
    const transport = createTransport({
      host,
      port,
      secure,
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
      return (await transport.sendMail(mail)).rejectedErrors ?? [];
    } catch (thrown) {
      const error = thrown as SmtpError;
      if (secure && tls === 'starttls' && isClearText(error)) return await send(mail, false);
      if (error.responseCode === busyCode)
        throw new Refusal(describeFailure(error, secure), { pauseMs: null });
      if (error.rejectedErrors !== undefined) return error.rejectedErrors;
      throw new Refusal(describeFailure(error, secure), {});
    } finally {
      transport.close();
    }
  }
}

/** Returns a warning or null if no recipient is left to try, and throws a Refusal otherwise. */
function judgeRecipients(recipients: readonly string[], refused: readonly SmtpError[]): string | null {
  if (refused.length === 0) return null;
  const problem = `the mail server refused it for ${refused.map(({ recipient }) => recipient).join(', ')}`;
  const deferred = refused.filter(({ responseCode = 0 }) => responseCode < 500);
  // If all are refused, the cause is usually a setting, and the mail waits for its correction.
  const open = refused.length === recipients.length ? refused : deferred;
  if (open[0] === undefined) return problem;
  const settled = recipients.filter((each) => !open.some(({ recipient }) => recipient === each));
  throw new Refusal(`${problem}: ${open[0].response}`, { settled });
}

/** Whether the server has answered the start of TLS in clear text. Nodemailer replaces the code of OpenSSL's error. */
function isClearText({ message }: SmtpError): boolean {
  return /wrong version number|packet length too long/.test(message);
}

function describeFailure(error: SmtpError, isSecure: boolean): string {
  const { code = '', message, response } = error;
  if (response !== undefined) return `the mail server refused: ${response}`;
  if (isClearText(error)) return 'the mail server does not begin with TLS on this port: set tls = "starttls"';
  if (!['ETIMEDOUT', 'EABORT'].includes(code)) return message;
  const advice = isSecure ? '' : '; if it expects TLS from the start, set tls = "always"';
  return `the mail server did not answer in time${advice}`;
}

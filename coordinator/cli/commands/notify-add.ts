// `mortar notify add webhook|email`. No secret is an argument, because all users of a host can read those.
import { type Command, Option } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import { severities } from '../../../shared/model/findings/severity.ts';
import type { BodyOf } from '../../api/contract.ts';
import { everydayHelp } from '../everyday-help.ts';
import { type MortarCommand, oneOf } from '../mortar-command.ts';
import type { Run } from '../run.ts';

type TargetPath = `/v1/notifications/${string}`;

interface Options {
  readonly replace?: true;
  readonly urlFile?: string;
  readonly secretFile?: string;
  readonly passwordFile?: string;
  readonly [setting: string]: unknown;
}

export function targetPath(name: string): TargetPath {
  return `/v1/notifications/${encodeURIComponent(name)}`;
}

export function addNotifyAddCommands(notify: MortarCommand): void {
  const add = notify.command('add').description('Add a webhook or an email target');

  withChoiceOfNews(
    add
      .apiCommand('webhook <name>', 'Add a webhook of a chat or a program')
      .option('--url-file <file>', 'File with the URL of the webhook (default: ask, or stdin)')
      .option('--secret-file <file>', 'File with a signing key in base64 ("-": stdin)')
      .option('--format <format>', 'data (JSON, default), text (chats), teams or discord'),
  )
    .addHelpText('after', everydayHelp.webhook)
    .hook('preAction', refuseHookAsCoordinator)
    .apiAction((run, name: string, options: Options) =>
      addTarget(run, name, options, async () => {
        const { urlFile, secretFile, format } = options;
        if (secretFile === '-' && (urlFile ?? '-') === '-')
          throw new MortarError('bad-input', 'standard input can have only one secret: add --url-file FILE');
        const url = await readSecret(run, 'URL of the webhook', '--url-file', urlFile);
        const secret = secretFile && (await readSecret(run, 'signing key', '--secret-file', secretFile));
        return { webhook: { url, secret, format, ...choiceOfNews(options) } };
      }),
    );

  withChoiceOfNews(
    add
      .apiCommand('email <name>', 'Add recipients of email')
      .requiredOption('--host <host>', 'Mail server')
      .option('--port <port>', 'Its port (default: the usual one for --tls)', readPort)
      .option('--tls <mode>', 'starttls (default), always or never')
      .option('--user <user>', 'User on the mail server')
      .option('--password-file <file>', 'File with its password (default: ask, or stdin)')
      .requiredOption('--from <address>', 'Sender')
      .requiredOption('--to <addresses>', 'Recipients, separated by commas; repeatable', readList),
  )
    .addHelpText('after', everydayHelp.email)
    .apiAction((run, name: string, options: Options) =>
      addTarget(run, name, options, async () => {
        const { host, port, tls, user, passwordFile, from, to } = options;
        if (user === undefined && passwordFile !== undefined)
          throw new MortarError('bad-input', '--password-file requires --user');
        const password = user && (await readSecret(run, 'password', '--password-file', passwordFile));
        return { email: { host, port, tls, user, password, from, to, ...choiceOfNews(options) } };
      }),
    );
}

/** `--url` is easily taken for the address of the webhook, which would then get the request with its token. */
function refuseHookAsCoordinator(command: Command): void {
  const { url = '', urlFile } = command.opts<{ url?: string; urlFile?: string }>();
  const isTyped = command.getOptionValueSource('url') === 'cli';
  if (isTyped && urlFile === undefined && /^https?:\/\/[^/,]+\/[^,]/.test(url))
    throw new MortarError(
      'bad-input',
      '--url names the coordinator, not the webhook: omit it and enter the URL at the question, or add --url-file FILE',
    );
}

function withChoiceOfNews(command: MortarCommand): MortarCommand {
  return command
    .addOption(oneOf(new Option('--severity <severity>', 'Least severity (default: warning)'), severities))
    .option('--events <events>', 'Only these events, separated by commas', readList)
    .option('--codes <codes>', 'Only findings with these codes, separated by commas', readList)
    .option('--replace', 'Overwrite a target of this name');
}

function choiceOfNews({ severity, events, codes }: Options): object {
  return { severity, events, codes };
}

function readList(text: string, before: readonly string[] = []): string[] {
  return [...before, ...text.split(',').map((word) => word.trim())];
}

/** The API explains a text that is no port. */
function readPort(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** The API validates the settings, and fills in their defaults. */
async function addTarget(
  run: Run,
  name: string,
  { replace }: Options,
  readSettings: () => Promise<object>,
): Promise<void> {
  // The name is part of the request's path, which the audit log keeps. A URL in its place would stay there.
  const { targetNameForm } = await import('../../../shared/model/findings/notification.ts');
  if (!targetNameForm.test(name))
    throw new MortarError(
      'bad-input',
      'invalid name of the target: use up to 63 lower-case letters, digits and "-", such as chat',
    );
  const { items } = await run.client.get('/v1/notifications');
  if (!replace && items.some((target) => target.name === name))
    throw new MortarError('conflict', `the target ${name} already exists; to overwrite it, add --replace`);
  const settings = (await readSettings()) as BodyOf<'PUT', TargetPath>;
  run.show(
    await run.client.send('PUT', targetPath(name), settings),
    () => `Saved the notification target ${name}. To test it: mortar notify test ${name}\n`,
  );
}

async function readSecret({ terminal }: Run, what: string, option: string, file = '-'): Promise<string> {
  const { readInputText, readStandardInput } = await import('../../../shared/runtime/input/read-input.ts');
  const text = await (file === '-'
    ? (terminal.ask?.(`Enter the ${what} (not shown): `, true) ?? readStandardInput())
    : readInputText(file));
  // Spaces can be part of a password.
  if (text.trim() !== '') return what === 'password' ? text.replace(/[\r\n]+$/, '') : text.trim();
  throw new MortarError('bad-input', `the ${what} is empty: pass it on standard input, or with ${option}`);
}

// `mortar contexts add`: keeps the printed lines of a token in the user's configuration, after it has tried them.
import { MortarError } from '../../shared/lib/errors.ts';
import { writeContext } from './contexts-file.ts';
import { readContexts } from './coordinator-address.ts';
import { connectTo } from './group-client.ts';
import { recallAddresses } from './learned-addresses.ts';
import { readFingerprint, readToken, splitAddresses } from './read-access.ts';

export interface AddOptions {
  readonly url?: string;
  readonly fingerprint?: string;
  readonly replace?: boolean;
}

/** Returns what to tell the user. Throws MortarError without a change if the name is taken, or no coordinator accepts the credentials. */
export async function addContext(name: string, options: AddOptions): Promise<string> {
  const token = readToken(process.env.MORTAR_TOKEN);
  const fingerprint = readFingerprint(options.fingerprint);
  if (!/^[A-Za-z0-9][\w-]{0,63}$/.test(name))
    throw new MortarError(
      'bad-input',
      `invalid name ${JSON.stringify(name)}: use up to 64 letters, digits, "-" and "_"`,
    );
  if (!options.url?.trim())
    throw new MortarError(
      'bad-input',
      'no coordinator is named: first run the export lines from mortar token create, or add --url',
    );
  const { path, contexts } = await readContexts();
  if (contexts.has(name) && options.replace !== true)
    throw new MortarError(
      'conflict',
      `${path} already has the context ${name}; to overwrite it, add --replace`,
    );

  const urls = splitAddresses(options.url);
  let named: readonly string[] = [];
  async function learn(all: readonly string[]): Promise<void> {
    named = all;
  }
  const { name: user, role } = await connectTo(urls, { token, fingerprint, learn }).get('/v1/caller');
  const context = { url: urls, ...(fingerprint && { fingerprint }), ...(token && { token }) };
  const isCurrent = await writeContext(path, name, context);
  await (await recallAddresses(context)).learn?.(named);
  const next = isCurrent ? 'It is the current one.' : `To select it: mortar contexts use ${name}`;
  return `Saved the context ${name} (${user}, ${role}) in ${path}. ${next}\n`;
}

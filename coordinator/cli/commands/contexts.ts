// `mortar contexts`: lists, adds and selects the clusters in the user's configuration.
import { Option } from 'commander';
import type { AddOptions } from '../add-context.ts';
import { type Coordinator, readContexts, useContext } from '../coordinator-address.ts';
import { recallAddresses } from '../learned-addresses.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

interface Context {
  readonly name: string;
  readonly url: string;
  readonly isCurrent: boolean;
}

export function addContextsCommand(program: MortarCommand): void {
  const group = program
    .command('contexts')
    .description('Manage the clusters in your configuration')
    .addHelpText('after', example);

  group
    .listCommand('list', 'List the clusters in your configuration')
    .action(async (_, command: MortarCommand) => {
      const [run, known] = await Promise.all([command.openRun(), readContexts()]);
      const { path, current, contexts } = known;
      const items = await Array.fromAsync(contexts, async ([name, context]) => ({
        name,
        url: listed([context.url, (await recallAddresses(context)).urls].flat()),
        isCurrent: name === current,
      }));
      await run.showList(
        { items },
        { ...contextList, empty: `No contexts in ${path}. For an example: mortar contexts --help\n` },
      );
    });

  group
    .command('add <context>')
    .description('Save the export lines of a token as a context')
    .addOption(new Option('--url <urls>', 'Coordinator URLs, separated by commas').env('MORTAR_URL'))
    .addOption(new Option('--fingerprint <sha256>', 'Certificate fingerprint').env('MORTAR_FINGERPRINT'))
    .option('--replace', 'Overwrite a context of this name')
    .action(async (name: string, options: AddOptions) => {
      // Imported here because its schema takes longer to load than most commands to run.
      const { addContext } = await import('../add-context.ts');
      program.terminal.write(await addContext(name, options));
    });

  group
    .command('use <context>')
    .description('Use this cluster when no other one is named')
    .action(async (name: string) => {
      const stronger = ['MORTAR_URL', 'MORTAR_CONTEXT'].find((variable) => process.env[variable]);
      const { url } = await useContext(name);
      program.terminal.write(`The current context is ${name} (${listed(url)}).\n`);
      if (stronger !== undefined) program.terminal.complain(`${stronger} is set and takes precedence.\n`);
    });
}

function listed(url: Coordinator['url']): string {
  return [url].flat().join(', ');
}

const contextList: List<Context> = {
  fields: [
    { title: 'CONTEXT', names: 'item', value: ({ name }) => name },
    { title: 'URL', canShrink: true, value: ({ url }) => url },
    { title: 'CURRENT', words: ['yes', '-'], value: ({ isCurrent }) => (isCurrent ? 'yes' : null) },
  ],
  empty: '',
};

const example = `
To add a cluster, run the export lines from mortar token create, and then: mortar contexts add NAME

The configuration is ~/.config/mortar/config.toml. Only you may read it (chmod 600). Example:

  context = "office"                   # set by: mortar contexts use office
  [contexts.office]
  url = "https://10.0.0.10:7480"
  fingerprint = "5f1c…"
  token = "…"

With standby coordinators, list all: url = ["10.0.0.10", "10.0.0.11", "10.0.0.12"]
Over HTTPS, the command learns further ones, and keeps them in ~/.local/state/mortar.

To use another cluster than "context": --context NAME or MORTAR_CONTEXT. --url and MORTAR_URL take precedence over the configuration.`;

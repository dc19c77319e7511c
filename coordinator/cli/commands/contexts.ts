// `mortar contexts`: lists the clusters in the user's configuration.
import { type Coordinator, readContexts, useContext } from '../coordinator-address.ts';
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
      const items = [...contexts].map(([name, { url }]) => ({
        name,
        url: listed(url),
        isCurrent: name === current,
      }));
      await run.showList(
        { items },
        { ...contextList, empty: `No contexts in ${path}. For an example: mortar contexts --help\n` },
      );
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
The configuration is ~/.config/mortar/config.toml. Only you may read it (chmod 600). Example:

  context = "office"                   # set by: mortar contexts use office
  [contexts.office]
  url = "https://10.0.0.10:7480"
  fingerprint = "5f1c…"
  token = "…"

With standby coordinators, list all: url = ["10.0.0.10", "10.0.0.11", "10.0.0.12"]

To use another cluster than "context": --context NAME or MORTAR_CONTEXT. --url and MORTAR_URL take precedence over the configuration.`;

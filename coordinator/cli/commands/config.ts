// `mortar config SERVER` shows the configuration of a server and whether it is applied. `mortar diff` shows all differences in the cluster.
// Both exit with 2 if there are any.
import { formatDuration } from '../../../shared/lib/duration.ts';
import { describePart, driftWords } from '../../../shared/model/configuration/describe-part.ts';
import { partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import type { ConfigurationView, DifferencesView } from '../../api/views/configuration-view.ts';
import { labelOf } from '../../columns/field.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';

export function addConfigCommands(program: MortarCommand): void {
  program
    .apiCommand('config <server>', 'Show the configuration of a server and its status')
    .watchAction(async (run, server: string) => {
      const path = `/v1/servers/${encodeURIComponent(server)}/config` as const;
      const answer = await run.client.get(path);
      run.show(answer, renderConfiguration);
      if (answer.differences.length > 0 || answer.isTaken === false) run.terminal.exitWith(2);
    });
  const summary = 'Show differences between declared and actual cluster';
  program.apiCommand('diff', summary).watchAction(async (run) => {
    const answer = await run.client.get('/v1/cluster/diff');
    run.show(answer, renderDifferences);
    if (answer.differences.length > 0) run.terminal.exitWith(2);
  });
}

function renderConfiguration(configuration: ConfigurationView): string {
  const { server, wanted, standing, parts: known, behindMs, differences } = configuration;
  if (wanted === null) return `${server} is not declared: it receives no configuration.\n`;
  const { generation, content } = wanted;
  const since = behindMs === null ? '' : ` for ${formatDuration(Math.max(1000, behindMs))}`;
  const head = `${server}: generation ${generation}, ${labelOf(standing)}${since}; manual changes are ${driftWords[content.drift]}\n`;
  const parts = partKinds.map((kind) => {
    const part = describePart(kind, content);
    if (part === null) return '';
    const { title, details } = part;
    const own = known.find((each) => each.kind === kind)?.standing;
    return `${title}: ${own === undefined ? 'unknown' : labelOf(own)}\n${details.map((line) => `  ${printable(line)}\n`).join('')}`;
  });
  return `${head}${parts.join('')}${sentencesOf(differences)}`;
}

function renderDifferences({ isDeclared, differences }: DifferencesView): string {
  if (!isDeclared)
    return 'No cluster is declared. To declare the existing one:\n  mortar export > cluster.toml && mortar apply -f cluster.toml\n';
  return differences.length === 0 ? 'No differences.\n' : sentencesOf(differences);
}

function sentencesOf(differences: readonly { sentence: string }[]): string {
  return differences.map(({ sentence }) => `${printable(sentence)}\n`).join('');
}

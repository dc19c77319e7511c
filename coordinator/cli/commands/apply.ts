// `mortar apply -f cluster.toml` declares the cluster. `mortar export` writes such a file for the existing cluster.
import { Option } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { DeclarationPreviewView } from '../../api/views/declaration-view.ts';
import { confirmRisks, expiryQuery } from '../confirm-risks.ts';
import { unbroken } from '../fold.ts';
import { followDeclaration, newestFailures } from '../follow-declaration.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderRisks } from '../render-risks.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { warn } from '../terminal.ts';
import { warnOfUnknownTags } from '../unknown-tags.ts';

interface ApplyOptions {
  file: string;
  dryRun?: boolean;
  remove: string[];
  wait?: true;
  yes?: true;
}

export function addApplyCommands(program: MortarCommand): void {
  program
    .apiCommand('apply', 'Apply a cluster.toml: hosts, disks, volumes, mounts')
    .requiredOption('-f, --file <file>', 'Declaration, in TOML, JSON or YAML ("-": stdin)')
    .option('--dry-run', 'Show changes without applying them; exit with 2 if any')
    .option('--remove <name...>', 'Confirm removals, such as web1 or web1:/mnt/films', [])
    .option('--shown <hash>', 'Apply only if the result matches this dry-run hash')
    .option('--yes', 'Do not ask before clients are cut off or snapshots expire')
    .addOption(
      new Option('--wait', 'Wait until the cluster is as declared, and show the progress').conflicts(
        'dryRun',
      ),
    )
    .addHelpText('after', example)
    .apiAction(apply);
  program.apiCommand('export', 'Print a cluster.toml for the existing cluster').apiAction(async (run) => {
    const { writeClusterToml } = await import('../../../shared/runtime/cluster-toml.ts');
    run.show(await run.client.get('/v1/cluster/export'), ({ cluster, omissions }) =>
      // A line break within a text would make it invalid.
      unbroken(writeClusterToml(cluster, omissions)),
    );
  });
}

const example = `
The declared servers form one pool. Missing volumes are created; --dry-run shows where. Existing ones only get their options.
Volumes that are missing in the file are never deleted. Example:

  [[servers]]
  name = "alpha"
  address = "10.0.0.11"
  aliases = ["gluster1"]
  [[servers]]
  name = "beta"
  address = "10.0.0.12"
  [[servers]]
  name = "gamma"
  address = "10.0.0.13"
  [[volumes]]
  name = "vol1"
  type = "replica 3"
  size = "100GiB"
  [volumes.options]
  "performance.cache-size" = "512MB"

Exit codes: 0 OK, 1 error or refusal, 2 (with --dry-run) changes to apply.`;

async function apply(run: Run, { file, dryRun, remove, wait, yes }: ApplyOptions): Promise<void> {
  // Imported here because its schemas take longer to load than most commands to run.
  const { policyTagsOf, readClusterToml } = await import('../cluster-toml.ts');
  const { cluster, warning, refuse } = await readClusterToml(file);
  if (warning !== null) warn(run.terminal, warning);
  const body = { cluster, remove };
  const preview = await run.client.send('POST', '/v1/cluster/declared/preview', body);
  if (dryRun === true) run.show(preview, (answer) => renderDry(answer, file));
  const problems = preview.refusals.flatMap(({ pointer, sentence }) =>
    pointer === null ? [] : [{ pointer, sentence }],
  );
  const others = preview.refusals.filter(({ pointer }) => pointer === null);
  if (others.length > 0) throw new MortarError('conflict', others.map(({ sentence }) => sentence).join('\n'));
  if (problems.length > 0) throw refuse(problems);
  await warnOfUnknownTags(run, policyTagsOf(cluster), async () => {
    const existing = await run.client.get('/v1/cluster/export');
    return policyTagsOf(existing.cluster);
  });
  if (dryRun !== true) {
    // The preview above binds only if the user has confirmed it, because any running plan can outdate it. The API repeats its checks.
    const wanted = { ...body, shown: await confirmRisks(run, async () => preview), closeVolume: yes };
    const query = yes === true ? expiryQuery(preview.risks) : {};
    const before = wait === true ? await newestFailures(run) : [];
    const applied = await run.client.send('PUT', '/v1/cluster/declared', wanted, query);
    run.show(applied, () => renderDeclaration(wait === true ? withoutReasons(applied) : applied));
    if (wait !== true) return;
    await followDeclaration(run, before, {
      phase: 'waiting for the hosts',
      findDifferences: async () => (await run.client.get('/v1/cluster/diff')).differences,
    });
    run.terminal.complain('The cluster is as declared.\n');
  } else if (preview.changes.length + preview.work.length > 0) run.terminal.exitWith(2);
}

function renderDry(preview: DeclarationPreviewView, file: string): string {
  const end =
    preview.work.length === 0 && preview.risks === undefined
      ? ''
      : `To apply exactly this: mortar apply --shown ${preview.hash} -f ${shellWord(file)}\n`;
  return `${renderDeclaration(preview)}${end}`;
}

/** Most reasons for a later start pass by themselves. A command that waits shows those that last. */
export function withoutReasons(preview: DeclarationPreviewView): DeclarationPreviewView {
  return { ...preview, work: preview.work.map((piece) => ({ ...piece, waitsFor: [] })) };
}

const signs = { add: '+', change: '~', remove: '-' } as const;

export function renderDeclaration({ changes, work, risks }: DeclarationPreviewView): string {
  if (changes.length + work.length === 0) return 'No changes.\n';
  const lines = changes.map(({ kind, sentence }) => `${signs[kind]} ${sentence}`);
  for (const { sentence, steps, waitsFor } of work) {
    lines.push(`* ${sentence}`);
    lines.push(...steps.map((step) => `    ${step}`));
    lines.push(...waitsFor.map((reason) => `    starts later: ${reason}`));
  }
  return lines.map((line) => `${printable(line)}\n`).join('') + renderRisks(risks);
}

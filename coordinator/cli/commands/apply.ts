// `mortar apply -f cluster.toml` declares the cluster. `mortar export` writes such a file for the existing cluster.
import { Option } from 'commander';
import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { DeclarationPreviewView } from '../../api/views/declaration-view.ts';
import type { PlanSummary } from '../../api/views/plan-view.ts';
import { confirmRisks, expiryQuery } from '../confirm-risks.ts';
import { unbroken } from '../fold.ts';
import { follow } from '../follow.ts';
import { describeProgress } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderRisks } from '../render-risks.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { warn } from '../terminal.ts';
import { warnOfUnknownTags } from '../unknown-tags.ts';
import { planPath } from './plans.ts';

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

/** Longer than the longest delay between two attempts of an agent. */
const mostIdleMs = 10 * minuteMs;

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
    const wanted = { ...body, shown: await confirmRisks(run, async () => preview) };
    const query = yes === true ? expiryQuery(preview.risks) : {};
    const before = wait === true ? await newestFailures(run) : [];
    run.show(await run.client.send('PUT', '/v1/cluster/declared', wanted, query), renderDeclaration);
    if (wait === true) await followDeclaration(run, before);
  } else if (preview.changes.length + preview.work.length > 0) run.terminal.exitWith(2);
}

/** The newest plan that failed, and the newest one that was cancelled. */
export async function newestFailures({ client }: Run): Promise<PlanSummary[]> {
  const pages = await Promise.all(
    ['failed', 'cancelled'].map((status) => client.get('/v1/plans', { status, limit: 1 })),
  );
  return pages.flatMap(({ items }) => items);
}

/**
 * Shows the running plan of the declaration, or a difference between the declared and the actual cluster, until there is neither. Throws
 * MortarError if a plan fails or is cancelled that is not in `before`: it starts again only with the next declaration.
 */
export async function followDeclaration(
  run: Run,
  before: readonly PlanSummary[],
  findDifferences = allDifferences,
): Promise<void> {
  const { client } = run;
  const known = new Set(before.map(({ id }) => id));
  let ended: PlanSummary | undefined;
  let idle = { left: '', since: performance.now() };
  await follow(run, async () => {
    const differences = await findDifferences(run);
    const open = await client.list('/v1/plans', { open: 'true' });
    const running = open.filter(({ status }) => status !== 'proposed');
    const plan = running.find(({ approvedBy }) => approvedBy === 'declaration');
    if (plan === undefined) {
      const failed = differences.length === 0 ? [] : await newestFailures(run);
      ended = failed.find(({ id }) => !known.has(id));
      const left = differences.map(({ sentence }) => sentence).join('\n');
      // The next change may have to wait for another plan.
      if (left !== idle.left || running.length > 0) idle = { left, since: performance.now() };
      const isStuck = left !== '' && performance.now() - idle.since >= mostIdleMs;
      const step = `${counted(differences.length, 'difference')} left`;
      return {
        step,
        detail: differences[0]?.sentence ?? '',
        isOver: differences.length === 0 || ended !== undefined || isStuck,
      };
    }
    idle = { left: '', since: performance.now() };
    const { step, detail } = describeProgress(await client.get(planPath(plan.id), { limit: 1 }));
    return { step: `${plan.purpose}, ${step}`, detail, isOver: false };
  });
  if (ended !== undefined) {
    const how = ended.status === 'failed' ? 'failed' : 'was cancelled';
    throw new MortarError('conflict', `${ended.id} ${how}: ${ended.message}`);
  }
  if (idle.left !== '') {
    const [first] = idle.left.split('\n');
    throw new MortarError(
      'command-timed-out',
      `no progress for ${formatDuration(mostIdleMs)}: ${first}\nTo list all differences: mortar diff. To see what prevents changes: mortar status`,
    );
  }
}

async function allDifferences({ client }: Run): Promise<{ sentence: string }[]> {
  return (await client.get('/v1/cluster/diff')).differences;
}

function renderDry(preview: DeclarationPreviewView, file: string): string {
  const end =
    preview.work.length === 0 && preview.risks === undefined
      ? ''
      : `To apply exactly this: mortar apply --shown ${preview.hash} -f ${shellWord(file)}\n`;
  return `${renderDeclaration(preview)}${end}`;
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

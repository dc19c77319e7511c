// `mortar share create|resize|allow|delete`: changes shares, and waits until clients can use them.
import { MortarError } from '../../../shared/lib/errors.ts';
import { readListOf } from '../../../shared/lib/read-value.ts';
import type { ShareRequest } from '../../api/contract.ts';
import type { SharePreviewView, ShareView } from '../../api/views/share-view.ts';
import { confirmRisks, yesHelp } from '../confirm-risks.ts';
import { follow, waitByDefault } from '../follow.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readSize } from '../read-option.ts';
import { renderRisks } from '../render-risks.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { warn } from '../terminal.ts';
import { addShareKeyCommands } from './share-key.ts';
import { addShareList, renderShare, sharePath } from './shares.ts';

interface CreateOptions {
  volume: string;
  size: string;
  allow: string[];
  nfs?: true;
  rootSquash: boolean;
  owner?: string;
  s3?: true;
  useFiles?: true;
  wait: boolean;
}

interface AllowOptions {
  only?: true;
  nfs?: true;
  rootSquash?: boolean;
}

const keepRootHelp = 'Let root on an NFS client be root in the share';

interface DeleteOptions {
  deleteFiles?: boolean;
  wait?: true;
}

export function addShareCommand(program: MortarCommand): void {
  const group = program.command('share').description('Create, resize or delete a share, or allow clients');

  addShareList(group, 'list [share]');
  addShareKeyCommands(group);

  withWait(group.apiCommand('create <name>', 'Create a directory that clients can mount'))
    .requiredOption('--volume <volume>', 'Volume that stores the share')
    .requiredOption('--size <size>', 'How much clients can write, such as 200GiB')
    .option('--allow <client...>', 'Addresses or networks that may mount it, separated by commas', [])
    .option('--nfs', 'Export it with NFS, too')
    .option('--no-root-squash', keepRootHelp)
    .option('--owner <uid[:gid]>', 'Owner of its directory (default root; 65534 with NFS)')
    .option('--s3', 'Let S3 and Swift clients store objects in it')
    .option('--use-files', 'Use /shares/NAME of the volume even if it exists, and keep its files')
    .apiAction(async (run, name: string, options: CreateOptions) => {
      const { volume, size, allow, nfs = false, s3 = false, useFiles = false, wait } = options;
      const sizeBytes = readSize(run.command, size);
      const body = {
        volume,
        sizeBytes,
        allow: allow.flatMap((text) => readListOf('network', text)),
        nfs,
        s3,
        useFiles,
        owner: options.owner,
        ...(!options.rootSquash && { rootSquash: false }),
      };
      // Only with this option, the share may exist: a declared one whose directory has files.
      const before = useFiles ? await run.client.list('/v1/shares') : [];
      const created = await request(run, { name, create: body });
      if (created === null) return;
      const share = wait ? await untilReady(run, created) : created;
      if (share.state !== 'failed' || before.some((each) => each.name === name)) return show(run, share);
      // Nothing is left half done. Files that were there before are kept.
      await run.client.send('DELETE', sharePath(name), {});
      throw new MortarError(
        'conflict',
        `the share ${name} was not created: ${share.failure ?? share.reason}`,
      );
    });

  withWait(group.apiCommand('resize <share> <size>', 'Change the size of a share')).apiAction(
    (run, name: string, size: string) => change(run, name, { sizeBytes: readSize(run.command, size) }),
  );

  withWait(group.apiCommand('allow <share> [clients...]', 'Allow more clients to mount a share'))
    .option('--only', 'Replace the list of clients')
    .option('--nfs', 'Export it with NFS, too')
    .option('--root-squash', 'Treat root on an NFS client as the user 65534')
    .option('--no-root-squash', keepRootHelp)
    .apiAction(async (run, name: string, clients: string[], options: AllowOptions) => {
      const wanted = [...new Set(clients.flatMap((text) => readListOf('network', text)))];
      await change(run, name, {
        ...(options.only === true ? { allow: wanted } : { addedClients: wanted }),
        nfs: options.nfs,
        rootSquash: options.rootSquash,
      });
    });

  withPreview(group.apiCommand('delete <share>', 'Delete a share; its files are kept'))
    .option('--delete-files', 'Delete its files, too')
    .option('--wait', 'Wait until the volume is updated; exit with 2 unless the update succeeded')
    .action(async (name: string, { deleteFiles = false, wait }: DeleteOptions, command: MortarCommand) => {
      const run = await command.openRun(wait);
      const before = wait === true ? await run.client.get(sharePath(name)) : null;
      const earlier = before === null ? [] : await plansFor(run, before.volume);
      const deleted = await request(run, { name, delete: { deleteFiles } });
      if (deleted === null) return;
      run.show(deleted, ({ volume }) =>
        deleteFiles
          ? `${name} is deleted. Its files are being deleted from ${volume}.\n`
          : `${name} is deleted. Its files are kept in /shares/${name} of ${volume}.\n`,
      );
      if (wait === true) await followNextPlan(run, deleted.volume, earlier);
    });
}

/** Returns the IDs of the plans that change the shares of `volume`. */
async function plansFor({ client }: Run, volume: string, status?: 'running'): Promise<string[]> {
  const plans = await client.list('/v1/plans', { volume, ...(status && { status }) });
  return plans.filter(({ goal }) => goal === 'set-shares').map(({ id }) => id);
}

/** Follows the next plan for the shares of `volume` after the `earlier` ones. It starts when other changes to the volume have ended. */
async function followNextPlan(run: Run, volume: string, earlier: readonly string[]): Promise<void> {
  let next: string | undefined;
  await follow(run, async () => {
    next = (await plansFor(run, volume)).find((id) => !earlier.includes(id));
    return next === undefined ? { phase: `waiting to update the shares of ${volume}` } : null;
  });
  if (next !== undefined) await followPlan(run, next);
}

function withWait(command: MortarCommand): MortarCommand {
  return waitByDefault(withPreview(command), 'clients can use it');
}

function withPreview(command: MortarCommand): MortarCommand {
  return command
    .option('--dry-run', 'Show the steps and risks without changing anything')
    .option('--shown <hash>', 'Apply only if the result matches this dry-run hash')
    .option('--yes', yesHelp);
}

/** Requests a change after its risks are confirmed, or warns of them. Returns null after a dry run. */
async function request(run: Run, wanted: ShareRequest): Promise<ShareView | null> {
  const { client, command, terminal } = run;
  const { name, create } = wanted;
  const look = () => client.send('POST', '/v1/share-preview', wanted);
  if (command.opts<{ dryRun?: true }>().dryRun === true) {
    run.show(await look(), (preview) => renderPreview(name, preview));
    return null;
  }
  const shown = await confirmRisks(run, () => look().catch(ignoreInvalid));
  const consent = { shown, closeVolume: command.opts<{ yes?: true }>().yes };
  const changed = await (create !== undefined
    ? client.send('POST', '/v1/shares', { name, ...create, ...consent })
    : wanted.delete === undefined
      ? client.send('PATCH', sharePath(name), { ...wanted.change, ...consent })
      : client.send('DELETE', sharePath(name), { ...wanted.delete, shown }));
  const unseen = shown === undefined ? (changed.risks ?? []) : [];
  // The result says that files are deleted.
  for (const { code, sentence } of unseen) if (code !== 'files-deleted') warn(terminal, sentence);
  return changed;
}

/** If the request is invalid, its own error names the option. */
function ignoreInvalid(error: unknown): null {
  if (error instanceof MortarError && (error.code === 'not-found' || error.code === 'bad-input')) return null;
  throw error;
}

function renderPreview(name: string, { allow, steps, risks, hash }: SharePreviewView): string {
  const lines = [
    `Clients of ${name} afterwards: ${allow.join(', ') || 'none'}`,
    ...steps.map((step) => `    ${step}`),
  ];
  return `${lines.map(printable).join('\n')}\n${renderRisks(risks)}To apply exactly this, replace --dry-run with: --shown ${hash}\n`;
}

async function change(run: Run, name: string, body: ShareRequest['change']): Promise<void> {
  const changed = await request(run, { name, change: body });
  if (changed === null) return;
  show(run, run.command.opts<{ wait: boolean }>().wait ? await untilReady(run, changed) : changed);
}

function show(run: Run, share: ShareView): void {
  run.show(share, renderShare);
  if (share.state === 'failed') run.terminal.exitWith(2);
}

/** The gateways get a new share within seconds. If they do not, the answer says why. */
const mostSettlingMs = 30_000;
/** Setting up a share takes seconds, unless something must be fixed first. */
const usualMs = 60_000;

/** Returns the share when its volume has its size and its clients and its gateways serve it, or when that has failed. */
async function untilReady(run: Run, share: ShareView): Promise<ShareView> {
  let last = share;
  let readyAt: number | null = null;
  let noteAt = performance.now() + usualMs;
  await follow(run, async () => {
    last = await run.client.get(sharePath(share.name));
    const { state, reason } = last;
    if (state === 'ready') readyAt ??= performance.now();
    const problem = gatewayProblem(last);
    // The plan ends a little after its effect, and until then a following command would be refused.
    const isSettled = async (): Promise<boolean> =>
      performance.now() - (readyAt ?? 0) >= mostSettlingMs ||
      (problem === null && (await plansFor(run, share.volume, 'running')).length === 0);
    const isOver = state === 'failed' || (state === 'ready' && (await isSettled()));
    if (!isOver && performance.now() > noteAt) {
      noteAt = Number.POSITIVE_INFINITY;
      run.terminal.complain(
        `\n${share.name} is stored, and set up as soon as this is possible. You can end this command with Ctrl-C.\n`,
      );
    }
    return isOver ? null : { phase: `setting up ${share.name}`, reason: reason ?? problem ?? undefined };
  });
  return last;
}

/** Why a gateway does not serve the share yet. Null if all do, or if there is none to wait for. */
function gatewayProblem({ mounts, nfsProblem = null, s3 }: ShareView): string | null {
  const ofNfs = mounts.some(({ protocol }) => protocol === 'nfs') ? nfsProblem : null;
  return ofNfs ?? (s3?.endpoint == null ? null : s3.problem);
}

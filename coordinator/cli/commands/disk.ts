// `mortar disk add` declares blank disks, so that they are formatted, mounted and offered as slots. `mortar disk replace` creates and
// approves the repair of a dead one.
import { Option } from 'commander';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { AddedDisksView } from '../../api/views/disk-view.ts';
import { confirmRisks, confirmSwap } from '../confirm-risks.ts';
import { everydayHelp } from '../everyday-help.ts';
import { fold } from '../fold.ts';
import { followDeclaration, newestFailures } from '../follow-declaration.ts';
import { followPlan } from '../follow-plan.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { renderDeclaration, withoutReasons } from './apply.ts';
import { addDiskList } from './disks.ts';
import { planLine, planPath } from './plans.ts';
import { renderPreview, renderProposal, requestPlan } from './preview.ts';

interface AddOptions {
  mount?: string;
  dryRun?: true;
  wait?: true;
}

interface ReplaceOptions {
  dryRun?: true;
  wait?: true;
}

const example = `
Write a disk as SERVER:DEVICE or SERVER:SERIAL. Example:

  mortar disk add gluster1:/dev/sdb gluster2:/dev/sdb gluster3:S3Z8NB0K

SERVER:MOUNT offers a mounted filesystem as it is, without formatting it.`;

export function addDiskCommand(program: MortarCommand): void {
  const group = program.command('disk').description('Turn blank disks into slots');
  addDiskList(group, 'list');
  group
    .apiCommand('add <disk...>', 'Format blank disks, and offer them as slots')
    .option('--mount <path>', 'Mount point (default: the first free /bricks/diskN)')
    .option('--dry-run', 'Show what would be formatted, and change nothing')
    .option('--shown <hash>', 'Add only if the result matches this dry-run hash')
    .option('--yes', 'Do not ask first')
    .addOption(new Option('--wait', 'Wait until the disks can take bricks').conflicts('dryRun'))
    .addHelpText('after', example)
    .apiAction(add);
  group
    .apiCommand('replace <server:mount> <device>', 'Swap a dead disk for a blank one')
    .option('--dry-run', 'Show the plan without creating it')
    .option('--yes', 'Do not ask first, even if the old disk may still be usable')
    .addOption(new Option('--wait', 'Wait until its bricks are healed').conflicts('dryRun'))
    .addHelpText('after', everydayHelp.replaceDisk)
    .apiAction(replace);
}

/** The plan is created before the question: under a writer, each preview has another hash. */
async function replace(run: Run, subject: string, word: string, options: ReplaceOptions): Promise<void> {
  const { server } = readDisk(subject, 'SERVER:MOUNT, such as gluster1:/bricks/b1');
  const path = '/v1/findings/disk-failed/plans';
  const wanted = {
    subject: subject.trim().replace(/\/+$/, ''),
    device: await findDevice(run, server, word.replace(`${server}:`, '')),
  };
  const preview = await requestPlan(run, path, wanted);
  const isPossible = preview.decision.kind === 'proposed';
  if (!isPossible) run.terminal.exitWith(2);
  // The choices of the guidance are options of `mortar repair`.
  if (!isPossible || options.dryRun)
    return run.show(preview, ({ guidance: _, ...rest }, width, isWide) => renderPreview(rest, width, isWide));
  const created = await requestPlan(run, path, wanted, true);
  const { id, hash } = present(created.proposed, 'the created plan');
  const { width } = run.terminal;
  run.terminal.complain(fold(`${renderProposal(created, width, false)}\n`, width));
  await confirmSwap(run, { id, hash }, created.plan?.stakes);
  const plan = await run.client.send('POST', `${planPath(id)}/approve`, { hash });
  if (options.wait) await followPlan(run, id);
  else run.show(plan, () => `${planLine(plan)}To follow it: mortar plan wait ${id}\n`);
}

/** The path of the disk with that serial number or short name. The coordinator explains any other word. */
async function findDevice({ client }: Run, server: string, word: string): Promise<string> {
  if (word.startsWith('/')) return word;
  const disks = await client.list('/v1/disks', { server });
  const [disk, other] = disks.filter(({ serial }) => serial === word);
  if (other === undefined) return disk?.device ?? `/dev/${word}`;
  throw new MortarError(
    'bad-input',
    `several disks of ${server} have the serial number ${word}: use the path`,
  );
}

async function add(run: Run, words: string[], { mount, dryRun, wait }: AddOptions): Promise<void> {
  const disks = words.map((word) => ({
    ...readDisk(word, 'SERVER:DEVICE, such as gluster1:/dev/sdb'),
    mount,
  }));
  const preview = await run.client.send('POST', '/v1/disks/preview', { disks });
  if (dryRun)
    return run.show(
      preview,
      () =>
        `${renderDeclaration(preview)}To do exactly this, replace --dry-run with --shown ${preview.hash}\n`,
    );
  const render = (view: AddedDisksView) => renderDeclaration(wait ? withoutReasons(view) : view);
  let isShown = false;
  const shown = await confirmRisks(run, async () => {
    run.terminal.complain(render({ ...preview, risks: [] }));
    isShown = true;
    return preview;
  }, ['disk-formatted']);
  const before = wait ? await newestFailures(run) : [];
  const added = await run.client.send('POST', '/v1/disks', { disks, shown });
  run.show(
    added,
    () => `${isShown ? '' : render(added)}Declared. If you keep a cluster.toml, update it: mortar export\n`,
  );
  if (!wait) return;
  await followDeclaration(run, before, {
    phase: 'waiting for the disks',
    findDifferences: async () => [...(await findUnmounted(run, added)), ...(await findOutside(run, added))],
  });
  for (const { server, path } of added.slots)
    run.terminal.complain(`The slot ${server}:${printable(path)} is ready.\n`);
}

function readDisk(word: string, form: string): { server: string; device: string } {
  const [, server, device] = /^([^/:]+):(.+)$/.exec(word.trim()) ?? [];
  if (server !== undefined && device !== undefined) return { server, device };
  throw new MortarError('bad-input', `invalid disk "${word}": expected ${form} (see 'mortar disks')`);
}

async function findUnmounted({ client }: Run, { slots }: AddedDisksView): Promise<{ sentence: string }[]> {
  const offered = await client.list('/v1/slots');
  return slots.flatMap(({ server, path }) => {
    const slot = offered.find((each) => each.server === server && each.path === path);
    if (slot?.problem === null && (slot.disk === null || slot.disk.state === 'mounted')) return [];
    return { sentence: `${server}:${path}: ${(slot?.problem ?? slot?.disk)?.sentence ?? 'not offered yet'}` };
  });
}

/** New servers join the pool after their disks are mounted, and can take bricks only then. */
async function findOutside({ client }: Run, { work }: AddedDisksView): Promise<{ sentence: string }[]> {
  if (!work.some(({ subject }) => subject === 'pool')) return [];
  return (await client.get('/v1/cluster/diff')).differences.filter(({ subject }) => subject === 'pool');
}

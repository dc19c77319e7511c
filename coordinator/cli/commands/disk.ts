// `mortar disk add`: declares blank disks, so that they are formatted, mounted and offered as slots.
import { Option } from 'commander';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { AddedDisksView } from '../../api/views/disk-view.ts';
import { confirmRisks } from '../confirm-risks.ts';
import { followDeclaration, newestFailures } from '../follow-declaration.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { renderDeclaration, withoutReasons } from './apply.ts';
import { addDiskList } from './disks.ts';

interface AddOptions {
  mount?: string;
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
}

async function add(run: Run, words: string[], { mount, dryRun, wait }: AddOptions): Promise<void> {
  const disks = words.map((word) => ({ ...readDisk(word), mount }));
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

function readDisk(word: string): { server: string; device: string } {
  const [, server, device] = /^([^/:]+):(.+)$/.exec(word.trim()) ?? [];
  if (server !== undefined && device !== undefined) return { server, device };
  throw new MortarError(
    'bad-input',
    `invalid disk "${word}": expected SERVER:DEVICE, such as gluster1:/dev/sdb (see 'mortar disks')`,
  );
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

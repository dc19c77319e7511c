// `mortar snapshots [VOLUME [SNAPSHOT]]`: lists snapshots, or shows how to read files from one.
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { describeSchedule } from '../../../shared/model/volume/volume-words.ts';
import type { SnapshotsView, SnapshotView } from '../../api/views/snapshots-view.ts';
import { unbroken } from '../fold.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { Run } from '../run.ts';
import { printable } from '../table.ts';
import { warn } from '../terminal.ts';

export function addSnapshotList(parent: MortarCommand, name = 'snapshots'): void {
  parent
    .listCommand(`${name} [volume] [snapshot]`, 'List snapshots, or show how to read files from one')
    .watchAction(async (run, volume: string | undefined, snapshot: string | undefined) => {
      if (volume === undefined) {
        const footer = 'For the schedule and obstacles of a volume: mortar snapshots VOLUME\n';
        return await showSnapshots(run, await run.client.list('/v1/snapshots'), footer);
      }
      const view = await run.client.get(`/v1/volumes/${encodeURIComponent(volume)}/snapshots`);
      if (snapshot === undefined) await showSnapshots(run, [view], renderFooter(view));
      else run.show(findSnapshot(view, snapshot), renderSnapshot);
    });
}

const fields: List<SnapshotView>['fields'] = [
  { title: 'SNAPSHOT', names: 'item', value: ({ name }) => name },
  { title: 'VOLUME', names: 'volume', value: ({ volume }) => volume },
  { title: 'CREATED', kind: 'time', value: ({ createdAt }) => createdAt },
  { title: 'SCHEDULED', words: ['yes', 'no'], value: ({ isScheduled }) => (isScheduled ? 'yes' : 'no') },
  { title: 'ACTIVE', words: ['yes', 'no'], usual: 'no', value: ({ isActive }) => (isActive ? 'yes' : 'no') },
];

async function showSnapshots(run: Run, views: readonly SnapshotsView[], footer: string): Promise<void> {
  const [unknown, ...others] = views.filter(({ snapshots }) => snapshots === null);
  if (unknown !== undefined)
    warn(
      run.terminal,
      describeUnknown(others.length === 0 ? unknown.volume : `${unknown.volume} and ${others.length} more`),
    );
  const items = views.flatMap(({ snapshots }) => snapshots ?? []);
  const empty = unknown === undefined ? 'No snapshots.\n' : 'No known snapshots.\n';
  await run.showList({ items }, { fields, empty, footer, needsVolumes: true });
}

function renderFooter({ volume, schedule, obstacle, snapshots }: SnapshotsView): string {
  const lines = [
    `Schedule: ${describeSchedule(schedule)}`,
    obstacle === null
      ? `To create one: mortar snapshot create ${volume}`
      : `Cannot create a snapshot: ${obstacle}`,
    ...(snapshots?.length ? [`To read a deleted file: mortar snapshots ${volume} SNAPSHOT`] : []),
  ];
  return `${lines.map(printable).join('\n')}\n`;
}

function describeUnknown(volumes: string): string {
  return `the snapshots of ${volumes} are unknown: the servers are offline, or cannot read them`;
}

function findSnapshot({ volume, snapshots }: SnapshotsView, wanted: string): SnapshotView {
  if (snapshots === null) throw new MortarError('conflict', describeUnknown(volume));
  const found = snapshots.find(({ name }) => name === wanted);
  if (found !== undefined) return found;
  const names = snapshots.map(({ name }) => name);
  throw new MortarError('not-found', `${volume} has no snapshot ${wanted}${didYouMean(wanted, names)}`);
}

function renderSnapshot({ name, volume, createdAt, reading }: SnapshotView): string {
  const block = (commands: readonly string[]): string =>
    commands.map((line) => `  ${unbroken(line)}\n`).join('');
  return [
    `${name}: snapshot of ${volume} from ${atTime(createdAt)}\n`,
    `To read its files, as root on ${reading.server}:\n${block(reading.open)}`,
    `Copy what you need from ${reading.directory} to a mount of ${volume}, never to a brick. Then:\n${block(reading.close)}`,
  ].join('\n');
}

// `mortar describe VOLUME`: shows everything about a volume: its state, findings, mounts, policy, options and last events.
import type { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { settingsOf } from '../../../shared/model/policy/policy-settings.ts';
import type { MountView } from '../../api/views/mount-view.ts';
import type { VolumeView } from '../../api/views/volume-view.ts';
import { type List, renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { findingList } from './findings.ts';
import { type JournalEntry, journalList } from './journal.ts';
import { mountList } from './mounts.ts';
import { renderVolume } from './volumes.ts';

interface Description {
  readonly volume: VolumeView;
  readonly findings: readonly ListedFinding[];
  readonly mounts: readonly MountView[];
  /** Newest first. */
  readonly events: readonly JournalEntry[];
}

const lastEvents = 10;

export function addDescribeCommand(program: MortarCommand): void {
  const summary = 'Show a volume with findings, mounts, settings and events';
  program.apiCommand('describe <volume>', summary).watchAction(async (run, name: string) => {
    const { client } = run;
    const volume = await client.get(`/v1/volumes/${encodeURIComponent(name)}`);
    const [findings, mounts, journal] = await Promise.all([
      client.list('/v1/findings'),
      client.list('/v1/mounts', { volume: volume.name }),
      client.get('/v1/journal', { volume: volume.name, limit: lastEvents }),
    ]);
    const own = findings.filter(({ subject }) => isAbout(subject, volume));
    run.show({ volume, findings: own, mounts, events: journal.items }, renderDescription);
  });
}

/** Findings are about the volume, a subvolume (`films/2`) or a brick. */
function isAbout(subject: string, { name, subvolumes }: VolumeView): boolean {
  return (
    subject === name ||
    subject.startsWith(`${name}/`) ||
    subvolumes.some(({ bricks }) => bricks.some(({ host, path }) => subject === `${host}:${path}`))
  );
}

function renderDescription(
  { volume, findings, mounts, events }: Description,
  width: number | null,
  isWide: boolean,
): string {
  const settings = settingsOf(volume.policy).map(([key, value]) => ({ key, value }));
  const options = Object.entries(volume.options ?? {}).map(([key, value]) => ({ key, value }));
  const parts = [
    ['Findings', renderList(findingList, findings, width)],
    ['Mounts', renderList(mountList, mounts, width)],
    ['Policy', renderList(settingList, settings, width)],
    ['Volume options', renderList({ ...settingList, empty: 'None.\n' }, options, width)],
    ['Last events', renderList(journalList, events.toReversed(), width)],
  ];
  return [renderVolume(volume, width, isWide), ...parts.map(([title, text]) => `${title}\n${text}`)].join(
    '\n',
  );
}

const settingList: List<{ key: string; value: string }> = {
  fields: [
    { title: 'KEY', value: ({ key }) => key },
    { title: 'VALUE', canShrink: true, value: ({ value }) => value },
  ],
  empty: '',
};

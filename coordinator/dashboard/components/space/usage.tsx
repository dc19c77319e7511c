// What takes the space of a volume and of its disks.
import {
  amountTitles,
  describeAmount,
  describeOrigin,
  describeUnscanned,
  describeWasteAmount,
  diskPartTitles,
  trashTitle,
  wasteTitle,
} from '../../../../shared/model/volume/usage-words.ts';
import type { DiskUsageView } from '../../../api/views/disk-usage-view.ts';
import type { PathUsage, UsageView } from '../../../api/views/usage-view.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Section } from '../elements/headings.tsx';
import { Ago, Size } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';
import { Path, Remark } from '../elements/text.tsx';
import { sizeColumn } from './space-bar.tsx';

const shownAtOnce = 8;

export function Usage({ volume }: { volume: string }) {
  return (
    <Section title="What takes the space">
      <Answered to={useAnswer(questions.usage(volume))}>
        {(usage) => (
          <>
            <Remark text={describeUnscanned(usage.unscanned, volume)} />
            {usage.scannedAt !== null && <Scanned usage={usage} />}
          </>
        )}
      </Answered>
    </Section>
  );
}

function Scanned({ usage }: { usage: UsageView }) {
  return (
    <>
      <p class="facts">
        <span>
          Scanned <Ago at={usage.scannedAt} />
        </span>
        {amountTitles.map(([key, title]) => (
          <span key={key}>
            {title}: {describeAmount(usage[key])}
          </span>
        ))}
        {usage.waste && (
          <span>
            {wasteTitle}: {describeWasteAmount(usage.waste)}, counted <Ago at={usage.waste.countedAt} />
          </span>
        )}
        {usage.trash && (
          <span>
            {trashTitle}: {describeAmount(usage.trash)}
          </span>
        )}
      </p>
      <Paths title="Largest directories" rows={usage.directories} />
      <Paths title="Largest files" rows={usage.largestFiles} />
      <Disks disks={usage.disks} />
    </>
  );
}

function Paths({ title, rows }: { title: string; rows: readonly PathUsage[] }) {
  if (rows.length === 0) return null;
  return (
    <Table<PathUsage>
      caption={title}
      items={rows}
      atOnce={shownAtOnce}
      keyOf={({ path }) => path}
      columns={[
        { title, cell: ({ path }) => <Path of={path} /> },
        {
          title: 'Size',
          isNumber: true,
          cell: ({ bytes, isPartial }) => (
            <>
              {isPartial && 'at least '}
              <Size bytes={bytes} />
            </>
          ),
        },
      ]}
    />
  );
}

function Disks({ disks }: { disks: readonly DiskUsageView[] }) {
  return (
    <Table<DiskUsageView>
      caption="Used space of each disk"
      items={disks}
      atOnce={shownAtOnce}
      keyOf={({ server, mountPoint }) => `${server}:${mountPoint}`}
      columns={[
        { title: 'Disk', cell: (disk) => <Disk disk={disk} /> },
        ...diskPartTitles.map(([key, title]) =>
          sizeColumn<DiskUsageView>(title, (disk) => disk[key], {
            isExtra: key !== 'usedBytes' && key !== 'ownBytes',
          }),
        ),
      ]}
    />
  );
}

function Disk({ disk: { server, mountPoint, leftovers } }: { disk: DiskUsageView }) {
  return (
    <>
      {server} <Path of={mountPoint} />
      {leftovers.map(({ path, bytes, volume }) => (
        <p key={path} class="fine">
          <Path of={path} />: <Size bytes={bytes} /> from {describeOrigin(volume)}
        </p>
      ))}
    </>
  );
}

// The disks of one server or of all, with a button for each blank one.
import { useState } from 'preact/hooks';
import type { DiskView } from '../../../api/views/disk-view.ts';
import { useMay } from '../../client/caller.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Listing } from '../elements/listing.tsx';
import { type Column, Table } from '../elements/table.tsx';
import { sizeColumn } from '../space/space-bar.tsx';
import { AddDisks } from './add-disks.tsx';

const smartTones = {
  passed: 'good',
  warning: 'warning',
  failing: 'critical',
  asleep: 'quiet',
  unknown: 'quiet',
} as const;

const serverColumn: Column<DiskView> = {
  title: 'Server',
  cell: ({ server, isFresh }) => (
    <>
      <a href={linkTo('servers', server)}>{server}</a> {!isFresh && <Badge tone="critical">offline</Badge>}
    </>
  ),
};

export function DiskList({ server }: { server?: string }) {
  const [chosen, setChosen] = useState<string | null>(null);
  return (
    <>
      {chosen !== null && <AddDisks key={chosen} disks={[chosen]} onClose={() => setChosen(null)} />}
      <Listing
        question={questions.disks}
        filters={{ server }}
        nothing="No known disks."
        {...(server === undefined && { file: 'disks' })}
      >
        {(disks) => (
          <Table<DiskView>
            caption="Disks"
            items={disks}
            keyOf={nameOf}
            columns={[
              ...(server === undefined ? [serverColumn] : []),
              { title: 'Device', cell: ({ device }) => <code>{device}</code> },
              { title: 'Serial', isExtra: server === undefined, cell: ({ serial }) => serial ?? '–' },
              { ...sizeColumn<DiskView>('Size', ({ sizeBytes }) => sizeBytes), isExtra: true },
              { title: 'Use', cell: (disk) => <Use disk={disk} onAdd={() => setChosen(nameOf(disk))} /> },
              { title: 'Slots', isExtra: true, cell: ({ slots }) => <code>{slots.join(', ')}</code> },
              { title: 'SMART', cell: ({ smart }) => <Health smart={smart} /> },
            ]}
          />
        )}
      </Listing>
    </>
  );
}

function nameOf({ server, device }: DiskView): string {
  return `${server}:${device}`;
}

function Use({ disk: { use, volumes, sentence, isFresh }, onAdd }: { disk: DiskView; onAdd: () => void }) {
  const canAdd = useMay('operator') && use === 'blank' && isFresh;
  return (
    <>
      {use} {volumes.length > 0 && `(${volumes.join(', ')})`}
      {canAdd && (
        <button type="button" class="small" onClick={onAdd}>
          Add disk …
        </button>
      )}
      {(use === 'other' || use === 'unknown') && <p class="fine">{sentence}</p>}
    </>
  );
}

function Health({ smart }: Pick<DiskView, 'smart'>) {
  if (smart === null) return <span title="Needs the package smartmontools on the server">–</span>;
  return (
    <>
      <Badge tone={smartTones[smart.health]}>{smart.health}</Badge>
      {smart.detail !== null && <p class="fine">{smart.detail}</p>}
    </>
  );
}

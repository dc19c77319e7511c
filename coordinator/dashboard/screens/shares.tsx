// All shares with their usage, and the form that creates one.
import { useState } from 'preact/hooks';
import type { ShareView } from '../../api/views/share-view.ts';
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { ShareState, ShareUse } from '../components/elements/state-badges.tsx';
import { Table } from '../components/elements/table.tsx';
import { ShareForm } from '../components/shares/share-form.tsx';
import { sizeColumn } from '../components/space/space-bar.tsx';

export function SharesScreen() {
  const [isOpen, setOpen] = useState(false);
  const isOperator = useMay('operator');
  return (
    <>
      <Title text="Shares" />
      <Listing
        question={questions.shares}
        file="shares"
        nothing="No shares. A share is a directory with its own size limit and list of clients."
      >
        {(shares) => <Shares shares={shares} />}
      </Listing>
      {isOperator && !isOpen && (
        <p class="actions">
          <button type="button" onClick={() => setOpen(true)}>
            Create share
          </button>
        </p>
      )}
      {isOpen && <ShareForm existing={null} onClose={() => setOpen(false)} />}
    </>
  );
}

function Shares({ shares }: { shares: readonly ShareView[] }) {
  return (
    <Table<ShareView>
      caption="Shares with their usage"
      items={shares}
      keyOf={({ name }) => name}
      columns={[
        { title: 'Share', cell: ({ name }) => <a href={linkTo('shares', name)}>{name}</a> },
        { title: 'Volume', cell: ({ volume }) => <a href={linkTo('volumes', volume)}>{volume}</a> },
        { title: 'Used', isNumber: true, cell: (share) => <ShareUse share={share} /> },
        sizeColumn('Size', ({ sizeBytes }) => sizeBytes),
        {
          title: 'Clients',
          isExtra: true,
          cell: ({ allow }) => (allow.length === 0 ? 'none' : <span class="long">{allow.join(', ')}</span>),
        },
        { title: 'State', cell: (share) => <ShareState share={share} /> },
      ]}
    />
  );
}

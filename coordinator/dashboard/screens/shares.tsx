// All shares with their usage, and the form that creates one.
import type { ShareView } from '../../api/views/share-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { Listing } from '../components/elements/listing.tsx';
import { ShareState, ShareUse } from '../components/elements/state-badges.tsx';
import { Table } from '../components/elements/table.tsx';
import { ListTitle } from '../components/forms/list-title.tsx';
import { ShareForm } from '../components/shares/share-form.tsx';
import { sizeColumn } from '../components/space/space-bar.tsx';

export function SharesScreen() {
  return (
    <>
      <ListTitle
        text="Shares"
        label="Create share"
        needs="operator"
        form={(close) => <ShareForm existing={null} onClose={close} />}
      />
      <Listing
        question={questions.shares}
        file="shares"
        nothing="No shares. A share is a directory with its own size limit and list of clients."
      >
        {(shares) => <Shares shares={shares} />}
      </Listing>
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

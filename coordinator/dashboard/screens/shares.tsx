// All shares with their usage, and the form that creates one.
import { shareFields } from '../../columns/shares.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { Listing } from '../components/elements/listing.tsx';
import { Table } from '../components/elements/table.tsx';
import { ListTitle } from '../components/forms/list-title.tsx';
import { NewShare } from '../components/shares/share-form.tsx';

export function SharesScreen() {
  return (
    <>
      <ListTitle
        text="Shares"
        label="Create share"
        needs="operator"
        form={(close) => <NewShare onClose={close} />}
      />
      <Listing
        question={questions.shares}
        file={['shares', shareFields]}
        nothing="No shares. A share is a directory with its own size limit and list of clients."
      >
        {(shares) => (
          <Table
            caption="Shares with their usage"
            items={shares}
            fields={shareFields}
            looks={{ share: { cell: ({ name }) => <a href={linkTo('shares', name)}>{name}</a> } }}
            onPhone={['used', 'size']}
          />
        )}
      </Listing>
    </>
  );
}

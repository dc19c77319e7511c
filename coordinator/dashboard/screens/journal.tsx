// The journal: decisions, plans, orders, their outcomes and user requests, newest first.
import type { JournalView } from '../../api/views/journal-view.ts';
import { journalFields } from '../../columns/plans.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { ChoiceFilter, TimeFilter, timeRangeOf } from '../components/forms/filter.tsx';
import { JournalLines } from '../components/plans/journal-lines.tsx';

type Event = JournalView['items'][number]['event'];

const eventWords: Readonly<Record<Event, string>> = {
  decided: 'decisions',
  'plan-written': 'plans created',
  approved: 'approvals',
  'order-sent': 'orders',
  outcome: 'results',
  'step-done': 'steps done',
  'step-failed': 'steps failed',
  'plan-paused': 'plans paused',
  'plan-resumed': 'plans resumed',
  'plan-stopping': 'plans stopping',
  'plan-ended': 'plans ended',
  'policy-set': 'policy changes',
  'cluster-set': 'cluster settings',
  'cluster-declared': 'declarations',
  'server-joined': 'servers joined',
  'server-retired': 'servers retired',
  'finding-began': 'new findings',
  'finding-ended': 'resolved findings',
  'finding-muted': 'findings muted',
  'finding-unmuted': 'findings unmuted',
  'share-set': 'share changes',
  'join-token-made': 'join tokens created',
  'join-token-revoked': 'join tokens revoked',
  'key-replaced': 'keys replaced',
  'scrub-began': 'scrubs started',
  'scrub-ended': 'scrubs ended',
  'coordinators-set': 'coordinators changed',
  'backed-up': 'backups',
  restored: 'restores',
};

export function JournalScreen() {
  const [filters] = useFilters();
  const { event = '', volume = '', server = '', all = '' } = filters;
  const range = timeRangeOf(filters);
  const about = volume || server;
  return (
    <>
      <Title text="Journal">
        <p class="facts">
          {about !== '' && (
            <span>
              only {about} <a href={linkTo('journal', null, { event })}>show all</a>
            </span>
          )}
          <TimeFilter />
          <ChoiceFilter name="event" label="Event" choices={eventWords} />
          {event === '' && (
            <ChoiceFilter
              name="all"
              label="Details"
              choices={{ true: 'With all details' }}
              none="Important events"
            />
          )}
        </p>
      </Title>
      <Listing
        key={JSON.stringify(filters)}
        question={questions.journal}
        filters={{ event, volume, server, ...range, brief: event === '' && all === '', limit: 50 }}
        file={['events', journalFields]}
        nothing={Object.keys(filters).length === 0 ? 'No events yet.' : 'No matching events.'}
      >
        {(entries) => <JournalLines entries={entries} />}
      </Listing>
    </>
  );
}

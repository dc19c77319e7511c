// Join tokens and API tokens.
import { useState } from 'preact/hooks';
import { shellWord } from '../../../shared/lib/shell-word.ts';
import type { JoinTokenView, NewJoinTokenView } from '../../api/views/join-token-view.ts';
import type { TokenView } from '../../api/views/token-view.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { NewToken } from '../components/cluster/new-token.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { Action, DeleteAction } from '../components/forms/action.tsx';

export function AccessScreen() {
  return (
    <>
      <Title text="Access" />
      <Section title="Join tokens">
        <NewServer />
        <Answered to={useAnswer(questions.joinTokens())}>
          {({ items }) => (items.length === 0 ? null : <JoinTokens tokens={items} />)}
        </Answered>
      </Section>
      <Section title="API tokens">
        <NewToken />
        <Answered to={useAnswer(questions.tokens())}>{({ items }) => <Tokens tokens={items} />}</Answered>
      </Section>
    </>
  );
}

/** The maximum of the API. */
const mostUses = 1_000;

/** The text of a token is shown only once. */
function NewServer() {
  const [made, setMade] = useState<NewJoinTokenView | null>(null);
  const [uses, setUses] = useState('1');
  return (
    <>
      <p class="actions">
        <label>
          Servers{' '}
          <input
            type="number"
            min={1}
            max={mostUses}
            value={uses}
            onInput={({ currentTarget }) => setUses(currentTarget.value)}
          />
        </label>
        <Action path="/v1/join-tokens" body={{ uses: Number(uses) || 1 }} needs="admin" onDone={setMade}>
          Create join token
        </Action>
        <small>valid for 1 hour</small>
      </p>
      {made !== null && (
        <div class="made">
          <p>Run this command as root on each server. Copy it now: the token is not shown again.</p>
          <pre>echo {shellWord(made.token)} | mortar-agent join -</pre>
        </div>
      )}
    </>
  );
}

function JoinTokens({ tokens }: { tokens: readonly JoinTokenView[] }) {
  return (
    <Table
      caption="Join tokens"
      items={tokens}
      keyOf={({ id }) => id}
      columns={[
        { title: 'Server', cell: ({ server }) => server ?? 'any new server' },
        { title: 'Uses left', isNumber: true, cell: ({ usesLeft }) => usesLeft },
        { title: 'Expires', cell: ({ expiresAt }) => <Ago at={expiresAt} /> },
        { title: 'Created by', isExtra: true, cell: ({ madeBy }) => madeBy },
        {
          title: 'Action',
          isNumber: true,
          cell: ({ id }) => (
            <DeleteAction
              label="Revoke"
              path={`/v1/join-tokens/${id}`}
              needs="admin"
              question="Revoke this join token?"
            />
          ),
        },
      ]}
    />
  );
}

function Tokens({ tokens }: { tokens: readonly TokenView[] }) {
  return (
    <Table
      caption="API tokens"
      nothing="No API tokens."
      items={tokens}
      keyOf={({ id }) => id}
      columns={[
        { title: 'Name', cell: ({ name }) => name },
        { title: 'Role', cell: ({ role }) => role },
        { title: 'Expires', cell: ({ expiresAt }) => <Ago at={expiresAt} /> },
        { title: 'Created by', isExtra: true, cell: ({ createdBy }) => createdBy },
        {
          title: 'Action',
          isNumber: true,
          cell: ({ id, name }) => (
            <DeleteAction
              label="Revoke"
              path={`/v1/tokens/${id}`}
              needs="admin"
              question={`Revoke ${name}? Programs that use it lose access.`}
            />
          ),
        },
      ]}
    />
  );
}

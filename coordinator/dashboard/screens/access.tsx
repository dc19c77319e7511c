// Join tokens and API tokens.
import type { JoinTokenView } from '../../api/views/join-token-view.ts';
import type { TokenView } from '../../api/views/token-view.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { NewToken } from '../components/cluster/new-token.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { DeleteAction } from '../components/forms/action.tsx';
import { NewJoinToken } from '../components/servers/add-server.tsx';

export function AccessScreen() {
  return (
    <>
      <Title text="Access" />
      <Section title="Join tokens">
        <NewJoinToken />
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

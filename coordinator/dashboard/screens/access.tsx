// Join tokens and API tokens.
import type { JoinTokenView } from '../../api/views/join-token-view.ts';
import type { ListedToken } from '../../api/views/token-view.ts';
import { joinTokenFields, tokenFields } from '../../columns/access.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { NewToken } from '../components/cluster/new-token.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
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
          {({ items }) => <JoinTokens tokens={items} />}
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
      fields={joinTokenFields}
      looks={{ id: false }}
      onPhone={['uses-left', 'expires']}
      action={({ id }) => (
        <DeleteAction
          label="Revoke"
          path={`/v1/join-tokens/${id}`}
          needs="admin"
          question="Revoke this join token?"
        />
      )}
    />
  );
}

function Tokens({ tokens }: { tokens: readonly ListedToken[] }) {
  return (
    <Table
      caption="API tokens"
      nothing="No API tokens."
      items={tokens}
      keyOf={({ id }) => id}
      fields={tokenFields}
      looks={{ id: false }}
      onPhone={['role']}
      action={({ id, name }) => (
        <DeleteAction
          label="Revoke"
          path={`/v1/tokens/${id}`}
          needs="admin"
          question={`Revoke ${name}? Programs that use it lose access.`}
        />
      )}
    />
  );
}

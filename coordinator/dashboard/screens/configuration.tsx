// The configuration of one host, part by part, and its differences.
import { describePart, driftWords } from '../../../shared/model/configuration/describe-part.ts';
import { partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import type { ConfigurationView } from '../../api/views/configuration-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Since } from '../components/elements/quantities.tsx';
import { PartBadge, TakenBadge } from '../components/elements/state-badges.tsx';

type Content = NonNullable<ConfigurationView['wanted']>['content'];

export function ConfigurationScreen({ name }: { name: string }) {
  return (
    <Answered to={useAnswer(questions.configuration(name))}>
      {(configuration, at) => {
        const { wanted, isTaken, behindMs, differences } = configuration;
        if (wanted === null) return <Undeclared name={name} />;
        return (
          <>
            <Title text={`Configuration of ${name}`}>
              <TakenBadge isTaken={isTaken} />
            </Title>
            <p class="facts">
              <span>generation {wanted.generation}</span>
              {behindMs !== null && (
                <span>
                  pending <Since at={at - behindMs} />
                </span>
              )}
              <span>manual changes are {driftWords[wanted.content.drift]}</span>
              <a href={linkTo('servers', name)}>server</a>
            </p>
            {differences.map(({ sentence }) => (
              <p key={sentence} class="card sentence">
                {sentence}
              </p>
            ))}
            <Parts content={wanted.content} taken={configuration.taken} />
          </>
        );
      }}
    </Answered>
  );
}

function Undeclared({ name }: { name: string }) {
  return (
    <>
      <Title text={`Configuration of ${name}`} />
      <Nothing>
        {name} is not declared: it receives no configuration. To declare it, add it to{' '}
        <code>cluster.toml</code> and <a href={linkTo('configuration')}>apply it</a>.
      </Nothing>
    </>
  );
}

function Parts({ content, taken }: { content: Content; taken: ConfigurationView['taken'] }) {
  return (
    <>
      {partKinds.map((kind) => {
        const part = describePart(kind, content);
        if (part === null) return null;
        const is = taken?.parts[kind];
        return (
          <Section key={kind} title={part.title} aside={is && <PartBadge state={is.state} />}>
            {is?.problem && <p class="refusal">{is.problem}</p>}
            {is && is.difference.length > 0 && <pre class="difference">{is.difference.join('\n')}</pre>}
            <pre>{part.details.join('\n')}</pre>
          </Section>
        );
      })}
    </>
  );
}

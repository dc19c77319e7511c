// The configuration of one host, part by part, and its differences.
import { describePart, driftWords } from '../../../shared/model/configuration/describe-part.ts';
import { partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import type { ConfigurationView } from '../../api/views/configuration-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';

type Content = NonNullable<ConfigurationView['wanted']>['content'];

export function ConfigurationScreen({ name }: { name: string }) {
  return (
    <Answered to={useAnswer(questions.configuration(name))} name={name}>
      {(configuration) => {
        const { wanted, standing, differences } = configuration;
        if (wanted === null) return <Undeclared name={name} />;
        return (
          <>
            <Title text={`Configuration of ${name}`}>
              <State of={standing} isExplained />
            </Title>
            <p class="facts">
              <span>generation {wanted.generation}</span>
              <span>manual changes are {driftWords[wanted.content.drift]}</span>
              {configuration.isTaken !== null && <a href={linkTo('servers', name)}>server</a>}
            </p>
            {differences.map(({ sentence }) => (
              <p key={sentence} class="card sentence">
                {sentence}
              </p>
            ))}
            <Parts content={wanted.content} {...configuration} />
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

function Parts({ content, taken, parts }: { content: Content } & Pick<ConfigurationView, 'taken' | 'parts'>) {
  return (
    <>
      {partKinds.map((kind) => {
        const part = describePart(kind, content);
        if (part === null) return null;
        const is = taken?.parts[kind];
        return (
          <Section
            key={kind}
            title={part.title}
            aside={<State of={parts.find((each) => each.kind === kind)?.standing ?? null} />}
          >
            {is?.problem && <p class="refusal">{is.problem}</p>}
            {is && is.difference.length > 0 && <pre class="difference">{is.difference.join('\n')}</pre>}
            <pre>{part.details.join('\n')}</pre>
          </Section>
        );
      })}
    </>
  );
}

// The policy of a volume, and the default policy of all others.
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered } from '../components/elements/answered.tsx';
import { Title } from '../components/elements/headings.tsx';
import { PolicyForm, PolicyReset } from '../components/volumes/policy-form.tsx';

export function DefaultPolicyScreen() {
  const settings = useAnswer(questions.policySettings());
  const cluster = useAnswer(questions.cluster());
  return (
    <>
      <Title text="Policy">
        <small>for all volumes without their own policy</small>
      </Title>
      <Answered to={settings}>
        {({ items }) => (
          <Answered to={cluster}>
            {({ defaults }) => (
              <PolicyForm volume={null} policy={defaults} version={cluster.version} settings={items} />
            )}
          </Answered>
        )}
      </Answered>
    </>
  );
}

export function PolicyScreen({ name }: { name: string }) {
  const settings = useAnswer(questions.policySettings());
  const policy = useAnswer(questions.policy(name));
  return (
    <>
      <Title text={`Policy of ${name}`}>
        <a href={linkTo('volumes', name)}>View volume</a>
      </Title>
      <Answered to={settings}>
        {({ items }) => (
          <Answered to={policy}>
            {({ policy: present, isDefault }) => (
              <>
                {isDefault ? (
                  <p class="fine">
                    {name} uses the <a href={linkTo('policy')}>default policy</a>. If you save a change, it
                    gets its own policy.
                  </p>
                ) : (
                  <PolicyReset volume={name} version={policy.version} />
                )}
                <PolicyForm volume={name} policy={present} version={policy.version} settings={items} />
              </>
            )}
          </Answered>
        )}
      </Answered>
    </>
  );
}

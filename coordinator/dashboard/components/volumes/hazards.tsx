// The known bugs of GlusterFS that apply to a volume. Each opens to show what Mortar does and what an operator can do.
import type { HazardView } from '../../../api/views/hazard-view.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Answered } from '../elements/answered.tsx';
import { Badge } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Path, Sentence } from '../elements/text.tsx';

export function Hazards({ volume }: { volume: string }) {
  return (
    <Section title="Known risks" aside={<small>what bugs of GlusterFS could do to this volume</small>}>
      <Answered to={useAnswer(questions.risks(volume))}>
        {({ items }) => (
          <div>
            {items.map((hazard) => (
              <Hazard key={hazard.id} hazard={hazard} />
            ))}
          </div>
        )}
      </Answered>
    </Section>
  );
}

function Hazard({ hazard }: { hazard: HazardView }) {
  const { id, versions, trigger, harm, response, advice, guide, obstacles } = hazard;
  return (
    <details class="hazard">
      <summary>
        {trigger} <b>{harm}</b> {obstacles.length > 0 && <Badge tone="warning">blocking</Badge>}
      </summary>
      {obstacles.map(({ sentence }) => (
        <Sentence key={sentence} text={sentence} />
      ))}
      <p>
        <b>What Mortar does:</b> {response}
      </p>
      <p>
        <b>What you can do:</b> {advice}{' '}
        {guide && (
          <>
            See “{guide.heading}” in <Path of={guide.path} />.
          </>
        )}
      </p>
      <p class="fine">
        {id}
        {versions && `, GlusterFS ${versions}`}
      </p>
    </details>
  );
}

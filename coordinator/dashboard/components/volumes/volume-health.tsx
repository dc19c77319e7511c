// The health of a volume: its bricks and copies, the required actions, and its plans in progress.
import type { VolumeView } from '../../../api/views/volume-view.ts';
import { findingsAbout, problemsIn } from '../../client/problems.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { linkToTab } from '../../client/volume-tabs.ts';
import { Answered } from '../elements/answered.tsx';
import { State } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { ProblemList } from '../findings/problem-list.tsx';
import { WorkList } from '../plans/work-list.tsx';

/** More would push the mount command far down on a phone. */
const shownProblems = 3;

export function VolumeHealth({ volume }: { volume: VolumeView }) {
  const { name, shape, bricksUp, decision } = volume;
  const plans = useAnswer(questions.plans({ volume: name, open: true })).value?.items ?? [];
  const heals = useAnswer(questions.heals(name)).value?.items[0];
  const proposals = plans.filter(({ status }) => status === 'proposed');
  return (
    <Section title="Health" aside={<a href={linkTo('findings')}>All findings</a>}>
      <p class="facts">
        <a href={linkToTab(name, 'bricks')}>
          bricks up: {bricksUp.up} of {shape.bricks}
          {bricksUp.unknown > 0 && `, ${bricksUp.unknown} unknown`}
        </a>
        {heals !== undefined && <a href={linkToTab(name, 'protection')}>pending heals</a>}
        {decision !== null && (
          <span>
            <a href={linkToTab(name, 'capacity')}>expansion:</a> <State of={volume.growthStanding} />
          </span>
        )}
      </p>
      <Answered to={useAnswer(questions.health())}>
        {({ findings, counts }) => {
          const problems = problemsIn(findingsAbout(volume, findings), proposals);
          // The health has only the first findings of a cluster with many.
          const isComplete = counts.unlisted === undefined && problems.length <= shownProblems;
          return (
            <div>
              <ProblemList problems={problems.slice(0, shownProblems)} />
              <WorkList plans={plans.filter(({ status }) => status !== 'proposed')} />
              {!isComplete && <p class="fine">Not all findings are listed here.</p>}
              {isComplete && problems.length === 0 && (
                <p class="fine">No critical findings, warnings or pending approvals for this volume.</p>
              )}
            </div>
          );
        }}
      </Answered>
    </Section>
  );
}

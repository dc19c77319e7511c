// The scrub of a volume: when its copies were last proved equal, the comparison in progress, and the differences.
import { counted } from '../../../../shared/lib/counted.ts';
import type { ScrubView } from '../../../api/views/scrub-view.ts';
import { differenceFields } from '../../../columns/volumes.ts';
import { questions } from '../../client/questions.ts';
import { repairPlanFor } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { State } from '../elements/badge.tsx';
import { Section } from '../elements/headings.tsx';
import { Ago, Duration, Size } from '../elements/quantities.tsx';
import { Table } from '../elements/table.tsx';
import { Linked, Path, Remark, Sentence } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';
import { Progress } from '../plans/progress.tsx';

const shownAtOnce = 10;

/** A volume without copies has this section only after a crash. */
export function Scrub({ volume, hasCopies }: { volume: string; hasCopies: boolean }) {
  const scrub = useAnswer(questions.scrub(volume)).value;
  if (!scrub || (!hasCopies && scrub.unknowns.length === 0)) return null;
  const { running, obstacle, verdict, differences, canAccept } = scrub;
  const path = `/v1/volumes/${encodeURIComponent(volume)}/scrub` as const;
  return (
    <Section title="Scrub" aside={<State of={scrub.standing} />}>
      <div class="scrub">
        {hasCopies && <Proof scrub={scrub} />}
        {running !== null && <Running running={running} />}
        {verdict !== 'none' && <Sentence text={`Last result: ${scrub.sentence}`} />}
        {scrub.unknowns.map((text) => (
          <p key={text} class="long">
            Unknown: <Linked text={text} />
          </p>
        ))}
        {differences.length > 0 && <Differences scrub={scrub} />}
        {hasCopies && obstacle !== null && <Remark text={`Cannot scrub: ${obstacle}`} />}
        <div class="actions">
          {running === null && obstacle === null && (
            <>
              <Action path={path} body={{}}>
                Compare metadata
              </Action>
              <Action path={path} body={{ readsContent: true }}>
                Compare content
              </Action>
            </>
          )}
          {running?.canCancel && (
            <Action method="DELETE" path={path} body={{}} question="Discard its progress?">
              Cancel scrub
            </Action>
          )}
          {canAccept && (
            <Action
              method="PATCH"
              path={path}
              body={{ isAccepted: true }}
              question="End the finding without a proof?"
            >
              Accept
            </Action>
          )}
        </div>
      </div>
    </Section>
  );
}

function Proof({ scrub: { volume, proved, next } }: { scrub: ScrubView }) {
  const when = (at: number | null) => (at === null ? 'never' : <Ago at={at} />);
  return (
    <p class="facts">
      <span>metadata proved equal: {when(proved.metadataAt)}</span>
      <span>content proved equal: {when(proved.contentAt)}</span>
      <a href={linkTo('policy', volume)}>next scrub: {next === null ? 'none' : <Ago at={next.at} />}</a>
    </p>
  );
}

function Running({ running }: { running: NonNullable<ScrubView['running']> }) {
  const { extent, percent, names, bytes, timeLeftMs, whyPaused } = running;
  return (
    <>
      <Sentence text={whyPaused === null ? `Comparing ${extent}` : `Paused: ${whyPaused}`} />
      <Progress share={percent / 100} label="Progress of the scrub" />
      <p class="facts">
        <span>{percent}%</span>
        <span>{counted(names, 'name')}</span>
        {bytes > 0 && <Size bytes={bytes} />}
        {timeLeftMs !== null && (
          <strong>
            about <Duration ms={timeLeftMs} /> left
          </strong>
        )}
      </p>
    </>
  );
}

function Differences({ scrub: { volume, differences, differing, lists } }: { scrub: ScrubView }) {
  return (
    <>
      <Table
        caption="Differences"
        items={differences}
        atOnce={shownAtOnce}
        fields={differenceFields}
        onPhone={['difference', 'outliers']}
      />
      {differences.length < differing &&
        lists.map(({ server, path }) => (
          <p key={`${server} ${path}`} class="fine">
            All paths, on {server}: <Path of={path} />
          </p>
        ))}
      <div>
        <PlanPreview choices={[repairPlanFor('copies-differ', volume, 'Preview repair')]} />
      </div>
    </>
  );
}

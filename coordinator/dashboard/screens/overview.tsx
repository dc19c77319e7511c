// The overview: what is wrong, since when, what resolves it, and when it is over. Then volumes, capacity, servers and events.
import { useEffect, useState } from 'preact/hooks';
import { counted } from '../../../shared/lib/counted.ts';
import type { HealthView } from '../../api/views/health-view.ts';
import type { ListedPlan } from '../../api/views/plan-view.ts';
import { problemsIn } from '../client/problems.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { ClusterFigures } from '../components/cluster/cluster-figures.tsx';
import { Coordinators } from '../components/cluster/coordinators.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Section } from '../components/elements/headings.tsx';
import { Since } from '../components/elements/quantities.tsx';
import { Linked } from '../components/elements/text.tsx';
import { ProblemList } from '../components/findings/problem-list.tsx';
import { JournalLines } from '../components/plans/journal-lines.tsx';
import { WorkList } from '../components/plans/work-list.tsx';
import { HowToJoin } from '../components/servers/how-to-join.tsx';
import { ServerMap } from '../components/servers/server-map.tsx';
import { Capacity, useDays } from '../components/space/capacity.tsx';
import { VolumeTable } from '../components/volumes/volume-table.tsx';

/** The overview shows only the first ones. Their own screens show all. */
const shownProblems = 5;
const shownVolumes = 8;
const shownEvents = 8;

export function OverviewScreen() {
  const health = useAnswer(questions.health());
  const plans = useAnswer(questions.plans({ open: true }));
  const capacity = useAnswer(questions.capacity(useDays()));
  const servers = useAnswer(questions.serverMap());
  const volumes = useAnswer(questions.volumes({ order: 'out-of-space', limit: shownVolumes }));
  const events = useAnswer(questions.journal({ brief: true, limit: shownEvents }));
  // A map of a thousand servers takes long to draw.
  const areVolumesShown = useLater(volumes.value !== null || volumes.refusal !== null);
  const open = plans.value?.items ?? [];
  const running = open.filter(({ status }) => status !== 'proposed');
  return (
    <Answered to={health}>
      {(value) => (
        <>
          <Status health={value} />
          <ClusterFigures
            health={value}
            capacity={capacity.value}
            first={volumes.value === null ? undefined : (volumes.value.items[0] ?? null)}
          />
          <div class="columns">
            <div>
              <ActionRequired health={value} plans={open} />
              <Section title="Volumes" aside={<a href={linkTo('volumes')}>All volumes</a>}>
                <Answered to={volumes}>{({ items }) => <VolumeTable volumes={items} isBrief />}</Answered>
              </Section>
              <Capacity capacity={capacity} />
            </div>
            <div>
              <Section title="In progress" aside={<a href={linkTo('plans')}>All plans</a>}>
                {running.length === 0 ? (
                  <p class="fine">No plans in progress.</p>
                ) : (
                  <WorkList plans={running} />
                )}
              </Section>
              <Section title="Servers" aside={<a href={linkTo('servers')}>All servers</a>}>
                {areVolumesShown ? (
                  <Answered to={servers}>{({ items }) => <ServerMap servers={items} />}</Answered>
                ) : (
                  <p class="loading">Loading …</p>
                )}
              </Section>
              {value.coordinators && <Coordinators group={value.coordinators} />}
              <Section title="Recent events" aside={<a href={linkTo('journal')}>All events</a>}>
                <Answered to={events}>
                  {({ items }) =>
                    items.length === 0 ? (
                      <p class="fine">No events yet.</p>
                    ) : (
                      <JournalLines entries={items} isBrief />
                    )
                  }
                </Answered>
              </Section>
            </div>
          </div>
        </>
      )}
    </Answered>
  );
}

/** Becomes true one frame after `isReady`, so what follows does not delay the first view. */
function useLater(isReady: boolean): boolean {
  const [isLater, setLater] = useState(false);
  useEffect(() => {
    if (isReady) setLater(true);
  }, [isReady]);
  return isLater;
}

function Status({ health: { standing, counts, maintenance } }: { health: HealthView }) {
  const { word, notes, severity, since } = standing;
  const { critical, warning } = counts.findings;
  return (
    <header class={`status ${severity}`}>
      <h1>{word}</h1>
      <p class="facts">
        {since !== null && critical + warning > 0 && (
          <span>
            <Since at={since} />
          </span>
        )}
        {notes.map((note) => (
          <span key={note}>
            {note === 'maintenance' ? <Linked text={`Maintenance: ${maintenance?.sentence}`} /> : note}
          </span>
        ))}
        {maintenance?.reason != null && <span class="long">Reason: {maintenance.reason}</span>}
        {counts.plans.proposed > 0 && <span>{counted(counts.plans.proposed, 'plan')} pending approval</span>}
      </p>
    </header>
  );
}

function ActionRequired({ health, plans }: { health: HealthView; plans: readonly ListedPlan[] }) {
  const { findings, counts } = health;
  const proposals = plans.filter(({ status }) => status === 'proposed');
  const problems = problemsIn(findings, proposals);
  const rest = problems.length - shownProblems;
  const isComplete = counts.unlisted === undefined && proposals.length >= counts.plans.proposed;
  const isAutomatic =
    isComplete &&
    problems.length > 0 &&
    problems.every(({ finding, plan }) => plan === null && finding?.isAutomatic === true);
  return (
    <Section
      title={isAutomatic ? 'No action required' : 'Action required'}
      aside={
        <a href={linkTo('findings')}>
          {rest > 0 ? `${isComplete ? '' : 'At least '}${rest} more` : 'All findings'}
        </a>
      }
    >
      {problems.length === 0 ? (
        <p class="fine">
          {counts.servers.total === 0 ? (
            <HowToJoin />
          ) : (
            'No critical findings, warnings or pending approvals.'
          )}
        </p>
      ) : (
        <ProblemList problems={problems.slice(0, shownProblems)} />
      )}
    </Section>
  );
}

// One volume, in tabs. The first has the everyday: space, health and how to mount it.

import type { ComponentChildren } from 'preact';
import { counted } from '../../../shared/lib/counted.ts';
import { furtherReasons } from '../../../shared/model/volume/volume-words.ts';
import type { VolumeView } from '../../api/views/volume-view.ts';
import { quotaFields } from '../../columns/volumes.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { linkToTab, tabIn, type VolumeTab, volumeTabNames, volumeTabs } from '../client/volume-tabs.ts';
import { Answered } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Table } from '../components/elements/table.tsx';
import { Reasons, Sentence } from '../components/elements/text.tsx';
import { Performance } from '../components/load/performance.tsx';
import { Candidates } from '../components/plans/candidates.tsx';
import { PlanActions } from '../components/plans/plan-actions.tsx';
import { JobFacts } from '../components/plans/progress.tsx';
import { Usage } from '../components/space/usage.tsx';
import { UseChart } from '../components/space/use-chart.tsx';
import { VolumeSpace } from '../components/space/volume-space.tsx';
import { Hazards } from '../components/volumes/hazards.tsx';
import { Heals } from '../components/volumes/heals.tsx';
import { LastExpansions } from '../components/volumes/last-expansions.tsx';
import { Replicas } from '../components/volumes/replicas.tsx';
import { Scrub } from '../components/volumes/scrub.tsx';
import { Snapshots } from '../components/volumes/snapshots.tsx';
import { SubvolumeTable } from '../components/volumes/subvolume-table.tsx';
import { VolumeAccess } from '../components/volumes/volume-access.tsx';
import { BrickReplacement, VolumeChanges } from '../components/volumes/volume-changes.tsx';
import { VolumeHealth } from '../components/volumes/volume-health.tsx';
import {
  VolumeClients,
  VolumeMount,
  VolumeOptions,
  VolumeStatus,
} from '../components/volumes/volume-settings.tsx';

const contents: Readonly<Record<VolumeTab, (volume: VolumeView) => ComponentChildren>> = {
  summary: (volume) => (
    <>
      <VolumeSpace volume={volume} />
      <LastExpansions volumes={[volume]} />
      <div class="pair">
        <VolumeHealth volume={volume} />
        <VolumeMount volume={volume} />
      </div>
      <Section title="Usage and forecast">
        <UseChart volume={volume} />
      </Section>
      <VolumeAccess volume={volume} />
      <VolumeClients volume={volume} />
    </>
  ),
  capacity: (volume) => (
    <>
      <Decision volume={volume} />
      <Table
        caption="Quotas of directories"
        isSection
        items={volume.directoryQuotas}
        fields={quotaFields}
        onPhone={['used', 'quota']}
      />
      <Usage volume={volume.name} />
    </>
  ),
  bricks: (volume) => (
    <Section title="Subvolumes" aside={<small>fullest first</small>}>
      <SubvolumeTable volume={volume} />
      <BrickReplacement volume={volume} />
    </Section>
  ),
  protection: ({ name, kind, replicas }) => (
    <>
      <Heals volume={name} />
      <Scrub volume={name} hasCopies={kind !== 'distribute'} />
      <Snapshots volume={name} />
      <Replicas replicas={replicas} />
      <Hazards volume={name} />
    </>
  ),
  performance: ({ name }) => <Performance of={{ volume: name }} nothing="No load has been measured yet." />,
  settings: (volume) => (
    <>
      <VolumeOptions volume={volume} />
      <VolumeStatus volume={volume} />
    </>
  ),
};

export function VolumeScreen({ name }: { name: string }) {
  const [filters] = useFilters();
  const tab = tabIn(filters);
  return (
    <Answered to={useAnswer(questions.volume(name))} name={name}>
      {(volume) => (
        <>
          <Title text={name}>
            <p class="facts">
              <span>{shapeOf(volume)}</span>
              <span>
                <State of={volume.standing} /> {volume.condition?.sentence}
              </span>
              <a href={linkTo('policy', name)}>policy mode: {volume.mode}</a>
              <a href={linkTo('journal', null, { volume: name })}>journal</a>
            </p>
          </Title>
          <nav class="tabs" aria-label="Parts of the volume">
            {volumeTabNames.map((each) => (
              <a key={each} href={linkToTab(name, each)} aria-current={each === tab ? 'page' : undefined}>
                {volumeTabs[each]}
              </a>
            ))}
          </nav>
          <div class="tab" key={tab}>
            {contents[tab](volume)}
          </div>
        </>
      )}
    </Answered>
  );
}

function Decision({ volume }: { volume: VolumeView }) {
  const { decision } = volume;
  const plans = useAnswer(questions.plans({ volume: volume.name, open: true })).value?.items;
  const plan = plans?.[0];
  if (decision === null) return null;
  const { kind, sentence, candidates } = decision;
  const reasons = furtherReasons(decision);
  return (
    <Section title="Expansion status" aside={<State of={volume.growthStanding} />}>
      <Sentence text={sentence} />
      {reasons.length > 0 && <Reasons of={reasons} isLinked />}
      {plan?.job && (
        <p class="facts">
          <JobFacts job={plan.job} />
        </p>
      )}
      {plan !== undefined && <PlanActions plan={plan} />}
      {/* If something else blocks the change, the slots do not matter. The screen of a plan has its own. */}
      {kind !== 'blocked' && plan === undefined && <Candidates candidates={candidates} />}
      <VolumeChanges volume={volume} />
    </Section>
  );
}

/** Returns `2 subvolumes (replica 3)`. */
function shapeOf({ kind, shape }: VolumeView): string {
  const { replicaCount, arbiterCount, disperseCount, redundancyCount, subvolumes } = shape;
  const set = {
    distribute: 'distributed',
    replicate: `replica ${replicaCount}`,
    arbiter: `replica ${replicaCount}, ${counted(arbiterCount, 'arbiter')}`,
    disperse: `disperse ${disperseCount}, redundancy ${redundancyCount}`,
  }[kind];
  return `${counted(subvolumes, 'subvolume')} (${set})`;
}

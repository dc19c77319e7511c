// Connectivity between servers, and conclusions from it. For a large cluster, only failed probes are shown.
import { counted } from '../../../shared/lib/counted.ts';
import type { MeshView, ObserverView } from '../../api/views/mesh-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered, Nothing } from '../components/elements/answered.tsx';
import { Badge } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { Linked, Sentence } from '../components/elements/text.tsx';
import { HowToJoin } from '../components/servers/how-to-join.tsx';
import { MeshMatrix, reachOf } from '../components/servers/mesh-matrix.tsx';

/** With more columns, the table is unreadable. */
const mostInMatrix = 40;

export function MeshScreen() {
  const all = useAnswer(questions.mesh({ limit: mostInMatrix }));
  return (
    <>
      <Title text="Mesh">
        <small>connectivity between servers on the storage network</small>
      </Title>
      <Answered to={all}>
        {(mesh) =>
          mesh.items.length === 0 ? (
            <Nothing>
              <HowToJoin />
            </Nothing>
          ) : (
            <>
              <Conclusions mesh={mesh} />
              <Section title="Failed connections">
                <Listing
                  question={questions.mesh}
                  filters={{ trouble: true }}
                  nothing="All probed servers respond."
                >
                  {(observers, at) => <FailedTable observers={observers} at={at} />}
                </Listing>
              </Section>
              {mesh.next === null && (
                <Section title="Connectivity matrix">
                  <MeshMatrix observers={troubleFirst(mesh.items)} />
                </Section>
              )}
            </>
          )
        }
      </Answered>
    </>
  );
}

function Conclusions({ mesh: { conclusions, conclusionCount } }: { mesh: MeshView }) {
  return (
    <>
      {conclusions.map(({ code, subject, sentence }) => (
        <article key={`${code} ${subject} ${sentence}`} class="card">
          <Sentence text={sentence} />
          <p class="fine">
            <a href={linkTo('findings', null, { code })}>{code}</a>
          </p>
        </article>
      ))}
      {conclusionCount > conclusions.length && (
        <p class="fine">and {counted(conclusionCount - conclusions.length, 'more')}</p>
      )}
    </>
  );
}

/** On a phone, only the first columns are visible. */
function troubleFirst(observers: readonly ObserverView[]): ObserverView[] {
  const failures = new Map<string, number>();
  for (const { readings } of observers)
    for (const reading of readings)
      if (reachOf(reading).tone === 'critical')
        failures.set(reading.server, (failures.get(reading.server) ?? 0) + 1);
  return [...observers].sort((a, b) => (failures.get(b.server) ?? 0) - (failures.get(a.server) ?? 0));
}

interface Failure {
  readonly to: string;
  readonly reading: ObserverView['readings'][number];
  readonly from: readonly string[];
}

/** Combines equal results about the same server: an offline one is a single row, not one for each of its peers. */
function failuresIn(observers: readonly ObserverView[]): Failure[] {
  const pairs = observers.flatMap(({ server, readings }) => readings.map((reading) => ({ server, reading })));
  const groups = Map.groupBy(pairs, ({ reading }) => `${reading.server} ${reachOf(reading).words}`);
  return [...groups.values()]
    .flatMap((group) => {
      const [first] = group;
      if (first === undefined) return [];
      return [{ to: first.reading.server, reading: first.reading, from: group.map(({ server }) => server) }];
    })
    .sort((a, b) => b.from.length - a.from.length);
}

const shownSources = 3;

function FailedTable({ observers, at }: { observers: readonly ObserverView[]; at: number }) {
  return (
    <Table
      caption="Failed connections"
      items={failuresIn(observers)}
      atOnce={25}
      columns={[
        { title: 'To', cell: ({ to }) => <a href={linkTo('servers', to)}>{to}</a> },
        {
          title: 'State',
          cell: ({ reading }) => <Badge tone={reachOf(reading).tone}>{reachOf(reading).words}</Badge>,
        },
        {
          title: 'From',
          cell: ({ from }) => (
            <>
              {from.length > 1 && `${counted(from.length, 'server')}: `}
              <Linked text={from.slice(0, shownSources).join(', ')} />
              {from.length > shownSources && ` and ${from.length - shownSources} more`}
            </>
          ),
        },
        {
          title: 'Ports',
          isExtra: true,
          cell: ({ reading: { result, closed } }) =>
            [`24007 ${result}`, ...closed.map((each) => `${each.port} ${each.result}`)].join(', '),
        },
        {
          title: 'Last response',
          isNumber: true,
          isExtra: true,
          cell: ({ reading: { answeredAgeMs } }) =>
            answeredAgeMs === null ? 'never' : <Ago at={at - answeredAgeMs} />,
        },
      ]}
    />
  );
}

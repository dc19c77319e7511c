// The finding about bricks that have crashed. It lasts until their copies are proved, also while their servers are offline again.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { hasFailed } from '../../../../shared/model/report/section.ts';
import { mayHeal, whyNotMendable, whyOnlyProposed } from '../../chores/heal-crashes.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterServer,
  serverNamed,
  volumesNamed,
} from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listBricks } from '../../cluster/wording.ts';
import { silenceMs } from '../../pool/mesh/evidence.ts';
import {
  awaitsHeal,
  type CrashedSet,
  crashedSets,
  isFenced,
  isMended,
} from '../../redundancy/crashed-bricks.ts';
import { judgeComparisons } from '../../scrubs/describe-crash.ts';
import { makeFinding } from '../make-finding.ts';

/** After this many seconds of an agent, `section-failed` is a warning. */
const firstBeats = 60;

const causes = {
  crashed: 'crashed',
  outdated: 'returned in an earlier state',
  misplaced: 'served with the files of another brick',
};

/** One for each volume, with the case that asks most of an operator. */
export function crashFindings(state: State, cluster: Cluster): Finding[] {
  const reported = findReported(state, cluster);
  // The first report of an agent that has just started lacks its bricks.
  const unseen = (state.findings ?? []).filter(
    ({ code, subject }) =>
      code === 'brick-crashed' &&
      !reported.some((each) => each.subject === subject) &&
      volumesNamed(cluster, subject)
        .flatMap(bricksOf)
        .some(({ server }) => server?.state.report.sections.bricks.kind === 'failed'),
  );
  const sentence = (name: string): string =>
    `a brick of ${name} crashed, and not all its bricks are reported`;
  return [
    ...reported,
    ...unseen.map(({ code, subject }) => makeFinding(code, subject, sentence(subject), { as: 'waiting' })),
  ];
}

function findReported(state: State, cluster: Cluster): Finding[] {
  return [...Map.groupBy(crashedSets(cluster), ({ volume }) => volume)].map(([{ volume }, sets]) => {
    const crashed = sets.flatMap((set) => set.crashed);
    const bricks = listBricks(crashed.map(({ member }) => member));
    const { as, note } = judge(state, cluster, sets);
    const sentence = `${bricks} ${causes[crashed[0]?.crash.cause ?? 'crashed']}, so recent changes of ${volume.name} may be missing there`;
    const details = { as, SERVER: crashed.find(isFenced)?.server.name };
    return makeFinding('brick-crashed', volume.name, note ? `${sentence}; ${note}` : sentence, details);
  });
}

/**
 * Keeps the findings of the last activation about offline servers until these have reported their bricks. A server that boots answers probes
 * before its agent tells of a crash, and health must not be OK in between. It may also boot before it is seen as offline.
 */
export function untilHeardAgain(findings: Finding[], state: State, cluster: Cluster): Finding[] {
  const isAway = ({ code }: Finding): boolean => code === 'server-dead' || code === 'server-off-bus';
  const last = (state.findings ?? []).filter(
    (finding) => isAway(finding) || finding.code === 'server-silent',
  );
  const booted = cluster.servers
    .filter(
      ({ name, role, state: { isBootUnchecked, beat } }) =>
        isBootUnchecked &&
        role === 'server' &&
        (beat?.sequence ?? 0) < firstBeats &&
        !last.some((each) => isAway(each) && each.subject === name),
    )
    .map(({ name }) => ({ code: 'server-off-bus' as const, subject: name, sentence: describeUnseen(name) }));
  const others = last.filter(({ subject }) => !booted.some((each) => each.subject === subject));
  const held = [...others, ...booted].flatMap(({ code, subject, sentence }) => {
    const server = serverNamed(cluster, subject);
    const hasOther = findings.some(
      (each) =>
        each.code === 'network-split' || ((isAway(each) || each.code === code) && each.subject === subject),
    );
    if (server === undefined || hasOther || isHeard(server, cluster.now)) return [];
    if (!server.isFresh || server.state.report.sections.bricks.kind === 'seen')
      return makeFinding(code, subject, sentence, { SERVER: subject });
    return makeFinding(code === 'server-dead' ? 'server-off-bus' : code, subject, describeUnseen(subject), {
      SERVER: subject,
    });
  });
  // That finding would begin as a mere note.
  const isReplaced = ({ code, subject }: Finding): boolean =>
    code === 'server-silent' && held.some((each) => each.subject === subject);
  return held.length === 0 ? findings : [...findings.filter((finding) => !isReplaced(finding)), ...held];
}

function describeUnseen(server: string): string {
  return `${server} has not reported its bricks since it was offline`;
}

function isHeard({ isFresh, role, state: { beat, beatAt, report } }: ClusterServer, now: number): boolean {
  const { bricks } = report.sections;
  const isLooking =
    role === 'server' &&
    hasFailed(bricks) &&
    bricks.code !== 'never-started' &&
    (beat?.sequence ?? 0) < firstBeats;
  return isFresh && now - (beatAt ?? 0) < silenceMs && !isLooking;
}

function judgeCompared(state: State, sets: readonly CrashedSet[]): { as: string; note: string | null } {
  const judged = judgeComparisons(state, sets);
  const isAfterHeal = judged.as === 'no-survivor' && sets.every(isMended);
  return isAfterHeal ? { as: 'healing', note: null } : judged;
}

function judge(
  state: State,
  cluster: Cluster,
  sets: readonly CrashedSet[],
): { as?: string; note?: string | null } {
  const healable = sets.filter(awaitsHeal);
  const [obstacle] = healable.flatMap((set) => whyNotMendable(cluster, set) ?? []);
  if (obstacle !== undefined)
    return { as: 'waiting', note: `it stays down, and its repair waits: ${obstacle}` };
  const proposed = healable.find((set) => !mayHeal(state, set));
  if (proposed !== undefined)
    return { note: `it stays down: ${whyOnlyProposed(state, proposed) ?? 'the mode is off'}` };
  const [problem] = healable
    .flatMap(({ crashed }) => crashed)
    .flatMap(({ member }) => member.seen?.mending?.problem ?? []);
  if (problem !== undefined)
    return { as: 'waiting', note: `it stays down, and its repair has failed: ${problem}` };
  const compared = sets.filter((set) => !healable.includes(set));
  if (compared.length > 0) return judgeCompared(state, compared);
  return state.intent.isFrozen
    ? { as: 'waiting', note: 'it stays down, and its repair waits: the cluster is frozen' }
    : { as: 'healing', note: 'it stays down until it is repaired' };
}

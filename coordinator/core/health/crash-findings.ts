// The finding about bricks that have crashed. It lasts until their copies are proved, also while their servers are offline again.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import { hasDifferences, markingOf, mayHeal, whyNotMarkable } from '../chores/heal-crashes.ts';
import { bricksOf, type Cluster, type ClusterServer, serverNamed, volumesNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import { silenceMs } from '../pool/mesh/evidence.ts';
import { type CrashedSet, crashedSets } from '../redundancy/crashed-bricks.ts';
import { judgeComparisons } from '../scrubs/describe-crash.ts';
import { makeFinding } from './make-finding.ts';

/** After this many seconds of an agent, `section-failed` is a warning. */
const firstBeats = 60;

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
    const bricks = listBricks(sets.flatMap(({ crashed }) => crashed.map(({ member }) => member)));
    const { as, note } = judge(state, sets);
    const sentence = `${bricks} crashed, so recent changes of ${volume.name} may be missing there`;
    return makeFinding('brick-crashed', volume.name, note ? `${sentence}; ${note}` : sentence, { as });
  });
}

/**
 * Keeps the findings of the last activation about offline servers until these have reported their bricks. A server that boots answers probes
 * before its agent tells of a crash, and health must not be OK in between.
 */
export function untilHeardAgain(findings: Finding[], state: State, cluster: Cluster): Finding[] {
  const isAway = ({ code }: Finding): boolean => code === 'server-dead' || code === 'server-off-bus';
  const last = (state.findings ?? []).filter(
    (finding) => isAway(finding) || finding.code === 'server-silent',
  );
  const held = last.flatMap(({ code, subject, sentence }) => {
    const server = serverNamed(cluster, subject);
    const hasOther = findings.some(
      (each) =>
        each.code === 'network-split' || ((isAway(each) || each.code === code) && each.subject === subject),
    );
    if (server === undefined || hasOther || isHeard(server, cluster.now)) return [];
    if (!server.isFresh || server.state.report.sections.bricks.kind === 'seen')
      return makeFinding(code, subject, sentence, { SERVER: subject });
    const unseen = `${subject} has not reported its bricks since it was offline`;
    return makeFinding(code === 'server-dead' ? 'server-off-bus' : code, subject, unseen, {
      SERVER: subject,
    });
  });
  // That finding would begin as a mere note.
  const isReplaced = ({ code, subject }: Finding): boolean =>
    code === 'server-silent' && held.some((each) => each.subject === subject);
  return held.length === 0 ? findings : [...findings.filter((finding) => !isReplaced(finding)), ...held];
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

function judge(state: State, sets: readonly CrashedSet[]): { as?: string; note?: string | null } {
  const healable = sets.filter(({ survivors }) => survivors.length > 0);
  const proposed = healable.find((set) => !mayHeal(state, set));
  if (proposed !== undefined)
    return {
      note: proposed.doubt ?? (hasDifferences(state, proposed) ? 'the copies differed before' : null),
    };
  const [note] = healable.flatMap((set) => whyNotMarkable(set) ?? markingOf(set)?.problem ?? []);
  if (note !== undefined) return { as: 'waiting', note: `the heal waits: ${note}` };
  if (healable.length < sets.length)
    return judgeComparisons(
      state,
      sets.filter((set) => !healable.includes(set)),
    );
  return state.intent.isFrozen
    ? { as: 'waiting', note: 'the heal waits: the cluster is frozen' }
    : { as: 'healing' };
}

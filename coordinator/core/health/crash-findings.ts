// The finding about bricks that have crashed. It lasts until their copies are proved, also while their servers are offline again.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { hasDifferences, markingOf, mayHeal, whyNotMarkable } from '../chores/heal-crashes.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listBricks } from '../cluster/wording.ts';
import { type CrashedSet, crashedSets } from '../redundancy/crashed-bricks.ts';
import { judgeComparisons } from '../scrubs/describe-crash.ts';
import { makeFinding } from './make-finding.ts';

/** Less than the silence of a dead server. */
const heardWithinMs = 4_000;

/** One for each volume, with the case that asks most of an operator. */
export function crashFindings(state: State, cluster: Cluster): Finding[] {
  return [...Map.groupBy(crashedSets(cluster), ({ volume }) => volume)].map(([{ volume }, sets]) => {
    const bricks = listBricks(sets.flatMap(({ crashed }) => crashed.map(({ member }) => member)));
    const { as, note } = judge(state, sets);
    const sentence = `${bricks} crashed, so recent changes of ${volume.name} may be missing there`;
    return makeFinding('brick-crashed', volume.name, note ? `${sentence}; ${note}` : sentence, { as });
  });
}

/**
 * Adds the `server-dead` and `server-off-bus` of the last activation whose agents are not back yet. A server that boots answers probes before
 * its agent tells of a crash, and health must not be OK in between.
 */
export function untilHeardAgain(findings: Finding[], state: State, cluster: Cluster): Finding[] {
  const isAway = ({ code }: Finding): boolean => code === 'server-dead' || code === 'server-off-bus';
  const held = (state.findings ?? []).filter(isAway).flatMap(({ code, subject, sentence }) => {
    const server = serverNamed(cluster, subject);
    const isHeard = server?.isFresh === true && cluster.now - (server.state.beatAt ?? 0) < heardWithinMs;
    const hasOther = findings.some(
      (each) =>
        each.code === 'network-split' ||
        ((isAway(each) || each.code === 'server-silent') && each.subject === subject),
    );
    return server === undefined || isHeard || hasOther
      ? []
      : makeFinding(code, subject, sentence, { SERVER: subject });
  });
  return [...findings, ...held];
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

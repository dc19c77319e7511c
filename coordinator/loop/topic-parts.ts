// The values that each event topic depends on. They are immutable, so comparing references shows whether a topic has changed. Only the few
// texts are compared by content.
import type { ChangeTopic } from '../../shared/model/change.ts';
import { isUnderWay } from '../../shared/model/plan/plan.ts';
import { progressOf } from '../core/execution/job-progress.ts';
import { unstoppedWork } from '../core/execution/unstopped-work.ts';
import type { Current } from './current.ts';

export type TopicParts = Readonly<Record<ChangeTopic, readonly unknown[]>>;

/** The parts at the time of `current`; `writes` counts the changes of the store, which has the journal and the audit log. */
export function topicParts({ state, cluster, ...concluded }: Current, writes: number): TopicParts {
  const findings = concluded.findings.map((finding) => JSON.stringify(finding));
  const decisions = concluded.decisions.map(({ sentence }) => sentence);
  const freshness = cluster.servers.map(({ isFresh }) => isFresh);
  const reports = cluster.servers.map((server) => server.state.report);
  // Each beat creates new states.
  const servers = [...freshness, ...cluster.servers.map((server) => server.state)];
  const plans = [...state.plans.values()];
  // The record of a plan does not change while files are moved or healed, so the progress is compared too. Rates and times are ignored,
  // because they change constantly.
  const work = plans
    .filter(({ status }) => isUnderWay(status))
    .map((record) => progressOf(record, cluster))
    .map((job) => job && [job.files, job.bytes, job.pending, job.share].join(' '));
  // Nor does it change when its pause takes effect.
  const pausing = plans
    .filter(({ status }) => status === 'paused')
    .map((record) => unstoppedWork(state, cluster, record));
  // Most obstacles to an approval come with one of these.
  const obstacles = plans.some(({ status }) => status === 'proposed') ? [state.intent, ...findings] : [];
  return {
    health: [...findings, ...plans, ...freshness, ...reports, state.intent, state.own.group],
    servers,
    volumes: [...servers, ...decisions, ...state.policies.values(), state.intent, state.scrubs],
    plans: [...plans, ...work, ...(work.length > 0 ? freshness : []), ...pausing, ...obstacles],
    mesh: [...state.views.values(), ...freshness],
    configuration: [
      state.declaration,
      state.configurations,
      ...state.behindSince.keys(),
      ...reports,
      ...freshness,
    ],
    findings,
    journal: [writes],
  };
}

/** The topics whose parts differ between `before` and `after`. */
export function changedTopics(before: TopicParts, after: TopicParts): ChangeTopic[] {
  const topics = Object.keys(after) as ChangeTopic[];
  return topics.filter((topic) => {
    const [old, now] = [before[topic], after[topic]];
    return old.length !== now.length || now.some((part, index) => part !== old[index]);
  });
}

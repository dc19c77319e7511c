// The states of plans, volumes, servers, shares and configurations, each with its word and its colour.
import { counted } from '../../../../shared/lib/counted.ts';
import type { PartState } from '../../../../shared/model/configuration/configuration-state.ts';
import { planWords } from '../../../../shared/model/plan/plan-statuses.ts';
import type { DecisionKind } from '../../../../shared/model/policy/decision.ts';
import { decisionWordOf } from '../../../../shared/model/volume/volume-words.ts';
import type { PlanSummary } from '../../../api/views/plan-view.ts';
import type { ServerSummary } from '../../../api/views/server-view.ts';
import type { ShareView } from '../../../api/views/share-view.ts';
import type { VolumeSummary } from '../../../api/views/volume-view.ts';
import { UsedPercent } from '../space/space-bar.tsx';
import { Badge, type Tone } from './badge.tsx';

const partTones: Readonly<Record<PartState['state'], Tone>> = {
  applied: 'good',
  pending: 'busy',
  drifted: 'warning',
  refused: 'critical',
};

export function PartBadge({ state }: Pick<PartState, 'state'>) {
  return <Badge tone={partTones[state]}>{state}</Badge>;
}

/** Whether the newest generation is applied. */
export function TakenBadge({ isTaken }: { isTaken: boolean | null }) {
  if (isTaken === null) return <Badge tone="quiet">status unknown</Badge>;
  return isTaken ? <Badge tone="good">applied</Badge> : <Badge tone="warning">pending</Badge>;
}

const planTones: Readonly<Record<PlanSummary['status'], Tone>> = {
  proposed: 'warning',
  running: 'busy',
  paused: 'warning',
  stopping: 'warning',
  done: 'good',
  failed: 'critical',
  cancelled: 'quiet',
};

export function PlanBadge({ status }: Pick<PlanSummary, 'status'>) {
  return <Badge tone={planTones[status]}>{planWords[status]}</Badge>;
}

const decisionTones: Readonly<Record<DecisionKind, Tone>> = {
  'nothing-to-do': 'good',
  off: 'quiet',
  waiting: 'busy',
  blocked: 'warning',
  'no-room': 'critical',
  proposed: 'warning',
  growing: 'busy',
  changing: 'busy',
};

export function DecisionBadge({
  kind,
  beside,
}: {
  kind: DecisionKind;
  beside?: VolumeSummary['criticalFinding'] | undefined;
}) {
  const tone = kind === 'nothing-to-do' && beside !== undefined ? 'quiet' : decisionTones[kind];
  return <Badge tone={tone}>{decisionWordOf(kind, beside)}</Badge>;
}

const conditionTones = { unknown: 'quiet', degraded: 'warning', offline: 'critical' } as const;

/** Empty if all bricks are up. */
export function ConditionBadge({ condition }: Pick<VolumeSummary, 'condition'>) {
  if (condition === null || condition.kind === 'healthy') return null;
  return (
    <span title={condition.sentence}>
      <Badge tone={conditionTones[condition.kind]}>{condition.kind}</Badge>
    </span>
  );
}

export function ServerState({ server: { isFresh, findings } }: { server: ServerSummary }) {
  const { critical, warning } = findings;
  if (!isFresh) return <Badge tone="critical">offline</Badge>;
  if (critical > 0) return <Badge tone="critical">{critical} critical</Badge>;
  if (warning > 0) return <Badge tone="warning">{counted(warning, 'warning')}</Badge>;
  return <Badge tone="good">healthy</Badge>;
}

const shareTones = { ready: 'good', pending: 'busy', failed: 'critical' } as const;

export function ShareState({ share: { state, reason } }: { share: ShareView }) {
  return (
    <span title={reason ?? undefined}>
      <Badge tone={shareTones[state]}>{state}</Badge>
    </span>
  );
}

export function ShareUse({ share: { sizeBytes, usedBytes } }: { share: ShareView }) {
  const freePercent = usedBytes === null ? null : Math.max(0, 100 - (100 * usedBytes) / sizeBytes);
  return <UsedPercent freePercent={freePercent} />;
}

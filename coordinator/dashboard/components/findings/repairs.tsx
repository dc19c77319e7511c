// The buttons that repair a finding: previews of plans, links to screens, and the mute.
import { useState } from 'preact/hooks';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { useMay } from '../../client/caller.ts';
import { repairsOf } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { Action } from '../forms/action.tsx';
import { ReasonInput, Select } from '../forms/controls.tsx';
import { PlanPreview } from '../plans/plan-preview.tsx';
import { AddDisksButton } from '../servers/add-disks.tsx';

interface Props {
  readonly finding: ListedFinding;
  /** Leaves out new plans and the link to the existing one, which is shown with its own buttons. */
  readonly hasPlan?: boolean;
}

export function Repairs({ finding, hasPlan }: Props) {
  const { plans, links, disks } = repairsOf(finding);
  const others = links.filter(
    ({ href }) => href !== location.hash && !(hasPlan && href.startsWith(linkTo('plans'))),
  );
  if (!useMay('operator')) return null;
  return (
    <>
      {disks && <AddDisksButton disks={disks} />}
      <PlanPreview choices={hasPlan ? [] : plans} />
      {others.map(({ label, href }) => (
        <a key={label} class="button" href={href}>
          {label}
        </a>
      ))}
      <MuteForm finding={finding} />
    </>
  );
}

const durations = { 'an hour': hourMs, 'a day': dayMs, 'a week': 7 * dayMs, 'a month': 30 * dayMs };
type Duration = keyof typeof durations;
const durationNames = Object.keys(durations) as Duration[];

/** A muted finding no longer affects the health, and causes no notifications. */
function MuteForm({ finding: { code, subject } }: { finding: ListedFinding }) {
  const [duration, setDuration] = useState<Duration>('a day');
  const [reason, setReason] = useState('');
  return (
    <details class="mute">
      <summary>Mute</summary>
      <p class="actions">
        <Select
          label="Duration"
          value={duration}
          choices={durationNames}
          prefix="for "
          onChange={setDuration}
        />
        <ReasonInput label="Reason" maxLength={1000} value={reason} onInput={setReason} />
        <Action
          path={`/v1/findings/${code}/mute`}
          body={{ subject, forMs: durations[duration], ...(reason !== '' && { reason }) }}
        >
          Mute this finding
        </Action>
      </p>
    </details>
  );
}

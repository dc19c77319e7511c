// The buttons that repair a finding: previews of plans, links to screens, and the mute.
import { useState } from 'preact/hooks';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { useMay } from '../../client/caller.ts';
import { repairsOf } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { useForm } from '../../client/use-form.ts';
import { Action } from '../forms/action.tsx';
import { FormFields, reasonField } from '../forms/form.tsx';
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
      {disks && <AddDisksButton name={`${finding.code} ${finding.subject}`} disks={disks} />}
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

const durations: Readonly<Record<string, number>> = {
  'for an hour': hourMs,
  'for a day': dayMs,
  'for a week': 7 * dayMs,
  'for a month': 30 * dayMs,
};
const muteFields = {
  duration: { label: 'Duration', choices: Object.keys(durations), initial: 'for a day' },
  reason: reasonField('Reason'),
};

/** A muted finding no longer affects the health, and causes no notifications. */
function MuteForm({ finding: { code, subject } }: { finding: ListedFinding }) {
  const form = useForm(`mute ${code} ${subject}`, muteFields, { isNew: true });
  const [isOpen, setOpen] = useState(form.isOpen);
  const { duration, reason } = form.values;
  const body = { subject, forMs: durations[duration] ?? dayMs, reason: reason.trim() || undefined };
  return (
    <details class="mute" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Mute</summary>
      <FormFields form={form} layout="line">
        <Action path={`/v1/findings/${code}/mute`} body={body} form={form}>
          Mute this finding
        </Action>
      </FormFields>
    </details>
  );
}

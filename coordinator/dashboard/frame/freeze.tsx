// The freeze: suspends all changes to the cluster, and a banner for as long as it lasts.
import { useState } from 'preact/hooks';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Ago } from '../components/elements/quantities.tsx';
import { Action } from '../components/forms/action.tsx';
import { ReasonInput } from '../components/forms/controls.tsx';

/** The button. Empty while the cluster is frozen, because the banner has the one that ends it. */
export function FreezeButton() {
  const { value } = useAnswer(questions.cluster());
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState('');
  if (!useMay('operator') || value === null || value.isFrozen) return null;
  if (!isOpen)
    return (
      <button type="button" onClick={() => setOpen(true)}>
        Freeze changes
      </button>
    );
  return (
    <div class="freeze">
      <ReasonInput label="Reason for the freeze" value={reason} onInput={setReason} />
      <Action
        method="PATCH"
        path="/v1/cluster"
        body={{ isFrozen: true, freezeReason: reason.trim() === '' ? null : reason.trim() }}
        weight="main"
        onDone={() => {
          setOpen(false);
          setReason('');
        }}
      >
        Freeze
      </Action>
      <button type="button" onClick={() => setOpen(false)}>
        Close
      </button>
      <p class="fine">
        Until you resume changes, Mortar starts no plan and no step. A rebalance or heal that GlusterFS has
        started continues.
      </p>
    </div>
  );
}

export function FreezeBanner() {
  const { value } = useAnswer(questions.cluster());
  return value?.isFrozen ? <Frozen intent={value} /> : null;
}

function Frozen({ intent: { freezeReason, changedAt } }: { intent: ClusterIntent }) {
  return (
    <div class="banner frozen" role="status">
      <p>
        <strong>Changes are frozen</strong>
        {freezeReason !== null && `: ${freezeReason}`}
        {changedAt !== null && (
          <>
            {' '}
            (<Ago at={changedAt} />)
          </>
        )}
        . No plan runs until changes resume.
      </p>
      <Action method="PATCH" path="/v1/cluster" body={{ isFrozen: false }}>
        Resume changes
      </Action>
    </div>
  );
}

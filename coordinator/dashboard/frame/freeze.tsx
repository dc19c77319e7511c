// The freeze: suspends all changes to the cluster, and a banner for as long as it lasts.
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { useMay } from '../client/caller.ts';
import { read } from '../client/client.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { useForm } from '../client/use-form.ts';
import { Ago } from '../components/elements/quantities.tsx';
import { Action } from '../components/forms/action.tsx';
import { CloseButton, FormFields, reasonField } from '../components/forms/form.tsx';

/** The button. Empty while the cluster is frozen, because the banner has the one that ends it. */
export function FreezeButton() {
  const { value, version } = useAnswer(questions.cluster());
  const fields = { freezeReason: reasonField('Reason for the freeze') };
  const form = useForm('freeze', fields, { version, isPart: true });
  if (!useMay('operator') || value === null || value.isFrozen) return null;
  if (!form.isOpen)
    return (
      <button type="button" onClick={form.open}>
        Freeze changes
      </button>
    );
  const body = { isFrozen: true, freezeReason: form.values.freezeReason.trim() || null };
  return (
    <FormFields form={form} layout="line">
      <Action method="PATCH" path="/v1/cluster" body={body} weight="main" form={form}>
        Freeze
      </Action>
      <CloseButton form={form} />
      <p class="fine">
        Until you resume changes, Mortar starts no plan and no step. Moves of files stop, and heals continue.
      </p>
    </FormFields>
  );
}

export function FreezeBanner() {
  const { value, version } = useAnswer(questions.cluster());
  return value?.isFrozen ? <Frozen intent={value} version={version} /> : null;
}

function Frozen({
  intent: { freezeReason, changedAt },
  version,
}: {
  intent: ClusterIntent;
  version: string | null;
}) {
  /** The version also covers the default policy, whose change does not matter here. */
  async function versionOfFreeze(): Promise<string | null> {
    const now = await read(questions.cluster());
    return now.value.changedAt === changedAt && now.value.freezeReason === freezeReason
      ? now.version
      : version;
  }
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
      <Action method="PATCH" path="/v1/cluster" body={{ isFrozen: false }} version={versionOfFreeze}>
        Resume changes
      </Action>
    </div>
  );
}

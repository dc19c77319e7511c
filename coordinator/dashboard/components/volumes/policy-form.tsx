// The form of a policy: each setting with its default and explanation, and the effect of the changes before they are saved.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { counted } from '../../../../shared/lib/counted.ts';
import { settingsOf } from '../../../../shared/model/policy/policy-settings.ts';
import { decisionWords } from '../../../../shared/model/volume/volume-words.ts';
import type { AnswerOf } from '../../../api/contract.ts';
import type { PolicyPreviewView, PolicySettingView } from '../../../api/views/policy-preview-view.ts';
import { useMay } from '../../client/caller.ts';
import { askPreview, change, Refusal } from '../../client/client.ts';
import { useDraft } from '../../client/drafts.ts';
import { exactSetting } from '../../client/exact-values.ts';
import { linkTo } from '../../client/route.ts';
import { type Field, type Form, useForm } from '../../client/use-form.ts';
import { usePreview } from '../../client/use-preview.ts';
import { Action, submitting, useAttempt } from '../forms/action.tsx';
import { CloseButton, Control, FormFields, idOf } from '../forms/form.tsx';
import { Risks } from '../plans/risks.tsx';
import { policyGroups } from './policy-labels.ts';

interface Props {
  /** Null for the default policy. */
  readonly volume: string | null;
  readonly policy: object;
  readonly version: string | null;
  readonly settings: readonly PolicySettingView[];
}

type Preview = AnswerOf<'POST', '/v1/policy-preview'>;

const labels = new Map(policyGroups.flatMap((group) => Object.entries(group.labels)));

export function PolicyForm({ volume, policy, version, settings }: Props) {
  const fields = Object.fromEntries(settings.map((setting) => [setting.key, fieldFor(setting)]));
  const stored = new Map(settingsOf(policy));
  const present = Object.fromEntries(
    settings.map(({ key }) => {
      const text = exactSetting(key, stored.get(key) ?? 'none');
      return [key, text === 'none' && fields[key]?.choices === undefined ? '' : text];
    }),
  );
  const form = useForm(`policy ${volume ?? ''}`, fields, { present, version, isPart: volume === null });
  const { isBusy, alert, attempt } = useAttempt(form);
  /** The request whose risks the user was asked to accept. */
  const [asked, setAsked] = useState<string | null>(null);
  const isReadOnly = !useMay('operator');
  const typed = Object.fromEntries(
    Object.entries(form.edits).map(([key, text = '']) => [key, text.trim() || 'none']),
  );
  const request = form.isOpen ? JSON.stringify([typed, present]) : null;
  const preview = usePreview(form, request, () => previewOf(volume, typed));
  const invalid = Object.keys(form.problems.at).map((key) => `“${fields[key]?.label}”`);

  async function save(): Promise<void> {
    // Enter may come before the preview. Whatever it warns of must be seen first.
    const seen = preview ?? (await previewOf(volume, typed));
    if (preview === null && (seen.warning || seen.risks || impliedBy(seen, form).length > 0)) return;
    if (seen.risks !== undefined && asked !== request) return setAsked(request);
    const query = `?expireSnapshots=${seen.risks !== undefined}` as const;
    const wanted = seen.change ?? {};
    if (volume === null) await change('PATCH', `/v1/cluster${query}`, { defaults: wanted }, form.headers);
    else
      await change('PATCH', `/v1/volumes/${encodeURIComponent(volume)}/policy${query}`, wanted, form.headers);
    await form.finish();
  }

  return (
    <FormFields form={form} layout="own" class="policy">
      {policyGroups.map(({ title, labels }, index) => (
        <Group
          key={title}
          title={title}
          isOpen={index === 0 || Object.keys(labels).some((key) => key in typed)}
        >
          {Object.keys(labels).flatMap((key) =>
            settings
              .filter((setting) => setting.key === key)
              .map((setting) => <Setting key={key} form={form} setting={setting} isReadOnly={isReadOnly} />),
          )}
        </Group>
      ))}
      {form.isOpen && (
        <div class="policy-end">
          {invalid.length > 0 && <p class="refusal">Cannot be saved: correct {invalid.join(' and ')}.</p>}
          {preview !== null && impliedBy(preview, form).map((line) => <p key={line}>{line}</p>)}
          {preview !== null && <PolicyEffect preview={preview} />}
          <p class="actions">
            {asked === request && preview?.risks && 'Let these snapshots expire?'}
            <button
              {...submitting(form)}
              class={preview?.risks ? 'grave' : 'main'}
              hidden={invalid.length > 0}
              disabled={isBusy}
              onClick={() => void attempt(save)}
            >
              Save changes
            </button>
            <CloseButton form={form} label="Discard" />
            {alert}
          </p>
        </div>
      )}
    </FormFields>
  );
}

/** Returns a volume to the default policy, after a preview. */
export function PolicyReset({ volume, version }: { volume: string; version: string | null }) {
  const form = useForm(`reset policy ${volume}`, {}, { version });
  const preview = usePreview(form, form.isOpen ? version : null, () =>
    askPreview('/v1/policy-preview', { volume, settings: {}, reset: true }),
  );
  // Edits are saved or discarded first.
  const isEdited = useDraft(`policy ${volume}`) !== undefined;
  if (!useMay('operator') || isEdited) return null;
  return (
    <FormFields form={form} layout="rows">
      {preview !== null && <PolicyEffect preview={preview} />}
      <p class="actions">
        {form.isOpen ? (
          <>
            This discards the settings of {volume}.
            <Action
              method="DELETE"
              path={`/v1/volumes/${encodeURIComponent(volume)}/policy?expireSnapshots=${preview?.risks !== undefined}`}
              weight="grave"
              isDisabled={preview === null}
              form={form}
            >
              Reset policy
            </Action>
            <CloseButton form={form} label="Keep" />
          </>
        ) : (
          <button type="button" onClick={form.open}>
            Reset to the default policy …
          </button>
        )}
      </p>
    </FormFields>
  );
}

function fieldFor({ key, choices, fallback }: PolicySettingView): Field {
  const [label = key, hint = ''] = labels.get(key) ?? [];
  // Days are words too, but a list may have several.
  const isChoice = choices.length > 0 && !key.endsWith('days');
  const words = [...choices, ...(fallback === 'none' ? ['none'] : [])];
  return { label, hint, placeholder: 'none', choices: isChoice ? words : undefined };
}

/** Throws a Refusal with the problems of `settings`. */
async function previewOf(volume: string | null, settings: Record<string, string>): Promise<Preview> {
  const preview = await askPreview('/v1/policy-preview', { volume, settings });
  if (preview.problems.length > 0) throw new Refusal({ status: 400, detail: preview.problems.join('; ') });
  return preview;
}

/** Names the settings that change without an edit, because they belong to an edited one. */
function impliedBy({ policy }: Preview, { fields, values, edits, missed }: Form): string[] {
  if (missed !== null) return [];
  const saved = new Map(settingsOf(policy ?? {}));
  return Object.entries(fields).flatMap(([key, { label }]) => {
    const text = exactSetting(key, saved.get(key) ?? 'none');
    return key in edits || text === (values[key] || 'none')
      ? []
      : [`Also saved: “${label}” becomes ${text}.`];
  });
}

/** `isOpen` counts only at first. */
function Group({ title, isOpen, children }: { title: string; isOpen: boolean; children: ComponentChildren }) {
  const [open, setOpen] = useState(isOpen);
  return (
    <details open={open} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

/** One setting with a line of help. Its key opens the full explanation. */
function Setting({
  form,
  setting,
  isReadOnly,
}: {
  form: Form;
  setting: PolicySettingView;
  isReadOnly: boolean;
}) {
  const { key, fallback, description } = setting;
  const { label, hint = '' } = form.fields[key] ?? {};
  const id = idOf(form, key);
  return (
    <div class={key in form.edits ? 'field changed' : 'field'}>
      <label for={id}>{label}</label>
      <Control form={form} name={key} isReadOnly={isReadOnly} />
      <div>
        <p id={`${id}-hint`}>
          <Marked text={hint} />.
        </p>
        <details class="fine">
          <summary>
            <code>{key}</code> (default: {exactSetting(key, fallback)})
          </summary>
          <Marked text={description} />.
        </details>
      </div>
    </div>
  );
}

/** Shows the parts between backticks as code. */
function Marked({ text }: { text: string }) {
  return (
    <>{text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>
  );
}

const shownAtOnce = 10;

/** The decisions that a changed policy makes differently, and its risks. */
function PolicyEffect({ preview: { effects, volumes, warning, risks } }: { preview: PolicyPreviewView }) {
  const different = effects.filter(({ before, after }) => before !== after);
  return (
    <>
      {different.length === 0 && !risks && (
        <p>No immediate effect ({counted(volumes, 'volume')} with this policy).</p>
      )}
      {different.length > 0 && (
        <ul class="effects" aria-label="Effect of the changes">
          {different.slice(0, shownAtOnce).map(({ volume, before, after, sentence }) => (
            <li key={volume}>
              <a href={linkTo('volumes', volume)}>{volume}</a> {decisionWords[before]} →{' '}
              <strong>{decisionWords[after]}</strong>
              <p class="fine">{sentence}</p>
            </li>
          ))}
          {different.length > shownAtOnce && <li>{different.length - shownAtOnce} more</li>}
        </ul>
      )}
      {warning !== undefined && <p class="notice warning">Warning: {warning}</p>}
      <Risks of={risks} />
    </>
  );
}

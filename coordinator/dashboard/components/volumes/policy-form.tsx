// The form of a policy: each setting with its default and explanation, and the effect of the changes before they are saved.
import { useRef, useState } from 'preact/hooks';
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { formatDuration } from '../../../../shared/lib/duration.ts';
import { settingsOf } from '../../../../shared/model/policy/policy-settings.ts';
import { decisionWords } from '../../../../shared/model/volume/volume-words.ts';
import type { PolicyPreviewView, PolicySettingView } from '../../../api/views/policy-preview-view.ts';
import { useMay } from '../../client/caller.ts';
import { asRefusal, change, Refusal } from '../../client/client.ts';
import { linkTo } from '../../client/route.ts';
import { Refusals } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { Risks } from '../plans/risks.tsx';
import { PolicyField } from './policy-field.tsx';
import { policyGroups } from './policy-labels.ts';

interface Props {
  /** Null for the default policy. */
  readonly volume: string | null;
  readonly policy: object;
  readonly settings: readonly PolicySettingView[];
}

export function PolicyForm({ volume, policy, settings }: Props) {
  const [changed, setChanged] = useState<Readonly<Record<string, string>>>({});
  const [preview, setPreview] = useState<PolicyPreviewView | Refusal | null>(null);
  /** Counts the edits. A preview of an older one does not count. */
  const edits = useRef(0);
  const isReadOnly = !useMay('operator');
  const present = new Map(settingsOf(policy).map(([key, value]) => [key, inWords(key, value)]));
  const known = new Map(settings.map((setting) => [setting.key, setting]));

  async function set(key: string, text: string): Promise<void> {
    const value = text.trim() === '' ? 'none' : text.trim();
    const { [key]: _, ...others } = changed;
    const next = value === (present.get(key) ?? 'none') ? others : { ...others, [key]: value };
    setChanged(next);
    setPreview(null);
    edits.current += 1;
    const edit = edits.current;
    if (Object.keys(next).length === 0) return;
    const shown = await previewOf(volume, next);
    if (edit === edits.current) setPreview(shown);
  }

  function reset(): void {
    edits.current += 1;
    setChanged({});
    setPreview(null);
  }

  const wanted = preview === null || preview instanceof Refusal ? null : preview.change;
  const risks = preview === null || preview instanceof Refusal ? undefined : preview.risks;
  const path =
    volume === null ? '/v1/cluster' : (`/v1/volumes/${encodeURIComponent(volume)}/policy` as const);
  return (
    <form class="policy" onSubmit={(event) => event.preventDefault()}>
      {policyGroups.map(({ title, labels }, index) => (
        <details key={title} open={index === 0}>
          <summary>{title}</summary>
          {Object.entries(labels).map(([key, [label, help]]) => {
            const setting = known.get(key);
            return (
              setting !== undefined && (
                <PolicyField
                  key={`${key} ${present.get(key)}`}
                  label={label}
                  help={help}
                  setting={{ ...setting, fallback: inWords(key, setting.fallback) }}
                  value={changed[key] ?? present.get(key) ?? 'none'}
                  isChanged={key in changed}
                  isReadOnly={isReadOnly}
                  onChange={(text) => void set(key, text)}
                />
              )
            );
          })}
        </details>
      ))}
      {preview !== null && (
        <div class="policy-end">
          <PolicyEffect preview={preview} />
          {'warning' in preview && <p class="notice warning">Warning: {preview.warning}</p>}
          <Risks of={risks} />
          <p class="actions">
            {wanted !== null && (
              <Action
                method="PATCH"
                body={volume === null ? { defaults: wanted } : wanted}
                {...(risks === undefined
                  ? { path, weight: 'main' }
                  : {
                      path: `${path}?expireSnapshots=true` as const,
                      weight: 'grave',
                      question: 'Let these snapshots expire?',
                    })}
                onDone={reset}
              >
                Save changes
              </Action>
            )}
            <button type="button" onClick={reset}>
              Discard
            </button>
          </p>
        </div>
      )}
    </form>
  );
}

function previewOf(
  volume: string | null,
  settings: Record<string, string>,
): Promise<PolicyPreviewView | Refusal> {
  return change('POST', '/v1/policy-preview', { volume, settings }).catch(asRefusal);
}

/** Returns bytes and seconds with a unit, if no digit gets lost. Such texts are also valid input. */
function inWords(key: string, value: string): string {
  if (value === 'none' || value === '0') return value;
  if (key.endsWith('Seconds')) return formatDuration(Number(value) * 1_000);
  const isRound = Number(value) % 1024 ** 3 === 0;
  return key.endsWith('Bytes') && isRound ? formatBytes(Number(value)) : value;
}

const shownAtOnce = 10;

/** The decisions that a changed policy makes differently, or why it cannot be saved. */
function PolicyEffect({ preview }: { preview: PolicyPreviewView | Refusal }) {
  const problems = preview instanceof Refusal ? [preview.message] : preview.problems;
  if (preview instanceof Refusal || problems.length > 0) return <Refusals of={problems} />;
  const different = preview.effects.filter(({ before, after }) => before !== after);
  if (different.length === 0)
    return preview.risks ? null : (
      <p>No immediate effect ({counted(preview.volumes, 'volume')} with this policy).</p>
    );
  return (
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
  );
}

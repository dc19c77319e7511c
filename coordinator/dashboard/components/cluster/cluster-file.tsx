// Applies a cluster.toml: choose or edit it, see its changes, confirm its removals, apply it.

import { useEffect, useState } from 'preact/hooks';
import { decodeText } from '../../../../shared/lib/decode-text.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { describeTooLarge, inputLimits } from '../../../../shared/lib/input-limits.ts';
import type { ClusterFileView, DeclarationPreviewView } from '../../../api/views/declaration-view.ts';
import { ask, askPreview, asRefusal, Refusal } from '../../client/client.ts';
import { questions } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { type Form, useForm } from '../../client/use-form.ts';
import { Badge } from '../elements/badge.tsx';
import { Refusals, StepList } from '../elements/text.tsx';
import { Action, useAttempt } from '../forms/action.tsx';
import { Checkboxes } from '../forms/controls.tsx';
import { Control, FormFields } from '../forms/form.tsx';
import { Risks } from '../plans/risks.tsx';

interface Wanted {
  readonly text: string;
  /** The confirmed removals. */
  readonly remove: readonly string[];
}

interface Shown {
  readonly of: Wanted;
  /** Of the declaration. */
  readonly version: string | null;
  readonly answer: ClusterFileView | Refusal;
}

const fields = {
  text: { label: 'cluster.toml', kind: 'file', placeholder: 'Paste a cluster.toml here' },
  loaded: { label: 'The file as it was loaded', isHidden: true },
  earlier: { label: 'The edited text that it has replaced', isHidden: true },
} as const;

export function ClusterFile() {
  const { version } = useAnswer(questions.declared());
  const form = useForm('cluster file', fields, { version });
  const { isBusy, attempt } = useAttempt();
  const [wanted, setWanted] = useState<Wanted | null>(null);
  const [shown, setShown] = useState<Shown | null>(null);
  const [result, setResult] = useState<{ text: string; sentence: string } | null>(null);
  const { text, loaded, earlier } = form.values;

  async function load(read: () => Promise<string>): Promise<void> {
    try {
      const file = await read();
      form.discard();
      form.set('text', file);
      form.set('loaded', file);
      form.set('earlier', text === loaded || text === '' ? earlier : text);
    } catch (error) {
      setResult({ text, sentence: messageOf(error) });
    }
  }

  // One request at a time, until the preview has all ticks and the present declaration.
  const isDue = wanted?.text === text && (shown?.of !== wanted || shown.version !== version);
  useEffect(() => {
    if (!isDue || isBusy || form.isSending) return;
    void attempt(async () => {
      const answer = await askPreview('/v1/cluster/file', wanted).catch(asRefusal);
      setShown({ of: wanted, version, answer });
    });
  }, [isDue, isBusy, form.isSending]);

  function look(remove: readonly string[]): void {
    setResult(null);
    form.refuse([]);
    setWanted({ text, remove });
  }

  function finish(): void {
    setWanted(null);
    setShown(null);
    setResult({ text: '', sentence: 'Applied.' });
  }

  return (
    <FormFields form={form} layout="own" class="cluster-file">
      <p class="actions">
        <input
          type="file"
          aria-label="Choose a file"
          accept=".toml,.json,.yaml,.yml,text/plain"
          onChange={({ currentTarget }) => {
            const [file] = currentTarget.files ?? [];
            if (file !== undefined) void load(() => textIn(file));
            // Otherwise the same file, edited since, could not be chosen again.
            currentTarget.value = '';
          }}
        />
        <button type="button" onClick={() => void load(loadExisting)}>
          Load the existing cluster
        </button>
        {earlier !== '' && (
          <button
            type="button"
            onClick={() => {
              form.set('text', earlier);
              form.set('earlier', text === loaded ? '' : text);
            }}
          >
            Restore the earlier text
          </button>
        )}
      </p>
      <Control form={form} name="text" isUnlabelled />
      <p class="actions">
        <button type="button" disabled={text.trim() === '' || isBusy} onClick={() => look([])}>
          Preview changes
        </button>
        {result?.text === text && <span role="status">{result.sentence}</span>}
      </p>
      {shown?.of.text === text && (
        <Preview
          {...shown}
          remove={wanted?.remove ?? []}
          isDue={isDue}
          form={form}
          onRemove={look}
          onDone={finish}
        />
      )}
    </FormFields>
  );
}

interface PreviewProps extends Shown {
  /** The ticked removals, which the answer may not have yet. */
  readonly remove: readonly string[];
  readonly isDue: boolean;
  readonly form: Form;
  readonly onRemove: (remove: readonly string[]) => void;
  readonly onDone: () => void;
}

function Preview({ answer, of, remove, isDue, form, onRemove, onDone }: PreviewProps) {
  if (answer instanceof Refusal) return <Refusals of={answer.reasons} />;
  const { warning, cluster, preview } = answer;
  const body = { cluster, remove, shown: preview.hash };
  return (
    <article class="preview-card">
      {warning !== undefined && <p class="notice warning">{warning}</p>}
      <DeclaredChanges preview={preview} confirmed={of.remove} remove={remove} onRemove={onRemove} />
      <Risks of={preview.risks} />
      {isPossible(preview) && (
        <p class="actions">
          <Action
            method="PUT"
            path="/v1/cluster/declared"
            body={body}
            weight="main"
            isDisabled={isDue}
            form={form}
            onDone={onDone}
          >
            Apply
          </Action>
        </p>
      )}
    </article>
  );
}

function isPossible({ changes, work, refusals }: DeclarationPreviewView): boolean {
  return refusals.length === 0 && changes.length + work.length > 0;
}

async function loadExisting(): Promise<string> {
  return (await ask(questions.clusterFile())).text;
}

async function textIn(file: File): Promise<string> {
  if (file.size > inputLimits.bytes) throw new MortarError('too-large', describeTooLarge(file.name));
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}

/** The message for expected errors. Throws all others. */
function messageOf(error: unknown): string {
  if (error instanceof Refusal || error instanceof MortarError) return error.message;
  throw error;
}

type ChangesProps = Partial<Pick<PreviewProps, 'remove' | 'onRemove'>> & {
  readonly preview: DeclarationPreviewView;
  /** The removals that `preview` has as confirmed. */
  readonly confirmed?: readonly string[];
};

const tones = { add: 'good', change: 'busy', remove: 'critical' } as const;

/** The changes of a declaration, the plans that start, what must be confirmed, and why it is refused. */
export function DeclaredChanges({
  preview: { changes, work, refusals },
  confirmed = [],
  remove = [],
  onRemove,
}: ChangesProps) {
  const unconfirmed = refusals.flatMap(({ removal }) => (removal === undefined ? [] : [removal]));
  const removals = [...confirmed, ...unconfirmed].sort();
  const reasons = refusals.filter(({ removal }) => removal === undefined);
  return (
    <>
      {changes.length + work.length === 0 && refusals.length === 0 && (
        <p>No changes: the cluster is already declared like this.</p>
      )}
      <ul class="effects" aria-label="Changes">
        {changes.map(({ kind, sentence }) => (
          <li key={sentence}>
            <Badge tone={tones[kind]}>{kind}</Badge> {sentence}
          </li>
        ))}
        {work.map(({ subject, sentence, steps, waitsFor }) => (
          <li key={`${subject} ${sentence}`}>
            <Badge tone="busy">plan</Badge> {sentence}
            <StepList of={steps} />
            {waitsFor.map((reason) => (
              <p key={reason} class="fine">
                starts later: {reason}
              </p>
            ))}
          </li>
        ))}
      </ul>
      {removals.length > 0 && onRemove && (
        <Checkboxes
          legend="Missing in the file. Confirm each removal:"
          choices={removals}
          textOf={(name) => `Remove ${name}`}
          chosen={remove}
          onChange={onRemove}
        />
      )}
      {reasons.length > 0 && <Refusals of={reasons.map(({ sentence }) => sentence)} />}
    </>
  );
}

// Applies a cluster.toml: choose or edit it, see its changes, confirm its removals, apply it.

import { useRef, useState } from 'preact/hooks';
import { decodeText } from '../../../../shared/lib/decode-text.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { describeTooLarge, inputLimits } from '../../../../shared/lib/input-limits.ts';
import type { ClusterFileView, DeclarationPreviewView } from '../../../api/views/declaration-view.ts';
import { ask, asRefusal, change, Refusal } from '../../client/client.ts';
import { questions } from '../../client/questions.ts';
import { Badge } from '../elements/badge.tsx';
import { Refusals, StepList } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { Checkboxes } from '../forms/controls.tsx';
import { Risks } from '../plans/risks.tsx';

interface Shown {
  readonly answer: ClusterFileView | Refusal;
  /** The removals that were confirmed for this preview. */
  readonly remove: readonly string[];
}

export function ClusterFile() {
  const [text, setText] = useState('');
  const [shown, setShown] = useState<Shown | null>(null);
  const [result, setResult] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  /** Counts the edits. A preview of an older text does not count. */
  const edits = useRef(0);

  function edit(next: string): void {
    edits.current += 1;
    setText(next);
    setShown(null);
    setResult(null);
  }

  function finish(): void {
    edit('');
    setResult('Applied.');
  }

  async function load(read: () => Promise<string>): Promise<void> {
    try {
      edit(await read());
    } catch (error) {
      edit('');
      setResult(messageOf(error));
    }
  }

  async function look(remove: readonly string[]): Promise<void> {
    const looked = edits.current;
    setBusy(true);
    const answer = await change('POST', '/v1/cluster/file', { text, remove }).catch(asRefusal);
    setBusy(false);
    if (looked === edits.current) setShown({ answer, remove });
  }

  return (
    <div class="cluster-file">
      <p class="actions">
        <input
          type="file"
          aria-label="Choose a file"
          accept=".toml,.json,.yaml,.yml,text/plain"
          onChange={({ currentTarget }) => {
            const [file] = currentTarget.files ?? [];
            if (file !== undefined) void load(() => textIn(file));
          }}
        />
        <button type="button" onClick={() => void load(loadExisting)}>
          Load the existing cluster
        </button>
      </p>
      <textarea
        aria-label="cluster.toml"
        placeholder="Paste a cluster.toml here"
        rows={text === '' ? 3 : 16}
        spellcheck={false}
        wrap="off"
        value={text}
        onInput={({ currentTarget }) => edit(currentTarget.value)}
      />
      <p class="actions">
        <button type="button" disabled={text.trim() === '' || isBusy} onClick={() => void look([])}>
          Preview changes
        </button>
        {result !== null && <span role="status">{result}</span>}
      </p>
      {shown !== null && <Preview {...shown} onRemove={(remove) => void look(remove)} onDone={finish} />}
    </div>
  );
}

interface PreviewProps extends Shown {
  readonly onRemove: (remove: readonly string[]) => void;
  readonly onDone: () => void;
}

function Preview({ answer, remove, onRemove, onDone }: PreviewProps) {
  if (answer instanceof Refusal)
    return <Refusals of={answer.reasons.length === 0 ? [answer.message] : answer.reasons} />;
  const { warning, cluster, preview } = answer;
  const body = { cluster, remove, shown: preview.hash };
  return (
    <article class="preview-card">
      {warning !== undefined && <p class="notice warning">{warning}</p>}
      <DeclaredChanges preview={preview} remove={remove} onRemove={onRemove} />
      <Risks of={preview.risks} />
      {isPossible(preview) && (
        <p class="actions">
          <Action method="PUT" path="/v1/cluster/declared" body={body} weight="main" onDone={onDone}>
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
};

const tones = { add: 'good', change: 'busy', remove: 'critical' } as const;

/** The changes of a declaration, the plans that start, what must be confirmed, and why it is refused. */
export function DeclaredChanges({
  preview: { changes, work, refusals },
  remove = [],
  onRemove,
}: ChangesProps) {
  const unconfirmed = refusals.flatMap(({ removal }) => (removal === undefined ? [] : [removal]));
  const removals = [...remove, ...unconfirmed].sort();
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

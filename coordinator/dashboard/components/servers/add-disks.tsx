// Turns blank disks into slots, after a preview that names each disk that is formatted.
import { useEffect, useState } from 'preact/hooks';
import type { BodyOf } from '../../../api/contract.ts';
import type { AddedDisksView } from '../../../api/views/disk-view.ts';
import { asRefusal, change, Refusal } from '../../client/client.ts';
import { DeclaredChanges } from '../cluster/cluster-file.tsx';
import { Refusals } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { TextField } from '../forms/field.tsx';
import { Risks } from '../plans/risks.tsx';

interface Props {
  /** As `SERVER:DEVICE`. */
  readonly disks: readonly string[];
  readonly onAdded?: () => void;
  readonly onClose: () => void;
}

/** A preview waits for a pause in the typing. */
const typingMs = 300;

export function AddDisksButton({ disks }: Pick<Props, 'disks'>) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div class="preview">
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Add blank disks …
      </button>
      {isOpen && <AddDisks disks={disks} onClose={() => setOpen(false)} />}
    </div>
  );
}

export function AddDisks({ disks, onAdded, onClose }: Props) {
  const [mount, setMount] = useState('');
  const [isDone, setDone] = useState(false);
  const wanted = {
    disks: disks.map((disk) => {
      const at = disk.indexOf(':');
      return { server: disk.slice(0, at), device: disk.slice(at + 1), ...(mount !== '' && { mount }) };
    }),
  };
  // Two disks of a server cannot have the same mount point.
  const isOneEach = new Set(wanted.disks.map(({ server }) => server)).size === disks.length;
  const answer = usePreview(wanted);
  const preview = isDone || answer instanceof Refusal ? null : answer;
  return (
    <article class="preview-card" ref={reveal}>
      <strong>Add {disks.join(', ')}</strong>
      {isDone ? (
        <p role="status">
          Declared. Mortar now formats and mounts each disk. If you keep a cluster.toml, update it:{' '}
          <code>mortar export</code>
        </p>
      ) : (
        isOneEach && (
          <TextField label="Mount point" placeholder="automatic" value={mount} onInput={setMount} />
        )
      )}
      {answer instanceof Refusal && <Refusals of={[answer.message]} />}
      {preview !== null && <DeclaredChanges preview={preview} />}
      <Risks of={preview?.risks} />
      <p class="actions">
        {preview !== null && (
          <Action
            path="/v1/disks"
            body={{ ...wanted, shown: preview.hash }}
            weight="grave"
            onDone={() => {
              setDone(true);
              onAdded?.();
            }}
          >
            Format and add
          </Action>
        )}
        <button type="button" onClick={onClose}>
          Close
        </button>
      </p>
    </article>
  );
}

/** The card can be far from its button in a long table. */
function reveal(card: HTMLElement | null): void {
  card?.scrollIntoView({ block: 'nearest' });
}

/** Null until the answer to exactly this request has arrived. */
function usePreview(wanted: BodyOf<'POST', '/v1/disks/preview'>): AddedDisksView | Refusal | null {
  const request = JSON.stringify(wanted);
  const [last, setLast] = useState<{ request: string; answer: AddedDisksView | Refusal } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const timer = setTimeout(async () => {
      const answer = await change('POST', '/v1/disks/preview', wanted).catch(asRefusal);
      if (isCurrent) setLast({ request, answer });
    }, typingMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [request]);
  return last?.request === request ? last.answer : null;
}

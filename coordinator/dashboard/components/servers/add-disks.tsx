// Turns blank disks into slots, after a preview that names each disk that is formatted.
import { useEffect } from 'preact/hooks';
import { askPreview } from '../../client/client.ts';
import { useOpen } from '../../client/drafts.ts';
import { useForm } from '../../client/use-form.ts';
import { usePreview } from '../../client/use-preview.ts';
import { DeclaredChanges } from '../cluster/cluster-file.tsx';
import { Refusals } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { CloseButton, FormFields } from '../forms/form.tsx';
import { Risks } from '../plans/risks.tsx';

interface Props {
  /** Identifies the draft, which stays when the disks change. */
  readonly name: string;
  /** As `SERVER:DEVICE`. */
  readonly disks: readonly string[];
  readonly onAdded: () => void;
  readonly onClose: () => void;
}

export function AddDisksButton({ name, disks }: Pick<Props, 'name' | 'disks'>) {
  const [isOpen, setOpen] = useOpen(`disks ${name}`);
  // The card of a finding can be drawn again at any time. If this stayed open, it would ask about disks that are added.
  const close = (): void => setOpen(false);
  return (
    <div class="preview">
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Add blank disks …
      </button>
      {isOpen && <AddDisks name={name} disks={disks} onAdded={close} onClose={close} />}
    </div>
  );
}

export function AddDisks({ name, disks, onAdded, onClose }: Props) {
  // Two disks of a server cannot have the same mount point.
  const isAmbiguous = new Set(disks.map((disk) => disk.split(':')[0])).size < disks.length;
  const form = useForm(`disks ${name}`, ({ mount }) => ({
    mount: { label: 'Mount point', placeholder: 'automatic', isHidden: isAmbiguous && !mount },
  }));
  const mount = form.values.mount.trim();
  // The reasons were about other disks.
  useEffect(() => form.refuse([]), [disks.join()]);
  const wanted = {
    disks: disks.map((disk) => {
      const at = disk.indexOf(':');
      return { server: disk.slice(0, at), device: disk.slice(at + 1), ...(mount !== '' && { mount }) };
    }),
  };
  const preview = usePreview(form, JSON.stringify(wanted), () => askPreview('/v1/disks/preview', wanted));
  return (
    <article class="preview-card" ref={reveal}>
      <strong>Add {disks.join(', ')}</strong>
      <FormFields form={form} layout="rows" />
      {preview === null && form.problems.rest.length > 0 && <Refusals of={form.problems.rest} />}
      {preview !== null && <DeclaredChanges preview={preview} />}
      <Risks of={preview?.risks} />
      <p class="actions">
        {preview !== null && (
          <Action
            path="/v1/disks"
            body={{ ...wanted, shown: preview.hash }}
            weight="grave"
            form={{ ...form, finish: async () => form.discard() }}
            onDone={onAdded}
          >
            Format and add
          </Action>
        )}
        <CloseButton form={form} onClose={onClose} />
      </p>
    </article>
  );
}

/** The card can be far from its button in a long table. */
function reveal(card: HTMLElement | null): void {
  card?.scrollIntoView({ block: 'nearest' });
}

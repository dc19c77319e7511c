// A button that creates, changes or deletes a share. It previews the change first, and asks if that has risks.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { SharePreviewView } from '../../../api/views/share-view.ts';
import { change } from '../../client/client.ts';
import { useAttempt } from '../forms/action.tsx';
import { Risks } from '../plans/risks.tsx';

const methods = { create: 'POST', change: 'PATCH', delete: 'DELETE' } as const;

interface Props {
  readonly kind: keyof typeof methods;
  readonly name: string;
  readonly settings?: object;
  /** Asks this even without risks. */
  readonly question?: string;
  readonly onDone: () => void;
  readonly children: ComponentChildren;
}

export function ShareAction({ kind, name, settings = {}, question, onDone, children }: Props) {
  const { isBusy, alert, attempt } = useAttempt();
  const [shown, setShown] = useState<(SharePreviewView & { readonly request: string }) | null>(null);
  const wanted = { name, [kind]: settings };
  const request = JSON.stringify(wanted);

  async function send(hash: string): Promise<void> {
    setShown(null);
    const body = { ...settings, shown: hash };
    if (kind === 'create') await change(methods[kind], '/v1/shares', { ...body, name });
    else await change(methods[kind], `/v1/shares/${name}`, body);
    onDone();
  }

  async function look(): Promise<void> {
    const preview = await change('POST', '/v1/share-preview', wanted);
    if (preview.risks.length === 0 && question === undefined) await send(preview.hash);
    else setShown({ ...preview, request });
  }

  if (shown?.request !== request)
    return (
      <span class="action">
        <button
          type="button"
          class={kind === 'delete' ? 'grave' : 'main'}
          disabled={isBusy}
          onClick={() => void attempt(look)}
        >
          {children}
        </button>
        {alert}
      </span>
    );
  return (
    <>
      <Risks of={shown.risks} />
      <span class="action">
        {question}
        <button type="button" class="grave" onClick={() => void attempt(() => send(shown.hash))}>
          {children}
          {shown.risks.length > 0 && ' anyway'}
        </button>
        <button type="button" onClick={() => setShown(null)}>
          Cancel
        </button>
      </span>
    </>
  );
}

// A button that creates, changes or deletes a share. It previews the change first, and asks if that has risks.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ShareRequest } from '../../../api/contract.ts';
import type { SharePreviewView } from '../../../api/views/share-view.ts';
import { askPreview, change, ifMatch } from '../../client/client.ts';
import type { Form } from '../../client/use-form.ts';
import { submitting, useAttempt } from '../forms/action.tsx';
import { Risks } from '../plans/risks.tsx';

interface Props {
  readonly wanted: ShareRequest;
  /** Asks this even without risks. */
  readonly question?: string;
  readonly form?: Form;
  /** The precondition without a form. */
  readonly version?: string | null;
  readonly onDone?: () => void;
  readonly children: ComponentChildren;
}

export function ShareAction({ wanted, question, form, version, onDone, children }: Props) {
  const { isBusy, alert, attempt } = useAttempt(form);
  const [shown, setShown] = useState<(SharePreviewView & { readonly request: string }) | null>(null);
  const headers = form?.headers ?? ifMatch(version);
  const request = JSON.stringify(wanted);

  async function send(hash: string): Promise<void> {
    setShown(null);
    const { name, create } = wanted;
    if (create !== undefined) await change('POST', '/v1/shares', { ...create, name, shown: hash }, headers);
    else if (wanted.delete === undefined)
      await change('PATCH', `/v1/shares/${name}`, { ...wanted.change, shown: hash }, headers);
    else await change('DELETE', `/v1/shares/${name}`, { ...wanted.delete, shown: hash }, headers);
    await form?.finish();
    onDone?.();
  }

  async function look(): Promise<void> {
    const preview = await askPreview('/v1/share-preview', wanted, headers);
    if (preview.risks.length === 0 && question === undefined) await send(preview.hash);
    else setShown({ ...preview, request });
  }

  if (shown?.request !== request)
    return (
      <span class="action">
        <button
          {...submitting(form)}
          class={wanted.delete === undefined ? 'main' : 'grave'}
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

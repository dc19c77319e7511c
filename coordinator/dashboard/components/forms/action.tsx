// Buttons that send requests, and show the reason if one is refused.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { AccessRole } from '../../../../shared/model/access-roles.ts';
import type { AnswerOf, BodyOf, ChangeMethod, PathOf } from '../../../api/contract.ts';
import { useMay } from '../../client/caller.ts';
import { asRefusal, change, ifMatch } from '../../client/client.ts';
import { mostRows, save } from '../../client/csv.ts';
import { setSending } from '../../client/drafts.ts';
import { renewVersions } from '../../client/use-answer.ts';
import type { Form } from '../../client/use-form.ts';

interface Props<M extends ChangeMethod, Path extends PathOf<M>> {
  /** Default: POST. */
  readonly method?: M;
  readonly path: Path;
  /** The required role. Other callers do not see the button. */
  readonly needs?: AccessRole;
  /** `main` for the usual action, `grave` for one that cannot be undone. */
  readonly weight?: 'main' | 'grave';
  /** Asks this question before the change, for one that cannot be undone. */
  readonly question?: string;
  /** Whether something else must be done first. */
  readonly isDisabled?: boolean;
  /** The form that it submits, also on Enter, with its precondition. */
  readonly form?: Form | undefined;
  /** The precondition, if the form has none: the version of what the user sees. */
  readonly version?: string | null | undefined | (() => Promise<string | null>);
  readonly onConflict?: () => void;
  /** Receives the response. */
  readonly onDone?: (answer: NoInfer<AnswerOf<M, Path>>) => void;
  readonly children: ComponentChildren;
}

/** The body may be left out if it can be empty. */
type WithBody<Body> = Record<never, never> extends Body ? { readonly body?: Body } : { readonly body: Body };

/** Requests a change. */
export function Action<Path extends PathOf<M>, M extends ChangeMethod = 'POST'>({
  method = 'POST' as M,
  path,
  body,
  needs = 'operator',
  weight,
  question,
  isDisabled = false,
  form,
  version,
  onConflict,
  onDone,
  children,
}: Props<M, Path> & NoInfer<WithBody<BodyOf<M, Path>>>) {
  const { isBusy, alert, setProblem, attempt } = useAttempt(form, onConflict);
  const [isOpen, setOpen] = useState(false);
  // The reason was about another request.
  useEffect(() => setProblem(null), [path, JSON.stringify(body)]);
  if (!useMay(needs)) return null;

  function act(): void {
    setOpen(false);
    void attempt(async () => {
      const seen = ifMatch(typeof version === 'function' ? await version() : version);
      const answer = await change(method, path, body as BodyOf<M, Path>, { ...seen, ...form?.headers });
      await form?.finish();
      onDone?.(answer);
    });
  }

  if (isOpen)
    return (
      <span class="action">
        {question}
        <button type="button" class={weight} onClick={act}>
          {children}
        </button>
        <button type="button" onClick={() => setOpen(false)}>
          Keep
        </button>
      </span>
    );
  return (
    <span class="action">
      <button
        {...submitting(form)}
        class={weight}
        disabled={isBusy || isDisabled}
        onClick={() => (question === undefined ? act() : setOpen(true))}
      >
        {children}
      </button>
      {alert}
    </span>
  );
}

/** Deletes the object at `path` after a question. */
export function DeleteAction({
  label,
  ...props
}: Omit<Props<'DELETE', PathOf<'DELETE'>>, 'children'> & { label: string }) {
  return (
    <Action method="DELETE" weight="grave" {...props}>
      {label}
    </Action>
  );
}

interface CsvProps {
  /** The name of the file, without `.csv`. */
  readonly name: string;
  readonly rows: () => Promise<readonly object[]> | readonly object[];
}

/** Saves the data of a list or a chart as CSV. */
export function CsvButton({ name, rows }: CsvProps) {
  const { isBusy, alert, setProblem, attempt } = useAttempt();

  async function saveRows(): Promise<void> {
    const saved = await rows();
    save(name, saved);
    if (saved.length >= mostRows)
      setProblem(`The file has only the first ${saved.length} rows. For all, use the API.`);
  }

  return (
    <span class="action">
      <button
        type="button"
        class="small"
        disabled={isBusy}
        title="Save as CSV"
        onClick={() => void attempt(saveRows)}
      >
        CSV
      </button>
      {alert}
    </span>
  );
}

/** The attributes of the button that Enter presses in `form`, or of an ordinary one. */
export function submitting(form: Form | undefined) {
  return form === undefined ? ({ type: 'button' } as const) : ({ type: 'submit', form: form.id } as const);
}

/** The state of a button whose work may be refused. `alert` shows the problems of the last attempt that are not at a field of `form`. */
export function useAttempt(form?: Form, onConflict: () => unknown = renewVersions) {
  const [own, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);

  async function attempt(work: () => Promise<void>): Promise<void> {
    if (form?.check() === false) return;
    setBusy(true);
    if (form) setSending(form.key, true);
    setProblem(null);
    try {
      await work();
    } catch (error) {
      const { message: ofApi, status } = asRefusal(error);
      const message = ofApi.replace('read it again, and change that', 'check it, and try again');
      if (form === undefined) setProblem(message);
      else form.refuse([message]);
      // The form then shows what was changed meanwhile.
      if (status === 409) void onConflict();
    } finally {
      setBusy(false);
      if (form) setSending(form.key, false);
    }
  }

  // The form says itself what was changed meanwhile.
  const problem = own ?? (form?.missed ? null : form?.problems.rest.join(' '));
  const alert = problem ? (
    <span class="refusal" role="alert">
      {problem}
    </span>
  ) : null;
  return { isBusy, alert, setProblem, attempt };
}

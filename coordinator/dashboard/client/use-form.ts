// The state of every form: its draft, the precondition of its request, and the problems of its fields.
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ifMatch } from './client.ts';
import { type Draft, draftAt, sending, setDraft, type Texts, useDraft } from './drafts.ts';
import { type Labelled, noProblems, type Problems, placeProblems } from './field-problems.ts';
import { renewVersions } from './use-answer.ts';

export interface Field extends Labelled {
  /** Default: a line of text, or a list if it has `choices`. `several` has commas between them. `unstored` is a visible secret. */
  readonly kind?: 'secret' | 'unstored' | 'file' | 'several' | undefined;
  /** The value in a form that changes no object. Default: empty. */
  readonly initial?: string;
  readonly hint?: string;
  readonly placeholder?: string;
  readonly isRequired?: boolean;
  readonly isHidden?: boolean;
}

interface Subject<Name extends string> {
  /** The values of the object now. */
  readonly present?: Partial<Texts<Name>> | undefined;
  /** Its ETag, or null if it is gone or not read yet. */
  readonly version?: string | null;
  /** Whether that version also covers settings that the form neither shows nor sends. */
  readonly isPart?: boolean;
  /** Whether the form creates the object, so that its name must be free. */
  readonly isNew?: boolean;
}

export interface Form<Name extends string = string> {
  /** Of the element. Buttons outside it name it. */
  readonly id: string;
  /** Of its draft. */
  readonly key: string;
  readonly fields: Readonly<Record<Name, Field>>;
  readonly values: Texts<Name>;
  readonly edits: Partial<Texts<Name>>;
  /** Whether it was opened or edited. */
  readonly isOpen: boolean;
  readonly isSending: boolean;
  /** What others have changed since the draft began, one sentence each. Null if the draft is current, or the change may be its own. */
  readonly missed: readonly string[] | null;
  /** The precondition of its request. */
  readonly headers: Texts;
  readonly problems: Problems;
  open(): void;
  set(name: Name, text: string): void;
  /** Keeps the edits, on top of the present values. */
  catchUp(): void;
  discard(): void;
  /** Ends the draft after its request, but keeps what was typed since. */
  finish(): Promise<void>;
  /** Shows why the draft is refused. The result of a preview does not replace that of a request, which knows more. */
  refuse(sentences: readonly string[], isPreview?: boolean): void;
  /** Shows the required fields that are empty, and lost secrets. Returns whether there are none. */
  check(): boolean;
}

/**
 * `key` identifies the draft in the whole page. `table` has the fields, and may depend on their values. Until the first edit, they
 * follow the present values.
 */
export function useForm<Name extends string>(
  key: string,
  table: Record<Name, Field> | ((values: Partial<Texts>) => Record<Name, Field>),
  { present, version = null, isPart = false, isNew = false }: Subject<NoInfer<Name>> = {},
): Form<Name> {
  const id = useId();
  const draft = useDraft(key);
  const [problems, setProblems] = useState(noProblems);
  const fields = typeof table === 'function' ? table({ ...present, ...draft?.base, ...draft?.edits }) : table;
  const names = Object.keys(fields) as Name[];
  const now = Object.fromEntries(names.map((name) => [name, present?.[name] ?? fields[name].initial ?? '']));
  const secrets = names.filter((name) => ['secret', 'unstored'].includes(fields[name].kind ?? ''));
  const blank: Draft = { base: now, version, edits: {}, secrets, isOpened: false };
  const newest = useRef(blank);
  newest.current = blank;
  const changed = names.filter((name) => draft !== undefined && draft.base[name] !== now[name]);
  const read = draft?.version ?? version;
  const isBehind = read !== version && (!isPart || changed.length > 0);
  const values = { ...now, ...draft?.base, ...draft?.edits } as Texts<Name>;
  const edits = (draft?.edits ?? {}) as Partial<Texts<Name>>;
  const isSending = sending.has(key);
  const lost = names.filter((name) => draft?.lost?.includes(name) && !fields[name].isHidden);
  const again = lost.map((name) => [
    name,
    `${fields[name].label} was not kept at the reload: enter it again`,
  ]);

  useLayoutEffect(() => {
    const isUntouched = draft !== undefined && Object.keys(edits).length + lost.length === 0;
    if (isUntouched && isBehind && version !== null) setDraft(key, { ...draft, base: now, version });
  });

  function keep(next: Draft): void {
    const differing = Object.entries(next.edits).filter(([name, text]) => text !== next.base[name]);
    const isOver = differing.length === 0 && !next.isOpened && !next.lost?.length;
    setDraft(key, isOver ? undefined : { ...next, edits: Object.fromEntries(differing) });
  }

  function discard(): void {
    setDraft(key, undefined);
    setProblems(noProblems);
  }

  return {
    id,
    key,
    fields,
    values,
    edits,
    isOpen: draft !== undefined,
    isSending,
    missed:
      isBehind && version !== null && !isSending
        ? changed.map((name) => `${fields[name].label}: now ${now[name] || 'none'}`)
        : null,
    headers: isNew ? { 'if-none-match': '*' } : ifMatch(isBehind ? read : version),
    problems: { ...problems, at: { ...problems.at, ...Object.fromEntries(again) } },
    open() {
      keep(draftAt(key) ?? { ...blank, isOpened: true });
      // After the redraw. The focus also brings the form into view.
      setTimeout(() => {
        const element = document.getElementById(id);
        if (!element?.contains(document.activeElement)) element?.querySelector('input')?.focus();
      });
    },
    set(name, text) {
      const before = draftAt(key) ?? blank;
      const others = before.lost?.filter((each) => each !== name) ?? [];
      keep({ ...before, edits: { ...before.edits, [name]: text }, lost: others });
      setProblems(({ at: { [name]: _, ...others } }) => ({ at: others, rest: [] }));
    },
    catchUp() {
      keep({ ...(draftAt(key) ?? blank), base: now, version });
      setProblems(noProblems);
    },
    discard,
    async finish() {
      // Otherwise the next draft would begin with the values before this change.
      await renewVersions();
      const later = Object.entries(draftAt(key)?.edits ?? {}).filter(
        ([name, text]) => text !== values[name as Name],
      );
      if (later.length === 0 || draft?.isOpened) return discard();
      setDraft(key, { ...newest.current, edits: Object.fromEntries(later) });
    },
    refuse(sentences, isPreview = false) {
      const shown = Object.entries<Field>(fields).filter(([, { isHidden }]) => !isHidden);
      const isFinal = !isPreview && sentences.length > 0;
      const placed = { ...placeProblems(sentences, Object.fromEntries(shown), edits, values), isFinal };
      setProblems((before) => (isPreview && before.isFinal ? before : placed));
    },
    check() {
      const missing = names.filter((name) => fields[name].isRequired && values[name].trim() === '');
      const at = Object.fromEntries(missing.map((name) => [name, `${fields[name].label} is missing`]));
      setProblems({ at, rest: [] });
      return missing.length + lost.length === 0;
    },
  };
}

// The drafts of all forms. They live outside the components, so no redraw, reconnection or link touches them. Without their secrets, they also
// outlast a reload of the tab.
import { createRedraws } from './redraws.ts';

export type Texts<Name extends string = string> = Readonly<Record<Name, string>>;

export interface Draft {
  /** The values when the draft began, and their ETag. */
  readonly base: Texts;
  readonly version: string | null;
  /** The fields that differ from `base`. */
  readonly edits: Texts;
  /** The fields that are never stored. */
  readonly secrets: readonly string[];
  /** The secrets that were typed before a reload, and not again since. */
  readonly lost?: readonly string[];
  /** Whether a button has opened its form. Other drafts end with their last edit. */
  readonly isOpened: boolean;
}

const storageKey = 'mortar-drafts';
const drafts = new Map<string, Draft>(JSON.parse(sessionStorage.getItem(storageKey) ?? '[]'));
/** The keys of forms whose own request is running. Its effect may arrive before its response. */
export const sending = new Set<string>();
const redraws = createRedraws();

addEventListener('pagehide', () => {
  const kept = [...drafts].map(([key, draft]) => {
    const edits = Object.entries(draft.edits).filter(([name]) => !draft.secrets.includes(name));
    const lost = draft.secrets.filter((name) => name in draft.edits || draft.lost?.includes(name));
    return [key, { ...draft, edits: Object.fromEntries(edits), lost }];
  });
  // A huge file may exceed the quota. Older drafts must not return in its place.
  sessionStorage.removeItem(storageKey);
  sessionStorage.setItem(storageKey, JSON.stringify(kept));
});

export function draftAt(key: string): Draft | undefined {
  return drafts.get(key);
}

/** Undefined ends the draft. */
export function setDraft(key: string, draft: Draft | undefined): void {
  if (draft === undefined) drafts.delete(key);
  else drafts.set(key, draft);
  redraws.redraw(key);
}

export function setSending(key: string, isSending: boolean): void {
  sending[isSending ? 'add' : 'delete'](key);
  redraws.redraw(key);
}

export function forgetDrafts(): void {
  drafts.clear();
}

/** Returns the draft, and redraws the component when it changes. */
export function useDraft(key: string): Draft | undefined {
  redraws.use(key);
  return drafts.get(key);
}

/** Whether the form called `name` is open. It stays open as long as a draft would. */
export function useOpen(name: string): [boolean, (isOpen: boolean) => void] {
  const key = `open ${name}`;
  const empty = { base: {}, version: null, edits: {}, secrets: [], isOpened: true };
  return [useDraft(key) !== undefined, (isOpen) => setDraft(key, isOpen ? empty : undefined)];
}

// The forms that have left the screen while they had edits, because their object was changed or removed. The frame shows what was typed.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { createRedraws } from './redraws.ts';
import type { Form } from './use-form.ts';

const closed = new Map<string, Form>();
const redraws = createRedraws();

/** The redraw after a click or a link comes within this time. */
const redrawMs = 100;
let recentActs = 0;
function noteAct(): void {
  recentActs += 1;
  setTimeout(() => (recentActs -= 1), redrawMs);
}
for (const event of ['click', 'hashchange']) addEventListener(event, noteAct, { capture: true });

/** For the component that draws `form`. */
export function useWatchedForm(form: Form): void {
  const newest = useRef(form);
  newest.current = form;
  useLayoutEffect(() => {
    if (closed.delete(form.key)) redraws.redraw();
    return () => {
      if (recentActs > 0 || newest.current.key !== form.key) return;
      closed.set(form.key, newest.current);
      redraws.redraw();
    };
  }, [form.key]);
}

export function useClosedForms(): Form[] {
  redraws.use();
  return [...closed.values()];
}

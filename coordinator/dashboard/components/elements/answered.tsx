// Shows requested data, or a placeholder while it loads, is empty or could not be loaded.
import type { ComponentChildren } from 'preact';
import type { Answer } from '../../client/use-answer.ts';

interface Props<T> {
  readonly to: Answer<T>;
  /** Renders the data. `at` is the time of the response. */
  readonly children: (value: T, at: number) => ComponentChildren;
}

/** Renders the data as soon as it is available. If a later request fails, the old data stays, and the frame says that it is out of date. */
export function Answered<T>({ to: { value, refusal, at }, children }: Props<T>) {
  if (value !== null) return <>{children(value, at)}</>;
  if (refusal === null) return <p class="loading">Loading …</p>;
  return (
    <p class="notice critical" role="alert">
      {refusal.message}
    </p>
  );
}

/** The text for an empty list. It explains what an empty list means. */
export function Nothing({ children }: { children: ComponentChildren }) {
  return <p class="nothing">{children}</p>;
}

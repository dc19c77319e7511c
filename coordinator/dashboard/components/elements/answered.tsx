// Shows requested data, or a placeholder while it loads, is empty or could not be loaded.
import type { ComponentChildren } from 'preact';
import { linkTo, readRoute } from '../../client/route.ts';
import type { Answer } from '../../client/use-answer.ts';
import { Title } from './headings.tsx';

interface Props<T> {
  readonly to: Answer<T>;
  /** For the object of a whole screen: the title if it cannot be loaded. */
  readonly name?: string;
  /** Renders the data. `at` is the time of the response. */
  readonly children: (value: T, at: number) => ComponentChildren;
}

/** Renders the data as soon as it is available. If a later request fails, the old data stays, and the frame says that it is out of date. */
export function Answered<T>({ to: { value, refusal, at }, name, children }: Props<T>) {
  if (value !== null) return <>{children(value, at)}</>;
  if (refusal === null) return <p class="loading">Loading …</p>;
  return (
    <>
      {name !== undefined && (
        <Title text={name}>
          <a href={linkTo(readRoute(location.hash).screen)}>Go to the list</a>
        </Title>
      )}
      <p class="notice critical" role="alert">
        {refusal.message}
      </p>
    </>
  );
}

/** The text for an empty list. It explains what an empty list means. */
export function Nothing({ children }: { children: ComponentChildren }) {
  return <p class="nothing">{children}</p>;
}

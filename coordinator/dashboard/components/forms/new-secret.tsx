// A token or key that was just created. It is shown only once, and only as long as it exists.
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { Question } from '../../client/questions.ts';
import { useAnswer } from '../../client/use-answer.ts';

interface Props<T> {
  /** Its list. */
  readonly question: Question<T>;
  readonly isIn: (answer: T) => boolean;
  readonly children: ComponentChildren;
}

/** Give each secret its own `key`. */
export function NewSecret<T>({ question, isIn, children }: Props<T>) {
  const { value } = useAnswer(question);
  const isListed = value !== null && isIn(value);
  // The first answer may be older than the secret.
  const wasListed = useRef(false);
  wasListed.current ||= isListed;
  return wasListed.current && !isListed ? null : <div class="made">{children}</div>;
}

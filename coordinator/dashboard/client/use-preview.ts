// The preview of a form that follows the typing.
import { useEffect, useState } from 'preact/hooks';
import { asRefusal, Refusal } from './client.ts';
import { mayPass, retryMs } from './use-answer.ts';
import type { Form } from './use-form.ts';

/** A preview waits for a pause in the typing. */
const typingMs = 400;

/** Returns the result of `look` for exactly this `request`; null until then, and without a request. A refusal goes to the form. */
export function usePreview<T>(form: Form, request: string | null, look: () => Promise<T>): T | null {
  const [last, setLast] = useState<{ request: string; preview: T } | null>(null);
  useEffect(() => {
    setLast(null);
    if (request === null) return;
    let isCurrent = true;
    const ask = async (): Promise<void> => {
      const preview = await look().catch(asRefusal);
      if (!isCurrent) return;
      form.refuse(preview instanceof Refusal ? [preview.message] : [], true);
      if (!(preview instanceof Refusal)) setLast({ request, preview });
      else if (mayPass(preview)) timer = setTimeout(ask, retryMs);
    };
    let timer = setTimeout(ask, typingMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [request]);
  return last?.request === request ? last.preview : null;
}

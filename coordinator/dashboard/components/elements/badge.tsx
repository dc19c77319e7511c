// A coloured word. The word is clear without its colour.
import type { ComponentChildren } from 'preact';
import type { Standing } from '../../../api/views/standing.ts';
import { Since } from './quantities.tsx';
import { Linked } from './text.tsx';

export type Tone = Standing['severity'];

export function Badge({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

/** The state of an object, as the API gives it. Its reason is in the tooltip, or below it with its age if it `isExplained`. */
export function State({ of, isExplained = false }: { of: Standing | null; isExplained?: boolean }) {
  if (of === null) return null;
  const { word, notes, severity, since, reason } = of;
  return (
    <>
      <span class="state" title={reason ?? undefined}>
        {[word, ...notes].map((text) => (
          <Badge key={text} tone={severity}>
            {text}
          </Badge>
        ))}
      </span>
      {isExplained && severity !== 'good' && (
        <small class="why long">
          {since !== null && <Since at={since} />}
          {since !== null && reason !== null && ': '}
          {reason !== null && <Linked text={reason} />}
        </small>
      )}
    </>
  );
}

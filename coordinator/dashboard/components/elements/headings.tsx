// The headings of a screen and of its parts.
import type { ComponentChildren } from 'preact';

/** `children` stand beside the heading. */
export function Title({ text, children }: { text: string; children?: ComponentChildren }) {
  return (
    <header class="title">
      <h1>{text}</h1>
      {children}
    </header>
  );
}

interface SectionProps {
  readonly title: string;
  /** Shown beside the title: a count, a link or a filter. */
  readonly aside?: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Section({ title, aside, children }: SectionProps) {
  return (
    <section aria-label={title}>
      <header class="section-head">
        <h2>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  );
}

// A coloured word. The word is clear without its colour.
import type { ComponentChildren } from 'preact';

export type Tone = 'good' | 'warning' | 'critical' | 'busy' | 'quiet';

export function Badge({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone}`}>{children}</span>;
}

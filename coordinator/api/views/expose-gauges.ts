// Writes metrics in the Prometheus text format, PURE.

type Labels = Readonly<Record<string, string | number>>;

/**
 * The help text, and a function for the value of an item. An unknown value is null and has no series, because 0 would look like a real
 * value.
 */
export type Gauge<T> = readonly [help: string, numberOf: (item: T) => number | boolean | null];

export const seconds = (ms: number | null): number | null => (ms === null ? null : ms / 1000);
export const info = (help: string): Gauge<unknown> => [`${help}; always 1`, () => 1];

/**
 * Writes each of `gauges` for each item, with the labels of the item, in the Prometheus text format. The series come directly from the
 * current values, so deleted objects have none, and 100,000 series take a fraction of a second. The keys are metric names; one that ends in `_total` is a counter. If
 * items have the same labels, only the first one is written.
 */
export function exposeGauges<T>(
  items: readonly T[],
  labelsOf: (item: T) => Labels,
  gauges: Readonly<Record<string, Gauge<T>>>,
): string {
  const series = new Map<string, T>();
  for (const item of items) {
    const labels = writeLabels(labelsOf(item));
    if (!series.has(labels)) series.set(labels, item);
  }
  let text = '';
  for (const [name, [help, numberOf]] of Object.entries(gauges)) {
    text += `# HELP ${name} ${help}\n# TYPE ${name} ${name.endsWith('_total') ? 'counter' : 'gauge'}\n`;
    for (const [labels, item] of series) {
      const value = numberOf(item);
      if (value !== null) text += `${name}${labels} ${Number(value)}\n`;
    }
  }
  return text;
}

function writeLabels(labels: Labels): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeText(String(value))}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

/** Paths may contain any character. */
function escapeText(text: string): string {
  return /["\\\n]/.test(text) ? text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n') : text;
}

// A chart of figures over time. uPlot draws on a canvas, which does not support CSS. Colours are therefore read from the page, and the chart
// is redrawn when they or its width change.
import { useEffect, useRef } from 'preact/hooks';
import UPlot from 'uplot';
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import { formatDay, formatHour, type TimeZone, useTimeZone } from '../../client/time-zone.ts';

export interface Line {
  readonly label: string;
  /** A custom CSS property: `--busy`. */
  readonly colour: string;
  /** `sparse` has dots, so a value between two gaps is visible. `steps` keeps each value until the next one. */
  readonly look?: 'dashed' | 'edge' | 'area' | 'sparse' | 'steps';
  /** The value at each of the times. Null if unknown. */
  readonly values: readonly (number | null)[];
}

/** A vertical line with a text. */
export interface Mark {
  /** ms since 1970. */
  readonly at: number;
  readonly label: string;
}

interface Props {
  /** Describes the chart for screen readers. */
  readonly label: string;
  /** ms since 1970, ascending. */
  readonly times: readonly number[];
  readonly lines: readonly Line[];
  /** The indexes of two lines, upper one first. The area between them is coloured. */
  readonly band?: readonly [number, number];
  readonly marks?: readonly Mark[];
  /** Default: bytes. The axis of a binary unit has round values in powers of 1024. */
  readonly unit?: { readonly format: (value: number) => string; readonly isBinary: boolean };
  readonly height?: number;
}

const stepped = UPlot.paths.stepped?.({ align: 1 });

const bytes = { format: formatBytes, isBinary: true };

export function Chart({ label, times, lines, band, marks = [], unit = bytes, height = 240 }: Props) {
  const place = useRef<HTMLDivElement>(null);
  const zone = useTimeZone();
  const data = [times.map((at) => at / 1000), ...lines.map(({ values }) => values)] as UPlot.AlignedData;

  useEffect(() => {
    const element = place.current;
    if (element === null) return;
    let plot: UPlot | null = null;
    const draw = () => {
      plot?.destroy();
      plot = new UPlot(optionsFor(element, { lines, band, marks, zone, unit, height }), data, element);
    };
    // The legend can gain a line under the pointer, and a new plot would lose the cursor.
    const watcher = new ResizeObserver(() => {
      if (plot?.width !== element.clientWidth) draw();
    });
    watcher.observe(element);
    const dark = matchMedia('(prefers-color-scheme: dark)');
    dark.addEventListener('change', draw);
    const theme = new MutationObserver(draw);
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      watcher.disconnect();
      theme.disconnect();
      dark.removeEventListener('change', draw);
      plot?.destroy();
    };
  }, [JSON.stringify([data, lines.map((line) => [line.label, line.colour]), band, marks, zone])]);

  return <div class="chart" ref={place} role="img" aria-label={label} />;
}

interface Look extends Required<Pick<Props, 'lines' | 'marks' | 'unit' | 'height'>> {
  readonly band: Props['band'];
  readonly zone: TimeZone;
}

function optionsFor(element: HTMLElement, { lines, band, marks, zone, unit, height }: Look): UPlot.Options {
  const colourOf = (property: string) => readColour(element, property);
  const axis = {
    stroke: colourOf('--text-soft'),
    grid: { stroke: colourOf('--line'), width: 1 },
    ticks: { show: false },
    font: '12px system-ui, sans-serif',
  };
  return {
    width: element.clientWidth,
    height,
    // Labels are at full hours and days of the selected time zone.
    ...(zone === 'UTC' && { tzDate: (at) => UPlot.tzDate(new Date(at * 1000), 'Etc/UTC') }),
    // Room for half of the last label.
    padding: [null, 32, null, null],
    cursor: { y: false },
    scales: { y: { range: (_, _least, most) => [0, most * 1.05 || 1] } },
    axes: [
      { ...axis, size: 32, space: spaceOfMinute, values: (_, splits) => labelTimes(splits, zone) },
      {
        ...axis,
        size: 76,
        values: (_, splits) => splits.map(unit.format),
        ...(unit.isBinary && { incrs: binarySteps }),
      },
    ],
    series: [
      {
        label: 'Time',
        value: (_, at) =>
          at === null ? '–' : `${formatDay(at * 1000, zone)}, ${formatHour(at * 1000, zone)}`,
      },
      ...lines.map(
        ({ label, colour, look }): UPlot.Series => ({
          label,
          stroke: colourOf(colour),
          width: look === 'edge' ? 0 : 2,
          ...(look === 'dashed' && { dash: [6, 5] }),
          ...(look === 'area' && { fill: colourOf('--good-soft') }),
          ...(look === 'steps' && stepped !== undefined && { paths: stepped }),
          points: { show: look === 'sparse', size: 3, fill: colourOf(colour) },
          // The edge of a band has no entry of its own in the legend.
          ...(look === 'edge' && { class: 'edge' }),
          value: (_, value) => (value === null ? '–' : unit.format(value)),
        }),
      ),
    ],
    ...(band && { bands: [{ series: [band[0] + 1, band[1] + 1], fill: colourOf('--busy-soft') }] }),
    hooks: { draw: [(plot) => drawMarks(plot, marks, colourOf('--text-soft'))] },
  };
}

/** Draws the marks from left to right. A text stands left of its line, or right of it at the left edge. It is left out if it would cover another. */
function drawMarks({ ctx, bbox, valToPos }: UPlot, marks: readonly Mark[], colour: string): void {
  const ratio = devicePixelRatio;
  ctx.save();
  ctx.strokeStyle = ctx.fillStyle = colour;
  ctx.font = `${11 * ratio}px system-ui, sans-serif`;
  ctx.textAlign = 'left';
  ctx.setLineDash([2 * ratio, 3 * ratio]);
  let free = 0;
  for (const { at, label } of marks) {
    const x = valToPos(at / 1000, 'x', true);
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
    const width = ctx.measureText(label).width + 8 * ratio;
    const left = x - width < bbox.left ? x : x - width;
    if (left < free) continue;
    ctx.fillText(label, left + 4 * ratio, bbox.top + bbox.height - 6 * ratio);
    free = left + width;
  }
  ctx.restore();
}

/** Returns the least pixels between two times on the axis. Their labels have no seconds, so they are at least a minute apart. */
function spaceOfMinute(_: UPlot, _axis: number, first: number, last: number, width: number): number {
  return Math.max(50, Math.floor((60 * width) / Math.max(60, last - first)));
}

/** 1, 2 and 5 times powers of 1024, for round sizes on the axis. */
const binarySteps = Array.from({ length: 6 }, (_, power) =>
  [1, 2, 5, 10, 20, 50, 100, 200, 500].map((step) => step * 1024 ** power),
).flat();

/** Resolves a colour for the canvas. Custom properties may have different values for the light and the dark theme. */
function readColour(element: HTMLElement, property: string): string {
  element.style.color = `var(${property})`;
  const { color } = getComputedStyle(element);
  element.style.color = '';
  return color;
}

/** Returns the labels for `seconds` (since 1970, ascending). The first label of each day is its date. A repeated label is left out. */
function labelTimes(seconds: readonly number[], zone: TimeZone): string[] {
  const times = seconds.map((at) => at * 1000);
  const [first = 0, second = first + dayMs] = times;
  const areDays = second - first >= 0.9 * dayMs;
  const labels = times.map((at, index) => {
    const date = formatDay(at, zone);
    const isNewDay = index === 0 || formatDay(times[index - 1] ?? 0, zone) !== date;
    return areDays || isNewDay ? date : formatHour(at, zone);
  });
  return labels.map((label, index) => (label === labels[index - 1] ? '' : label));
}

// `mortar mesh`: shows the connectivity between servers. A small cluster has a table of all pairs, a large one only a list of problems.
import { counted } from '../../../shared/lib/counted.ts';
import type { MeshView, ObserverView, ReadingView } from '../../api/views/mesh-view.ts';
import { ago } from '../../columns/wording.ts';
import { compareNames } from '../list/choose.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable, renderTable } from '../table.ts';

/** Each server takes three columns, so more do not fit into 100 characters. */
const mostInMatrix = 24;
const defaultWidth = 100;

export function addMeshCommand(program: MortarCommand): void {
  const summary = 'Show connectivity of servers; exit with 2 on failures';
  program.apiCommand('mesh [server]', summary).watchAction(async (run, server?: string) => {
    const first = await run.client.get('/v1/mesh', { server, limit: 1 });
    const { conclusions, conclusionCount } = first;
    const items = await run.client.list('/v1/mesh', { server });
    const answer = { conclusions, conclusionCount, items };
    run.show(answer, () => renderMesh(answer, run.terminal.width, server !== undefined));
    if (conclusionCount > 0) run.terminal.exitWith(2);
  });
}

/** Returns the conclusions, then a table of all pairs, or only of failed ones if that would be too wide. */
export function renderMesh(
  { conclusions, conclusionCount, items: all }: Omit<MeshView, 'next'>,
  width: number | null,
  isAboutOne = false,
): string {
  const items = all.toSorted((a, b) => compareNames(a.server, b.server));
  if (items.length === 0) return 'No servers. To add one: mortar join-token create\n';
  const sentences = conclusions.map(({ code, sentence }) => `${code}: ${printable(sentence)}\n`);
  if (conclusionCount > conclusions.length)
    sentences.push(`and ${conclusionCount - conclusions.length} more\n`);
  if (conclusionCount === 0)
    sentences.push(`${describeQuiet(items)} (${counted(items.length, 'server')}).\n`);
  const matrixWidth = nameWidth(items) + 4 + 3 * items.length;
  const fits = items.length <= mostInMatrix && matrixWidth <= (width ?? defaultWidth);
  if (isAboutOne) return `${sentences.join('')}\n${renderReadings(items, () => true, width)}`;
  if (fits) return `${sentences.join('')}\n${renderMatrix(items)}`;
  return `${sentences.join('')}\n${renderReadings(items, (reading) => markOf(reading) !== '.', width)}`;
}

/** Returns the text for a mesh without conclusions. */
function describeQuiet(items: readonly ObserverView[]): string {
  const readings = items.flatMap(({ isHeard, readings }) => (isHeard ? readings : []));
  if (!items.some(({ isHeard }) => isHeard)) return 'No server sends data, so the connections are unknown';
  if (readings.length === 0) return 'No probes yet';
  return readings.every((reading) => markOf(reading) === '.')
    ? 'All probed servers respond'
    : 'Some probes fail; the cause is not known yet';
}

const legend =
  '. answers   R refused   ? checking   x unreachable   b brick port closed   - not probed recently\n';

/** Rows are the sources of probes, columns their targets. */
function renderMatrix(items: readonly ObserverView[]): string {
  const wide = nameWidth(items);
  const head = items.map((_, index) => String(index + 1).padStart(3)).join('');
  const rows = items.map(({ server, isHeard, readings }, index) => {
    // The results of an offline server are outdated.
    const known = isHeard ? readings : [];
    const marks = new Map(known.map((reading) => [reading.server, markOf(reading)]));
    const cells = items.map((each) => (marks.get(each.server) ?? '-').padStart(3)).join('');
    return `${String(index + 1).padStart(3)} ${printable(server).padEnd(wide)}${cells}\n`;
  });
  return `${' '.repeat(wide + 4)}${head}\n${rows.join('')}\n${legend}`;
}

function nameWidth(items: readonly ObserverView[]): number {
  return Math.max(...items.map(({ server }) => server.length));
}

function markOf({ reach, result, closed }: ReadingView): string {
  if (reach === 'unreachable') return 'x';
  if (reach === 'suspect') return '?';
  if (result !== 'open') return 'R';
  return closed.length > 0 ? 'b' : '.';
}

function renderReadings(
  items: readonly ObserverView[],
  isShown: (reading: ReadingView) => boolean,
  width: number | null,
): string {
  const rows = items.flatMap(({ server, readings }) =>
    readings
      .filter(isShown)
      .map((reading) => [
        server,
        reading.server,
        reading.address ?? '?',
        reading.reach === 'suspect' ? 'checking' : reading.reach,
        reading.result,
        reading.closed.map(({ port, result }) => `${port} ${result}`).join(', ') || '-',
        ago(reading.probedAgeMs),
        reading.answeredAgeMs === null ? 'never' : ago(reading.answeredAgeMs),
      ]),
  );
  if (rows.length === 0) return '';
  const titles = ['FROM', 'TO', 'ADDRESS', 'REACH', '24007', 'BRICKS CLOSED', 'PROBED', 'ANSWERED'];
  const columns = titles.map((title, index) => ({
    title,
    canShrink: index < 3 || index === 5,
    canDrop: index > 4,
  }));
  return renderTable(columns, rows, width);
}

// `mortar forecast VOLUME`: shows when each subvolume and each share will be full, with a range, and its growth rate.
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { ForecastView } from '../../api/views/forecast-view.ts';
import { ordinal, size } from '../../columns/wording.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderTable } from '../table.ts';

export function addForecastCommand(program: MortarCommand): void {
  const summary = 'Show when a volume and its shares will be full';
  program.apiCommand('forecast <volume>', summary).watchAction(async (run, name: string) => {
    const path = `/v1/volumes/${encodeURIComponent(name)}/forecast` as const;
    run.show(await run.client.get(path), renderForecast);
  });
}

function renderForecast(forecast: ForecastView, width: number | null): string {
  const { subvolumes, quota, shares = [], directories = [], promised, asOf, leadTimeMs } = forecast;
  const until = (time: number) => formatDuration(Math.max(0, time - asOf));
  const table = renderTable(
    [
      { title: 'SUBVOLUME', align: 'right' },
      { title: 'FREE', align: 'right' },
      { title: 'PER DAY', align: 'right' },
      { title: 'FULL IN' },
      { title: 'RANGE' },
      { title: 'HISTORY', canDrop: true },
      { title: 'DETAILS', isText: true },
    ],
    [
      ...subvolumes.map(({ index, ...forecast }) => ({ name: ordinal(index), ...forecast })),
      ...(quota == null ? [] : [{ ...quota, name: 'quota' }]),
      ...shares.map((share) => ({ ...share, name: `share ${share.name}` })),
      ...directories.map((directory) => ({ ...directory, name: `quota ${directory.path}` })),
    ].map(({ name, freeBytes, bytesPerDay, fullAt, isFull, historyMs, sentence }) => [
      name,
      size(freeBytes),
      bytesPerDay === null ? '-' : size(Math.round(bytesPerDay)),
      isFull ? 'full now' : fullAt === null ? '-' : until(fullAt.likely),
      isFull || fullAt === null
        ? '-'
        : `${until(fullAt.early)} – ${fullAt.late === null ? 'never' : until(fullAt.late)}`,
      historyMs === null || historyMs === 0 ? 'none' : formatDuration(historyMs),
      sentence,
    ]),
    width,
  );
  const lead =
    leadTimeMs === null
      ? 'The policy ignores forecasts.'
      : `An expansion is due when a subvolume will be full within ${formatDuration(leadTimeMs)}.`;
  const promise = promised == null ? '' : `${promised.sentence}.\n`;
  return `${table}\n${forecast.volume}: ${forecast.outOfSpace.sentence}.\n${lead}\n${promise}`;
}

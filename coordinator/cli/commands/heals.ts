// `mortar heals [VOLUME]`: shows the backlog of each brick, whether it shrinks, and the oldest entries with why they wait.
import { formatDuration } from '../../../shared/lib/duration.ts';
import { describeTrend } from '../../../shared/model/report/heal-reasons.ts';
import type { HealView } from '../../api/views/heal-view.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderTable } from '../table.ts';

export function addHealsCommand(program: MortarCommand): void {
  program
    .apiCommand('heals [volume]', 'Show pending heals and why they wait')
    .watchAction(async (run, volume: string | undefined) => {
      const answer = await run.client.get('/v1/heals', { volume });
      run.show(
        answer,
        ({ items }, width) =>
          items.map((heals) => renderHeals(heals, volume === undefined, width)).join('\n') ||
          'No pending heals.\n',
      );
    });
}

function renderHeals(heals: HealView, isOfCluster: boolean, width: number | null): string {
  const { volume, bricks, entries } = heals;
  const backlog = renderTable(
    [
      { title: 'VOLUME' },
      { title: 'BRICK', canShrink: true },
      { title: 'PENDING', align: 'right' },
      { title: 'TREND' },
    ],
    bricks.map(({ brick, pending, changePerMinute }) => [
      volume,
      brick,
      String(pending ?? 'unknown'),
      describeTrend(changePerMinute),
    ]),
    width,
  );
  const oldest = renderTable(
    [
      { title: 'PATH', canShrink: true },
      { title: 'WAITING', align: 'right' },
      { title: 'REASON', isText: true },
    ],
    entries.map(({ path, since, sentence }) => [
      path,
      formatDuration(Math.max(0, Date.now() - since)),
      sentence,
    ]),
    width,
  );
  const advice = adviceFor(heals, isOfCluster).map((line) => `${line}\n`);
  return [backlog, entries.length > 0 ? oldest : '', advice.join('')]
    .filter((part) => part !== '')
    .join('\n');
}

function adviceFor(
  { volume, isComplete, splitBrainCount, stuckCount }: HealView,
  isOfCluster: boolean,
): string[] {
  return [
    !isComplete &&
      `Not all entries are listed.${isOfCluster ? ` For more: mortar volume heals ${volume}` : ''}`,
    splitBrainCount > 0 && `To compare the copies: mortar repair split-brain ${volume}`,
    stuckCount > 0 && `To clear the entries that cannot heal: mortar repair heals-stuck ${volume}`,
  ].filter((line) => line !== false);
}

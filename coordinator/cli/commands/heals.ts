// `mortar heals [VOLUME]`: shows the backlog of each brick, whether it shrinks, and the oldest entries with why they wait.
import type { HealView } from '../../api/views/heal-view.ts';
import { backlogFields, healFields } from '../../columns/volumes.ts';
import { renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';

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
  const fields = [{ title: 'VOLUME', value: () => volume }, ...backlogFields];
  const backlog = renderList({ fields, empty: '' }, bricks, width);
  const oldest = renderList({ fields: healFields, empty: '' }, entries, width);
  const advice = adviceFor(heals, isOfCluster).map((line) => `${line}\n`);
  return [backlog, oldest, advice.join('')].filter((part) => part !== '').join('\n');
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

// `mortar risks [VOLUME]`: shows the known bugs of GlusterFS that apply, what Mortar does about them, and what an operator can do.
import type { HazardView } from '../../api/views/hazard-view.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';

export function addRisksCommand(program: MortarCommand): void {
  program
    .apiCommand('risks [volume]', 'Show the GlusterFS bugs that apply to volumes')
    .watchAction(async (run, volume: string | undefined) => {
      const answer = await run.client.get('/v1/risks', { volume });
      run.show(
        answer,
        ({ items }) =>
          items.map((hazard) => renderHazard(hazard, volume === undefined)).join('\n') || 'No volumes.\n',
      );
    });
}

/** The list for one volume, and --json, have the others. */
const mostShown = 5;

function renderHazard(hazard: HazardView, isOfCluster: boolean): string {
  const { id, versions, trigger, harm, response, advice, guide, volumes, obstacles } = hazard;
  const blocking = obstacles.map(({ volume, sentence }) =>
    isOfCluster ? `${volume}: ${sentence}` : sentence,
  );
  const lines = [
    versions === null ? id : `${id} (GlusterFS ${versions})`,
    ...(isOfCluster ? [`Volumes:  ${firstOf(volumes).join(', ')}`] : []),
    ...firstOf(blocking).map((sentence) => `Blocking: ${sentence}`),
    `Trigger:  ${trigger}`,
    `Harm:     ${harm}`,
    `Mortar:   ${response}`,
    `You:      ${advice}`,
    ...(guide === null ? [] : [`Guide:    "${guide.heading}" in ${guide.path}`]),
  ];
  return `${lines.map(printable).join('\n  ')}\n`;
}

function firstOf(texts: readonly string[]): readonly string[] {
  return texts.length <= mostShown
    ? texts
    : [...texts.slice(0, mostShown), `and ${texts.length - mostShown} more`];
}

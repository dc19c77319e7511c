// `mortar volumes [NAME]`: shows the usage of each volume and of its fullest subvolume, the current decision, and the last expansions.

import { counted } from '../../../shared/lib/counted.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { isUnbalanced } from '../../../shared/model/policy/is-unbalanced.ts';
import { describeCheck } from '../../../shared/model/report/replica-words.ts';
import { describeProof } from '../../../shared/model/volume/scrub-words.ts';
import type { VolumeSummary, VolumeView } from '../../api/views/volume-view.ts';
import { labelOf } from '../../columns/field.ts';
import { quotaFields, subvolumeFields, volumeFields } from '../../columns/volumes.ts';
import { size } from '../../columns/wording.ts';
import { renderCandidates } from '../candidates.ts';
import { unbroken } from '../fold.ts';
import { type List, renderList } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { renderClientSetup } from '../render-client-setup.ts';
import { renderRisks } from '../render-risks.ts';
import { printable } from '../table.ts';
import { brickList } from './bricks.ts';
import { renderRemedy } from './health.ts';
import { renderDecision } from './preview.ts';

export function addVolumesCommand(parent: MortarCommand, word = 'volumes'): void {
  parent
    .listCommand(`${word} [volume]`, 'List volumes, or show one in detail')
    .watchAction(async (run, name: string | undefined) => {
      if (name === undefined) return await run.showAll('/v1/volumes', volumeList);
      run.show(await run.client.get(`/v1/volumes/${encodeURIComponent(name)}`), renderWithOptions);
    });
}

export const volumeList: List<VolumeSummary> = {
  fields: volumeFields,
  sort: '-fullest-subvolume,volume',
  needsVolumes: true,
  notes: renderExpansions,
  empty: 'No volumes. To create one: mortar volume create NAME\n',
};

/** More would push the plans in `mortar status` off the screen. */
const mostExpansions = 3;

/** Returns a line for each of the volumes that grew last, newest first. */
export function renderExpansions(volumes: readonly VolumeSummary[]): string {
  const all = volumes.flatMap(({ lastExpansion }) => lastExpansion ?? []).sort((a, b) => b.at - a.at);
  const lines = all.slice(0, mostExpansions).map(({ sentence }) => `${printable(sentence)}\n`);
  const rest = all.length - lines.length;
  return `${lines.join('')}${rest > 0 ? `${counted(rest, 'other volume')} grew earlier: mortar volume show NAME\n` : ''}`;
}

function proofOf({ name, scrub }: VolumeView): string[] {
  if (scrub == null) return [];
  const news =
    scrub.differing > 0 ? `${counted(scrub.differing, 'name')} now different` : 'scrub in progress';
  const more = scrub.differing > 0 || scrub.isRunning ? `; ${news}: mortar volume scrub ${name} --show` : '';
  return [`copies last proved equal: ${describeProof(scrub.proved, atTime)}${more}`];
}

/** Returns a volume in detail: its state and the decision first. */
export function renderVolume(volume: VolumeView, width: number | null, isWide: boolean): string {
  const { shape, space, quota, policy } = volume;
  const head = [
    `${volume.name}: ${volume.kind}, ${volume.status}, ${counted(shape.subvolumes, 'subvolume')}, ${counted(shape.bricks, 'brick')}`,
    `space: ${size(space?.freeBytes ?? null)} free of ${size(space?.sizeBytes ?? null)}`,
    ...(volume.lastExpansion == null ? [] : [volume.lastExpansion.sentence]),
    ...(quota == null ? [] : [`quota: ${size(quota.usedBytes)} used of ${size(quota.limitBytes)}`]),
    `policy: mode ${policy.mode}, threshold ${policy.level.freePercent}% free, target ${policy.target.freePercent}% free${volume.isDefaultPolicy ? ' (default policy)' : ''}`,
    ...stateOf(volume),
    ...(volume.criticalFinding === undefined ? [] : [`critical: ${volume.criticalFinding.sentence}`]),
    ...consistencyOf(volume),
    ...proofOf(volume),
  ];
  const subvolumes = renderList({ fields: subvolumeFields(volume), empty: '' }, volume.subvolumes, width);
  // On a terminal, the heading has the name already.
  const fields = width === null ? brickList.fields : brickList.fields.slice(1);
  const bricks = renderList(
    { ...brickList, fields },
    volume.subvolumes.flatMap((subvolume) => subvolume.bricks),
    width,
  );
  const { decision } = volume;
  const parts = [
    `${head.map(printable).join('\n')}\n${(volume.replicas ?? []).map(renderReplica).join('')}`,
    decision === null ? '' : `${renderDecision(decision, volume.growthStanding?.word)}${adviceFor(volume)}`,
    subvolumes,
    bricks,
    renderList({ fields: quotaFields, empty: '' }, volume.directoryQuotas, width),
    decision === null ? '' : renderCandidates(decision.candidates, isWide),
    renderAccess(volume, isWide),
  ];
  return parts.filter((part) => part !== '').join('\n');
}

function renderWithOptions(volume: VolumeView, width: number | null, isWide: boolean): string {
  const options = Object.entries(volume.options).map(([option, value]) => `${option} = ${value}`);
  return renderVolume(volume, width, isWide) + section('Options', options.sort());
}

function section(title: string, lines: readonly string[]): string {
  return `${title}:${lines.length === 0 ? ' none' : ''}\n${lines.map((line) => `  ${printable(line)}\n`).join('')}`;
}

function renderAccess(volume: VolumeView, isWide: boolean): string {
  const {
    mountCommand,
    hostsLines,
    hasFirewall,
    access,
    refusedHosts,
    clients = [],
    areClientsKnown,
  } = volume;
  const more = access.hosts.includes('*')
    ? []
    : [`To admit another host: mortar volume allow ${volume.name} ADDRESS`];
  const refused = refusedHosts.map(
    ({ name, address, at, command }) => `${name ?? address} at ${atTime(at)}; to admit it: ${command}`,
  );
  return [
    mountCommand === undefined ? '' : renderClientSetup(hostsLines, isWide),
    hasFirewall === true
      ? 'Its address must be declared, or in allow under [firewall] in cluster.toml.\n'
      : '',
    mountCommand === undefined ? '' : unbroken(section('To mount it', [mountCommand])),
    section('Access', [access.sentence, ...more]),
    refused.length === 0 ? '' : unbroken(section('Recently refused', refused)),
    section(
      areClientsKnown ? 'Clients' : 'Known clients',
      clients.map(({ name, mounts }) => [name, ...mounts].join('  ')),
    ),
  ].join('');
}

/** Returns the command that follows from the decision, if there is one. */
function adviceFor(volume: VolumeView): string {
  const { name, decision, subvolumes, policy } = volume;
  if (decision?.kind === 'proposed' && decision.plan !== null) {
    return `${renderRisks(volume.proposalRisks, volume.proposalCaveats)}To approve it:\n  mortar plan approve ${decision.plan}\n`;
  }
  if (decision?.kind !== 'off') return '';
  const isLow = subvolumes.some(({ freePercent }) => (freePercent ?? 100) < policy.level.freePercent);
  const once =
    isLow && isUnbalanced(volume, policy.level)
      ? `To relieve its fullest subvolume:\n  mortar volume rebalance ${name}`
      : `To expand it once:\n  mortar volume grow ${name}`;
  return `${once}\nTo let Mortar propose expansions:\n  mortar policy ${name} --set mode=plan\n`;
}

/** Empty if all is well. The findings have lines of their own. */
function stateOf({ standing, condition }: VolumeView): string[] {
  if (standing.severity === 'good') return [];
  return [`state: ${condition?.sentence ? `${standing.word} (${condition.sentence})` : labelOf(standing)}`];
}

function consistencyOf({ isConsistent }: VolumeView): string[] {
  if (isConsistent === true) return [];
  return isConsistent === null
    ? ['Volume configuration could not be compared on all servers.']
    : ['Volume configuration differs between servers.'];
}

type Replica = VolumeView['replicas'][number];

/**
 * Returns a line about a geo-replication session: the state, the delay, and the last comparison of some files. The findings follow with
 * their remedies.
 */
export function renderReplica({
  target,
  standing,
  isFirstCopy,
  behindSince,
  check,
  findings,
}: Replica): string {
  const delay = isFirstCopy ? 'the first copy is not finished' : describeDelay(behindSince);
  const line = [`geo-replication to ${target}: ${standing.word}`, delay, describeCheck(check)];
  const problems = (findings ?? []).map(
    ({ sentence, since, ...remedy }) =>
      `  since ${atTime(since)}: ${printable(sentence)}\n${renderRemedy(remedy)}`,
  );
  return `${printable(line.join(', '))}\n${problems.join('')}`;
}

function describeDelay(behindSince: number | null): string {
  return behindSince === null ? 'up to date' : `changes since ${atTime(behindSince)} are not copied yet`;
}

// Findings about the coordinator itself: its bus, its disk, its notifications, its tokens, and database rows that it cannot read.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { isDueForRenewal } from '../../../../shared/lib/due-for-renewal.ts';
import { formatDuration } from '../../../../shared/lib/duration.ts';
import { atTime, dayMs } from '../../../../shared/lib/time.ts';
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import type { LeftOut, OwnCondition } from '../../cluster/own-condition.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { unreadOutUntil } from '../../execution/orders-to-send.ts';
import { makeFinding } from '../make-finding.ts';
import { findSecondLeader, groupFindings } from './group-findings.ts';

const subject = 'coordinator';
/** Enough for its database and some backups, and for about an hour of a log that grows out of control. */
const fewBytes = 512 * 1024 ** 2;
/** Each change waits for the disk and delays everything else. */
const slowMs = 1_000;

/** Certificates are usually renewed a month before they expire. */
const soonMs = 7 * dayMs;

/** Enough to outlast a holiday. */
const tokenNoticeMs = 14 * dayMs;
/** A token with a shorter life is meant to expire. An expired one is named for this long. */
const briefTokenMs = 7 * dayMs;

/** The findings about the coordinator, its group and its notification targets. */
export function coordinatorFindings(state: State, now: number): Finding[] {
  return [
    ...ownFindings(state, now),
    ...(state.own.group === undefined ? [] : groupFindings(state.own.group)),
    ...findSecondLeader(state.own.otherGroupAt, now),
    ...findStuckTargets(state),
    ...findExpiringTokens(state.own, now),
  ];
}

function ownFindings(state: State, now: number): Finding[] {
  const { bus, disk, unsaved, leftOut, cacheProblem, certificate, unconfirmed = [] } = state.own;
  const held = leftOut.filter(({ until }) => until === undefined || now < until);
  const mutes = held.filter(({ kind }) => kind === 'mute');
  // One finding covers all mutes.
  const told = held.filter((row) => row.kind !== 'mute' || row === mutes[0]);
  const findings = told.flatMap((row) => findLeftOut(row, state, now));
  const add = (code: FindingCode, sentence: string) => findings.push(makeFinding(code, subject, sentence));
  if (unconfirmed.length > 0)
    add('servers-unconfirmed', `Not confirmed since the restore: ${listed(unconfirmed)}`);
  if (disk !== null && disk.problem === null) {
    if (disk.freeBytes < fewBytes)
      add('coordinator-disk-low', `the disk of the coordinator has ${formatBytes(disk.freeBytes)} free`);
    if (disk.tookMs >= slowMs) {
      const sentence = `the disk of the coordinator took ${formatDuration(disk.tookMs)} to write 4 KiB`;
      add('coordinator-disk-slow', sentence);
    }
  }
  if (!bus.isThere) {
    const sentence = `the coordinator has not reached the bus since ${atTime(bus.since)}: there is no recent data from any server`;
    add('bus-away', sentence);
  }
  if (cacheProblem !== null) {
    const sentence = `the coordinator runs without its history and stores none: ${cacheProblem}`;
    add('coordinator-without-cache', sentence);
  }
  const wrong = whatIsWrongWith(certificate, now);
  if (wrong !== null) add('api-certificate', `the certificate of the API ${wrong}`);
  if (unsaved !== null) {
    const sentence = `the coordinator has been unable to save anything since ${atTime(unsaved.since)}: ${unsaved.why}`;
    add('coordinator-cannot-save', sentence);
  }
  return findings;
}

function whatIsWrongWith(certificate: OwnCondition['certificate'], now: number): string | null {
  if (certificate === null) return null;
  if (certificate === 'unusable')
    return 'is invalid or cannot be read: the coordinator uses its own, which other hosts do not trust';
  if (!isDueForRenewal(certificate, now, soonMs)) return null;
  const { until } = certificate;
  return `${now < until ? 'expires' : 'expired'} at ${atTime(until)}`;
}

/** Unreadable rows and their effect. Old plans and the numbers of configurations are only logged, because nothing depends on them. */
const rows: Partial<
  Record<LeftOut['kind'], (name: string, instead: unknown) => readonly [what: string, effect: string]>
> = {
  policy: (name) => [
    `the policy of ${name}`,
    'unknown settings are ignored, and the volume is not expanded automatically',
  ],
  cluster: () => ['the default policy and the freeze', 'the cluster is frozen'],
  declaration: () => ['the declared cluster', 'no configuration is sent to the servers'],
  'provided-disk': (name) => [`the disk ${name}`, 'its server is not allowed to format it'],
  shares: () => ['the shares', 'none of them is shown or changed'],
  scrubs: (id) => [
    `the scrubs of the volume with the ID ${id}`,
    'its differences are unknown until the next scrub',
  ],
  'notification-target': (name, instead) =>
    instead === null
      ? [`the notification target ${name}`, 'nothing is sent to it']
      : [`all settings of the notification target ${name}`, 'it uses those that this version knows'],
  mute: () => ['a mute', 'its findings are shown again'],
  plan: (name) => [`the plan ${name}`, 'it is not continued'],
  proposal: (name) => [`the proposal ${name}`, 'it cannot be approved'],
};

/** Empty once the value has been set again. */
function findLeftOut({ kind, name, problem, instead }: LeftOut, state: State, now: number): Finding[] {
  const row = rows[kind]?.(name, instead);
  if (row === undefined) return [];
  if (kind === 'policy' && ![...state.policies.values()].some((policy) => policy === instead)) return [];
  if (kind === 'cluster' && state.intent !== instead) return [];
  if (kind === 'scrubs' && state.scrubs?.keys().some((id) => id === name)) return [];
  if (kind === 'declaration' && state.declaration !== null) return [];
  const [what, effect] = row;
  const until = kind === 'plan' ? unreadOutUntil(state, now) : null;
  const waits =
    until === null
      ? ''
      : `, and nothing else is changed before ${atTime(until)}, as its last command may still run`;
  const sentence = `this version of Mortar cannot read ${what} in the coordinator’s database (${problem}): ${effect}${waits}`;
  const about = kind === 'mute' ? 'mute' : name;
  const isKept = kind === 'mute' || kind === 'plan' || kind === 'proposal' || kind === 'provided-disk';
  const details = isKept ? { as: 'kept-row', NAME: about } : {};
  return [makeFinding('stored-row-unknown', about, sentence, details)];
}

/** Of the tokens with one name, only the last to expire counts: the others were renewed. */
function findExpiringTokens({ tokens = [] }: OwnCondition, now: number): Finding[] {
  const lasting = tokens.filter(
    ({ createdAt, expiresAt }) => expiresAt - createdAt > briefTokenMs && now < expiresAt + briefTokenMs,
  );
  return [...Map.groupBy(lasting, ({ name }) => name)].flatMap(([name, namesakes]) => {
    const { id, role, createdAt, expiresAt } = namesakes.reduce((a, b) =>
      b.expiresAt > a.expiresAt ? b : a,
    );
    if (!isDueForRenewal({ from: createdAt, until: expiresAt }, now, tokenNoticeMs)) return [];
    const sentence = `the API token of ${name} ${now < expiresAt ? 'expires' : 'expired'} at ${atTime(expiresAt)}`;
    return makeFinding('token-expires', name, sentence, { ROLE: role, TOKEN: id });
  });
}

function findStuckTargets({ notified }: State): Finding[] {
  return notified.flatMap(({ name, waiting, failingSince, problem }) => {
    if (failingSince === null) return [];
    const why = problem === null ? '' : `: ${problem}`;
    const sentence = `notifications to ${name} have failed since ${atTime(failingSince)} (${waiting} waiting)${why}`;
    return [makeFinding('notifications-stuck', name, sentence)];
  });
}

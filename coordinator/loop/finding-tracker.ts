// Stores data about findings that is not in any report: since when each is known, and the mutes. Mutes are saved before they are
// acknowledged. The rest is a cache that is written every few seconds.

import { compareText } from '../../shared/lib/compare-text.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { atTime } from '../../shared/lib/time.ts';
import {
  type Finding,
  type FindingCode,
  findingCatalogue,
  type ListedFinding,
} from '../../shared/model/findings/finding.ts';
import type { Mute } from '../../shared/model/findings/mute.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Cluster } from '../core/cluster/cluster.ts';
import type { EndedVolume, State } from '../core/cluster/state.ts';
import { listed } from '../core/cluster/wording.ts';
import { isAbout } from '../core/declared/follow-volumes.ts';
import { findingId, followFindings, type KnownFindings, returnMs } from '../core/health/follow-findings.ts';
import { listFindings } from '../core/health/list-findings.ts';
import { withoutVainRemedies } from '../core/health/vain-remedies.ts';
import type { Store } from '../store/open-store.ts';
import type { JournalEntry } from '../store/store.ts';

/** More than operators can keep track of. */
const mostMutes = 1_000;
/** A group has these while it stops and again while it starts, so each start gives them a new grace period. */
const partOfRestart: readonly FindingCode[] = ['no-majority', 'standby-missing'];

/** What to mute: all findings with the code, or only the one about `subject`. */
export interface MuteRequest extends Pick<Mute, 'code' | 'subject' | 'reason'> {
  readonly forMs: number;
}

export type FindingTracker = ReturnType<typeof createFindingTracker>;

/** Continues with the data of `store`; `mutes` are the stored ones. */
export function createFindingTracker({
  store,
  clock,
  ...start
}: {
  store: Pick<Store, 'save' | 'loadFindings' | 'saveFindings'>;
  clock: Clock;
  mutes: readonly Mute[];
}) {
  const lasting = store.loadFindings().filter(({ code }) => !partOfRestart.includes(code));
  let known: KnownFindings = new Map(lasting.map((one) => [findingId(one), one]));
  let saved = known;
  let firstAt: number | undefined;
  let { mutes } = start;

  const holding = (now: number): Mute[] => mutes.filter(({ until }) => until > now);

  function replace(next: readonly Mute[], event: JournalEntry['event'], message: string): void {
    const journal: JournalEntry[] = [{ at: clock.now(), plan: null, event, message }];
    store.save({ mutes: next, journal });
    mutes = next;
  }

  function end(isOver: (mute: Mute) => boolean, why: string): void {
    const gone = mutes.filter(isOver);
    if (gone.length === 0) return;
    const rest = mutes.filter((mute) => !gone.includes(mute));
    replace(rest, 'finding-unmuted', `${listed(gone.map(describe))} unmuted, because ${why}`);
  }

  return {
    /** Updates the known findings with all current ones. */
    follow(findings: readonly Finding[]): void {
      const now = clock.now();
      firstAt ??= now;
      known = followFindings(known, findings, now, firstAt);
    },
    /** `findings` without the remedies that would not end them. */
    advise: (findings: readonly Finding[], state: State, cluster: Cluster): Finding[] =>
      withoutVainRemedies(findings, { state, cluster, known }),
    /** `findings` as shown to users now. */
    list: (findings: readonly Finding[]): ListedFinding[] =>
      listFindings(findings, known, mutes, clock.now()),
    /** Saves since when they are known, if that has changed. */
    save(): void {
      if (known === saved) return;
      store.saveFindings([...known.values()]);
      saved = known;
    },
    /** Continues with the mutes that another coordinator has saved. */
    loadMutes(stored: readonly Mute[]): void {
      mutes = stored;
    },
    /** The active mutes, by code and subject. */
    mutes: (): Mute[] => holding(clock.now()),
    /** Replaces an earlier mute for the same findings. Throws MortarError('conflict') if there are already a thousand. */
    mute({ code, subject, reason, forMs }: MuteRequest, who: string): Mute {
      const now = clock.now();
      const others = mutes.filter((mute) => !isFor(mute, code, subject));
      if (others.filter(({ until }) => until > now).length >= mostMutes) {
        throw new MortarError(
          'conflict',
          `there are ${mostMutes} mutes, which is the maximum. Unmute some first (mortar finding mutes)`,
        );
      }
      const mute = { code, subject, until: now + forMs, reason, by: who };
      const because = reason === null ? '' : `: ${reason}`;
      const until = atTime(mute.until);
      replace(
        sorted([...newestEnds(others), mute]),
        'finding-muted',
        `${describe(mute)} muted until ${until} by ${who}${because}`,
      );
      // A mute that is set after one outage is for the next.
      known = new Map(
        [...known].filter(([, one]) => one.goneAt === null || !isFor(mute, one.code, one.subject)),
      );
      return mute;
    },
    /** Removes the mutes of deleted volumes, and those of outages that are over, which would hide the next one. */
    endMutes(ended: readonly EndedVolume[], state: State): void {
      end(({ subject }) => ended.some((volume) => isAbout(subject, volume)), 'the volume was deleted');
      end((mute) => hasServed(mute, known, state, clock.now()), 'it is resolved');
    },
    /** Removes a mute. Throws MortarError('not-found') if there is none for exactly these findings. */
    unmute({ code, subject }: Pick<Mute, 'code' | 'subject'>, who: string): Mute {
      const now = holding(clock.now());
      const mute = now.find((each) => isFor(each, code, subject));
      if (mute === undefined) {
        const others = now.filter((each) => each.code === code).map((each) => each.subject ?? 'all of them');
        const hint = others.length === 0 ? '' : `; muted subjects of ${code}: ${others.join(', ')}`;
        throw new MortarError('not-found', `${describe({ code, subject })} is not muted${hint}`);
      }
      const rest = mutes.filter((each) => each !== mute);
      replace(rest, 'finding-unmuted', `${describe(mute)} unmuted by ${who}`);
      return mute;
    },
  };
}

/** Whether `mute` is for one critical finding that is resolved. Warnings may recur, so their mutes last. */
function hasServed({ code, subject, until }: Mute, known: KnownFindings, state: State, now: number): boolean {
  const past = subject === null ? undefined : known.get(findingId({ code, subject }));
  if (past?.goneAt == null || until <= now) return false;
  if (code === 'server-dead' || code === 'server-silent')
    return (state.servers.get(past.subject as ServerName)?.reportAt ?? 0) > past.since;
  return findingCatalogue[code].severity === 'critical' && now - past.goneAt >= returnMs;
}

/** Expired mutes are limited by number, not by age: if the clock is ahead for a moment, active ones would look expired. */
function newestEnds(mutes: readonly Mute[]): Mute[] {
  return [...mutes].sort((a, b) => b.until - a.until).slice(0, 2 * mostMutes);
}

function isFor(mute: Mute, code: FindingCode, subject: string | null): boolean {
  return mute.code === code && mute.subject === subject;
}

function describe({ code, subject }: Pick<Mute, 'code' | 'subject'>): string {
  return subject === null ? code : `${code} of ${subject}`;
}

function sorted(mutes: readonly Mute[]): Mute[] {
  const key = ({ code, subject }: Mute): string => `${code} ${subject ?? ''}`;
  return [...mutes].sort((a, b) => compareText(key(a), key(b)));
}

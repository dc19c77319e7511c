// Stores the newest section of each observer. Observers run independently, each with a time limit and at most one running look. A look
// requested during another runs after it, because the running one may have missed the change. After a look that exceeds its limit or fails
// slowly, the observer pauses.
import type { TSchema } from 'typebox';
import { errorCodeOf } from '../../shared/lib/errors.ts';
import { Compile } from '../../shared/model/compile.ts';
import { type SectionName, type Sections, sectionValues } from '../../shared/model/report/report.ts';
import type { Section } from '../../shared/model/report/section.ts';
import { describeMismatch } from '../../shared/protocol/valid-json.ts';
import { type Clock, wait } from '../../shared/runtime/clock.ts';
import { describeFailure } from '../../shared/runtime/failures.ts';
import type { Observer, Observers } from './observer.ts';

export interface Observation {
  sections(): Sections;
  /** Looks at `names` now. Resolves when each look has finished, failed or exceeded its limit. Never throws. */
  look(names: readonly SectionName[]): Promise<void>;
  /** End time of the last look at `name`, successful or not, in ms since 1970; null before the first one. */
  lookedAt(name: SectionName): number | null;
}

/** Pause after a look that exceeded its limit; equal to the interval of full looks. */
const restMs = 30_000;
/** A failure after this time counts as slow. For example, a query to an unresponsive glusterd takes half a minute. */
const slowFailureMs = 5_000;
const restAfterFailureMs = 10_000;

export const sectionNames = Object.keys(sectionValues) as SectionName[];

/** Called after each look with the new and the previous section. */
export type OnSection = (name: SectionName, now: Section<unknown>, before: Section<unknown>) => void;

export function createObservation(observers: Observers, clock: Clock, onSection: OnSection): Observation {
  const sections = Object.fromEntries(
    sectionNames.map((name) => [name, failed(clock.now(), 'not-yet-seen', 'not collected yet', null)]),
  ) as Record<SectionName, Section<unknown>>;
  const lastSeenAt = new Map<SectionName, number>();
  const lookedAt = new Map<SectionName, number>();
  const running = new Map<SectionName, Promise<void>>();
  const again = new Set<SectionName>();

  function store(name: SectionName, section: Section<unknown>): void {
    const before = sections[name];
    sections[name] = section;
    onSection(name, section, before);
  }

  function fail(name: SectionName, code: string, message: string): void {
    store(name, failed(clock.now(), code, message, lastSeenAt.get(name) ?? null));
  }

  /** Starts one look and resolves at the limit at the latest. Its entry in `running` remains until the look has really ended. */
  function begin(name: SectionName): Promise<void> {
    const observer: Observer<SectionName> = observers[name];
    const beganAt = clock.now();
    const startedAt = clock.elapsed();
    let isOverdue = false;
    const told = Promise.withResolvers<void>();
    const timer = clock.after(observer.limitMs, () => {
      isOverdue = true;
      lookedAt.set(name, clock.now());
      fail(name, 'timed-out', `no response within ${observer.limitMs / 1000}s`);
      told.resolve();
    });
    const end = attempt(name, observer).then(async (result) => {
      timer.cancel();
      let pauseMs = 0;
      if (isOverdue) {
        // A late result may be outdated, so another look follows. It does not follow at once, because this server is slow.
        again.add(name);
        pauseMs = restMs;
      } else {
        lookedAt.set(name, clock.now());
        if (result.kind === 'failed') {
          fail(name, result.code, result.message);
          if (clock.elapsed() - startedAt >= slowFailureMs) pauseMs = restAfterFailureMs;
        } else {
          lastSeenAt.set(name, beganAt);
          store(name, { kind: 'seen', seenAt: beganAt, value: result.value });
        }
      }
      if (pauseMs > 0) {
        told.resolve();
        await wait(clock, pauseMs);
      }
      running.delete(name);
      if (again.delete(name)) void begin(name);
    });
    const settled = Promise.race([end, told.promise]);
    running.set(name, settled);
    return settled;
  }

  return {
    sections: () => sections as Sections,
    lookedAt: (name) => lookedAt.get(name) ?? null,
    async look(names) {
      await Promise.all(
        names.map(async (name) => {
          if (running.has(name)) again.add(name);
          await (running.get(name) ?? begin(name));
          // Only one more: looks that take longer than their period follow each other without end.
          await running.get(name);
        }),
      );
    },
  };
}

type Attempt = { kind: 'seen'; value: unknown } | { kind: 'failed'; code: string; message: string };

/** A value that violates its schema fails only its section, because the coordinator would reject the whole report. */
async function attempt(name: SectionName, observer: Observer<SectionName>): Promise<Attempt> {
  try {
    const value = await observer.look();
    const validator = Compile(sectionValues[name] as TSchema);
    if (validator.Check(value)) return { kind: 'seen', value };
    return { kind: 'failed', code: 'bad-output', message: describeMismatch(name, validator, value) };
  } catch (error) {
    return { kind: 'failed', code: errorCodeOf(error), message: describeFailure(error) };
  }
}

function failed(failedAt: number, code: string, message: string, lastSeenAt: number | null): Section<never> {
  return { kind: 'failed', failedAt, code, message: message.slice(0, 2048), lastSeenAt };
}

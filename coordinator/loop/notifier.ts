// Sends notifications without delaying the loop. It checks the conclusions every few seconds, so related news is combined. Each target has
// its own queue.
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { sortedByText } from '../../shared/lib/compare-text.ts';
import { didYouMean } from '../../shared/lib/did-you-mean.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import type { News, Notification, Notified, Tested } from '../../shared/model/findings/notification.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic } from '../../shared/runtime/periodic.ts';
import type { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { chooseNews } from '../core/notifications/choose-news.ts';
import { type Conclusions, withAutomaticAsNotices } from '../core/notifications/conclusions.ts';
import { newNotifications, type ToldMatters } from '../core/notifications/new-notifications.ts';
import { afterWithdrawal, outdatedBy, reviewOf } from '../core/notifications/queued-news.ts';
import { createTarget } from '../notify/create-targets.ts';
import { createDeliveryQueue, type DeliveryQueue, type Target } from '../notify/delivery-queue.ts';
import { createStoredTargets } from '../notify/stored-targets.ts';
import type { TargetSettings } from '../notify/target-settings.ts';
import type { Store } from '../store/open-store.ts';

const lookEveryMs = 10_000;

export type Notifier = ReturnType<typeof createNotifier>;

/** Nothing is sent before `setTargets` and `start`. `look` returns null before the first conclusions. */
export function createNotifier(edges: {
  store: Pick<Store, 'saveNotifications' | 'loadNotifications' | 'knownSecret' | 'keepSecret'>;
  clock: Clock;
  log: Log;
  look: () => Conclusions | null;
}) {
  const { store, clock, log } = edges;
  const stored = store.loadNotifications();
  let told: ToldMatters = new Map(stored.told.map((one) => [one.id, one]));
  let leftOver = stored.deliveries;
  let queues = new Map<string, { queue: DeliveryQueue; target: Target }>();
  let isStarted = false;
  /** When the first target was added. Plans that have completed before are not news. */
  let firstAt = 0;
  let own = createStoredTargets(store);
  let configured: { readonly targets: readonly Target[]; readonly page: string | null } = {
    targets: [],
    page: null,
  };

  function notificationOf(content: Pick<Notification, 'news' | 'more'>): Notification {
    return { id: `msg_${randomUUID()}`, at: clock.now(), ...content };
  }

  function tell(): void {
    const concluded = queues.size === 0 ? null : edges.look();
    if (concluded === null) return;
    const telling = newNotifications(told, withAutomaticAsNotices(concluded), clock.now());
    const isChanged = telling.told !== told;
    told = telling.told;
    const isOutdated = outdatedBy(telling);
    const news = telling.news.filter(({ event, at }) => event !== 'plan-done' || at >= firstAt);
    for (const { queue, target } of queues.values()) {
      const chosen = chooseNews(afterWithdrawal(news, queue.withdraw(isOutdated)), target.wanted);
      if (chosen === null) queue.goOn();
      else queue.add(notificationOf(chosen));
    }
    // Saved after the queues: a crash in between causes a duplicate notification instead of a lost one.
    if (isChanged) store.saveNotifications({ told: [...told.values()] });
  }

  return {
    /** Each target, by name. */
    targets: (): Notified[] => sortedByText(queues, ([name]) => name).map(([, { queue }]) => queue.state()),
    /** Sends a test notification to the target of that name, or to all. Throws MortarError('not-found') if there is none. */
    async test(name: string | null): Promise<Tested[]> {
      const asked = [...queues].filter(([each]) => name === null || each === name);
      if (asked.length === 0) throw new MortarError('not-found', describeMissing(name, [...queues.keys()]));
      const news: News = {
        event: 'test',
        severity: 'info',
        code: 'test',
        subject: 'test',
        remedy: null,
        place: '/',
        sentence: 'this is a test: notifications of Mortar arrive here',
        at: clock.now(),
      };
      return Promise.all(
        asked.map(async ([each, { queue }]) => ({
          name: each,
          problem: await queue.handOver(notificationOf({ news: [news], more: 0 })),
        })),
      );
    },
    /** The targets that were added through the API and are in use, by name. They contain secrets. */
    own: ownTargets,
    unread: () => own.unread(),
    /** Continues with the targets that another coordinator has saved. */
    reload(): void {
      const before = own.all();
      own = createStoredTargets(store);
      if (!isDeepStrictEqual(own.all(), before)) useTargets();
    },
    /**
     * Adds, replaces or removes (null) such a target. Throws MortarError('conflict') if its name is in coordinator.toml, or if there are too
     * many.
     */
    setOwn(name: string, settings: TargetSettings | null): void {
      if (isConfigured(name))
        throw new MortarError('conflict', `${name} is set in /etc/mortar/coordinator.toml: change it there`);
      own.set(name, settings);
      useTargets();
    },
    /**
     * Replaces the targets of coordinator.toml. Notifications that wait for a remaining target are kept. `page` is the URL of the dashboard,
     * for links.
     */
    setTargets(targets: readonly Target[], page: string | null = null): void {
      configured = { targets, page };
      useTargets();
    },
    start(stack: ReleaseStack): void {
      const looking = createPeriodic({
        clock,
        periodMs: lookEveryMs,
        task: tell,
        onError: (error) => log.warn({ error: describeError(error) }, 'notifications could not be sent'),
      });
      isStarted = true;
      looking.start();
      stack.defer('notifications', async () => {
        await looking.stop();
        for (const { queue } of queues.values()) queue.stop();
      });
    },
  };

  /** Without those that a target of the same name in coordinator.toml replaces. */
  function ownTargets(): ReadonlyMap<string, TargetSettings> {
    return new Map([...own.all()].filter(([name]) => !isConfigured(name)));
  }

  function isConfigured(name: string): boolean {
    return configured.targets.some((target) => target.name === name);
  }

  /** If both have a target of the same name, the one in coordinator.toml is used. */
  function useTargets(): void {
    const added = [...ownTargets()].flatMap(
      ([name, settings]) => createTarget(name, settings, configured.page) ?? [],
    );
    const before = queues;
    if (isStarted && before.size === 0) firstAt = clock.now();
    queues = new Map(
      [...configured.targets, ...added].map((target) => {
        const queue = before.get(target.name)?.queue;
        queue?.retarget(target);
        return [target.name, { target, queue: queue ?? createQueue(target) }];
      }),
    );
    const gone = [...before].filter(([name]) => !queues.has(name)).flatMap(([, { queue }]) => queue.stop());
    const unwanted = [...gone, ...leftOver.filter(({ target }) => !queues.has(target))];
    store.saveNotifications({ drop: unwanted.map(({ notification }) => notification.id) });
    leftOver = [];
  }

  function createQueue(target: Target): DeliveryQueue {
    const waiting = leftOver.filter((delivery) => delivery.target === target.name);
    // Queues are created while the coordinator is wired, before it can be asked.
    const review = () => reviewOf(told, isStarted ? edges.look() : null, clock.now());
    return createDeliveryQueue({ target, waiting, clock, log, review, save: store.saveNotifications });
  }
}

function describeMissing(name: string | null, known: readonly string[]): string {
  if (known.length === 0) return 'no notification targets; to add one: mortar notify add';
  return `unknown notification target ${name}${didYouMean(name ?? '', known)}`;
}

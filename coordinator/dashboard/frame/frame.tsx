// The frame of every screen: navigation, connection state and the current user.
import { useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { isAllowed } from '../../../shared/model/access-roles.ts';
import type { GroupView } from '../../api/views/group-view.ts';
import type { HealthView } from '../../api/views/health-view.ts';
import { CallerContext } from '../client/caller.ts';
import { hasToken, signInWith } from '../client/client.ts';
import { forgetDrafts } from '../client/drafts.ts';
import { useLoss } from '../client/follow-changes.ts';
import { NamesContext, noNames } from '../client/names.ts';
import { takeTime, useNow } from '../client/now.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useRoute } from '../client/route.ts';
import { keptTimeZone, TimeZoneContext } from '../client/time-zone.ts';
import { useAnswer, useFailedAnswer } from '../client/use-answer.ts';
import { NoLeaderBanner, OtherCoordinators } from '../components/cluster/coordinators.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Title } from '../components/elements/headings.tsx';
import { Ago } from '../components/elements/quantities.tsx';
import type { Screen } from '../screens.ts';
import { screens } from '../screens.ts';
import { FreezeBanner, FreezeButton } from './freeze.tsx';
import { Search } from './search.tsx';
import { Settings } from './settings.tsx';
import { UnsavedEdits } from './unsaved-edits.tsx';

export function Frame({ onSignIn }: { onSignIn: () => void }) {
  const { screen, name } = useRoute();
  const answer = useAnswer(questions.health());
  const { value: names } = useAnswer(questions.names());
  const health = answer.value;
  // Only once for each response, because an old one does not show the current time.
  useMemo(() => health !== null && takeTime(health.asOf), [health]);
  const { role } = useContext(CallerContext);
  // Requests for other screens would be refused, each with an entry in the audit log.
  const open = screens.filter(({ role: needed = 'viewer' }) => isAllowed(role, needed));
  const shown = open.find(({ path }) => path === screen) ?? noScreen;
  const Shown = name === null ? shown.List : (shown.One ?? shown.List);
  const [zone, setZone] = useState(keptTimeZone);
  const content = useRef<HTMLElement>(null);
  /** Only a phone hides the menu. */
  const [isMenuOpen, setMenuOpen] = useState(false);

  function closeMenu(): void {
    // The link with the focus disappears.
    if (isMenuOpen) content.current?.focus({ preventScroll: true });
    setMenuOpen(false);
  }

  useEffect(() => {
    scrollTo(0, 0);
    setMenuOpen(false);
  }, [name, shown]);
  const waiting =
    health === null ? 0 : screens.reduce((sum, { countIn }) => sum + (countIn?.(health) ?? 0), 0);
  useEffect(() => {
    // The title shows the number of waiting items in tabs in the background.
    document.title = `${waiting === 0 ? '' : `(${waiting}) `}${name ?? shown.title} – Mortar`;
  }, [name, shown, waiting]);

  return (
    <TimeZoneContext.Provider value={zone}>
      <div class="frame">
        <header class="side">
          <a
            class="skip"
            href={location.hash}
            onClick={(event) => {
              event.preventDefault();
              content.current?.focus();
            }}
          >
            Skip to content
          </a>
          <a class="brand" href={linkTo('')}>
            <img src="/icon.svg" alt="" width="22" height="22" />
            Mortar
          </a>
          <button
            type="button"
            class="menu"
            aria-expanded={isMenuOpen}
            onClick={() => setMenuOpen(!isMenuOpen)}
          >
            Menu {waiting > 0 && <span class="count">{waiting}</span>}
          </button>
          <Navigation screens={open} shown={shown} health={health} onChoose={closeMenu} />
          <div class="foot">
            <Settings zone={zone} onZone={setZone} />
            <Reader onSignIn={onSignIn} />
          </div>
        </header>
        <main ref={content} tabIndex={-1}>
          <div class="top">
            <Search />
            <FreezeButton />
          </div>
          <ConnectionBanner group={health?.coordinators} />
          {health?.coordinators && <NoLeaderBanner group={health.coordinators} />}
          <FreezeBanner />
          {/* Times cannot be shown before the coordinator’s time is known. */}
          <NamesContext.Provider value={names ?? noNames}>
            <Answered to={answer}>{() => <Shown key={`${shown.path}/${name}`} name={name ?? ''} />}</Answered>
          </NamesContext.Provider>
        </main>
      </div>
    </TimeZoneContext.Provider>
  );
}

const noScreen: Screen = { path: 'none', title: 'Page not available', List: NoScreen };

function NoScreen() {
  const { screen } = useRoute();
  const { role } = useContext(CallerContext);
  const known = screens.find(({ path }) => path === screen);
  return (
    <>
      <Title text={noScreen.title} />
      <p>
        {known === undefined
          ? `There is no page “${screen}”.`
          : `${known.title} needs the role ${known.role}, and you have the role ${role}.`}{' '}
        <a href={linkTo('')}>Go to the overview</a>
      </p>
    </>
  );
}

function signOut(): void {
  forgetDrafts();
  signInWith(null);
}

function Reader({ onSignIn }: { onSignIn: () => void }) {
  const { name, role } = useContext(CallerContext);
  return (
    <p class="reader">
      <span>{hasToken() ? `${name}, ${role}` : 'Not signed in (read-only)'}</span>
      <button type="button" class="plain" onClick={hasToken() ? signOut : onSignIn}>
        {hasToken() ? 'Sign out' : 'Sign in'}
      </button>
    </p>
  );
}

/** Shorter interruptions are not shown. */
const graceMs = 2_000;

/** Warns that the page is outdated while the coordinator sends no events, or a request fails. It stays in view. */
function ConnectionBanner({ group }: { group: GroupView | undefined }) {
  useNow();
  const loss = useLoss();
  const failed = useFailedAnswer(loss !== null);
  const lostMs = loss === null ? 0 : Date.now() - loss.since;
  const age = failed?.value != null && (
    <>
      {' '}
      (read <Ago at={failed.at} />)
    </>
  );
  return (
    <div class="outdated" role="status">
      {loss === null && failed !== null && (
        <p class="banner">
          <strong>Some data below is {failed.value === null ? 'missing' : 'out of date'}</strong>
          {age}: {failed.refusal?.message}
        </p>
      )}
      {lostMs > graceMs && (
        <p class="banner">
          <strong>Disconnected for {formatDuration(Math.floor(lostMs / 1_000) * 1_000)}.</strong> The data
          below may be out of date{age}. {loss?.refusal?.message} Reconnecting …
          {group && <OtherCoordinators group={group} />}
        </p>
      )}
      <UnsavedEdits />
    </div>
  );
}

interface Props {
  readonly screens: readonly Screen[];
  readonly shown: Screen;
  readonly health: HealthView | null;
  readonly onChoose: () => void;
}

/** The links to all screens, in their groups. */
function Navigation({ screens, shown, health, onChoose }: Props) {
  function entry({ path, title, countIn }: Screen) {
    const count = health === null ? 0 : (countIn?.(health) ?? 0);
    return (
      <li key={path}>
        <a href={linkTo(path)} aria-current={path === shown.path ? 'page' : undefined} onClick={onChoose}>
          {title}
          {count > 0 && <span class="count">{count}</span>}
        </a>
      </li>
    );
  }

  return (
    <nav aria-label="Screens">
      {[...new Set(screens.map(({ group }) => group))].map((name) => (
        <div key={name}>
          {name !== undefined && <p aria-hidden="true">{name}</p>}
          <ul aria-label={name}>{screens.filter(({ group }) => group === name).map(entry)}</ul>
        </div>
      ))}
    </nav>
  );
}

// The links to all screens, in their groups.
import type { HealthView } from '../../api/views/health-view.ts';
import { linkTo } from '../client/route.ts';
import type { Screen } from '../screens.ts';

interface Props {
  readonly screens: readonly Screen[];
  readonly shown: Screen;
  readonly health: HealthView | null;
  readonly onChoose: () => void;
}

export function Navigation({ screens, shown, health, onChoose }: Props) {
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

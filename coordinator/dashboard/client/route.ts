// The route in the URL: `#/volumes/films?search=x` is the screen `volumes` with the item `films` and its filters.
import { useEffect, useState } from 'preact/hooks';

export interface Route {
  /** Empty for the overview. */
  readonly screen: string;
  readonly name: string | null;
  readonly filters: Readonly<Record<string, string>>;
}

/** Returns the route in the part of a URL after `#`. */
export function readRoute(hash: string): Route {
  const [path = '', query = ''] = hash.replace(/^#?\/?/, '').split('?', 2);
  const [screen = '', ...rest] = path.split('/');
  const name = rest.join('/');
  return {
    screen,
    name: name === '' ? null : decode(name),
    filters: Object.fromEntries(new URLSearchParams(query)),
  };
}

/** Returns the link to a route. Empty filters are left out. */
export function linkTo(screen: string, name: string | null = null, filters: Route['filters'] = {}): string {
  const given = Object.entries(filters).filter(([, value]) => value !== '');
  const query = given.length === 0 ? '' : `?${new URLSearchParams(given)}`;
  return `#/${screen}${name === null ? '' : `/${encodeURIComponent(name)}`}${query}`;
}

export function useRoute(): Route {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return readRoute(hash);
}

/**
 * Returns the filters of this screen and a function that changes some of them. They are in the URL, so a link includes them, but a change
 * adds no entry to the browser history.
 */
export function useFilters(): [Route['filters'], (changes: Route['filters']) => void] {
  return [useRoute().filters, changeFilters];
}

function changeFilters(changes: Route['filters']): void {
  const { screen, name, filters } = readRoute(location.hash);
  location.replace(linkTo(screen, name, { ...filters, ...changes }));
  // The browser's own event comes later. A redraw before it would put the old text into the field.
  dispatchEvent(new Event('hashchange'));
}

/** Returns the text unchanged if it is not valid, for URLs typed by hand. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

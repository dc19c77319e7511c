// Redraws the components that show a value which lives outside of them.
import { useLayoutEffect, useState } from 'preact/hooks';

/** `use` subscribes a component, and `redraw` draws all that have subscribed with that key. */
export function createRedraws(): { use(key?: string): void; redraw(key?: string): void } {
  const target = new EventTarget();
  return {
    use(key = '') {
      const [, set] = useState({});
      useLayoutEffect(() => {
        const again = () => set({});
        target.addEventListener(key, again);
        return () => target.removeEventListener(key, again);
      }, [key]);
    },
    redraw: (key = '') => void target.dispatchEvent(new Event(key)),
  };
}

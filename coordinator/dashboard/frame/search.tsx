// The search for volumes, shares, servers, plans, bricks and findings. The key `/` starts it on every screen.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { SearchView } from '../../api/views/search-view.ts';
import { ask, asRefusal, Refusal } from '../client/client.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';

type Hit = SearchView['items'][number];

export function Search() {
  const [text, setText] = useState('');
  const box = useRef<HTMLFormElement>(null);
  const input = useRef<HTMLInputElement>(null);

  useEffect(() => {
    const start = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof HTMLElement && event.target.matches('input, select, textarea');
      if (event.key !== '/' || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      input.current?.focus();
    };
    const leave = (event: Event) => {
      if (event.target instanceof Node && !box.current?.contains(event.target)) setText('');
    };
    document.addEventListener('keydown', start);
    document.addEventListener('pointerdown', leave);
    return () => {
      document.removeEventListener('keydown', start);
      document.removeEventListener('pointerdown', leave);
    };
  }, []);

  /** Enter may come before the results. */
  async function openFirst(): Promise<void> {
    const answer = await ask(questions.search(text.trim())).catch(asRefusal);
    const [hit] = answer instanceof Refusal ? [] : answer.items;
    if (hit === undefined || input.current?.value !== text) return;
    location.assign(placeOf(hit));
    setText('');
  }

  /** Moves the focus between the input and the results. */
  function move(event: KeyboardEvent): void {
    if (event.key === 'Escape') {
      setText('');
      input.current?.focus();
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const stops = [...(box.current?.querySelectorAll<HTMLElement>('input, a') ?? [])];
    stops[stops.indexOf(document.activeElement as HTMLElement) + step]?.focus();
  }

  return (
    <form
      class="search"
      ref={box}
      onKeyDown={move}
      onSubmit={(event) => {
        event.preventDefault();
        void openFirst();
      }}
    >
      <input
        type="search"
        ref={input}
        aria-label="Search everything"
        placeholder="Search everything   /"
        maxLength={255}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      {text.trim() !== '' && <Hits key={text.trim()} text={text.trim()} onOpen={() => setText('')} />}
    </form>
  );
}

function Hits({ text, onOpen }: { text: string; onOpen: () => void }) {
  const { value } = useAnswer(questions.search(text));
  if (value === null) return null;
  return (
    <ul class="hits" aria-label="Results">
      {value.items.length === 0 && <li class="fine">No matches.</li>}
      {value.items.map((hit) => (
        <li key={`${hit.kind} ${hit.name}`}>
          <a href={placeOf(hit)} onClick={onOpen}>
            <small>{hit.kind}</small> <span>{hit.name}</span>
          </a>
        </li>
      ))}
    </ul>
  );
}

function placeOf({ kind, name, of }: Hit): string {
  switch (kind) {
    case 'volume':
      return linkTo('volumes', name);
    case 'share':
      return linkTo('shares', name);
    case 'server':
      return linkTo('servers', name);
    case 'plan':
      return linkTo('plans', name);
    case 'brick':
      return linkTo('volumes', of, { tab: 'bricks' });
    case 'finding':
      return linkTo('findings', null, { code: of ?? '' });
  }
}

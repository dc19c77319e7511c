// Texts of the API: sentences, lists of them, and paths.
import { Fragment } from 'preact';
import { useContext } from 'preact/hooks';
import { NamesContext, splitByNames } from '../../client/names.ts';
import { linkTo } from '../../client/route.ts';
import { useTimeZone, withTimesIn } from '../../client/time-zone.ts';

/** The names of servers, volumes and plans are links, and times are in the selected time zone. */
export function Linked({ text }: { text: string }) {
  const shown = withTimesIn(text, useTimeZone());
  return (
    <>
      {splitByNames(shown, useContext(NamesContext)).map(({ text: part, screen }, index) =>
        screen === null ? (
          part
        ) : (
          <a key={index} href={linkTo(screen, part)}>
            {part}
          </a>
        ),
      )}
    </>
  );
}

/** Empty for null. */
export function Sentence({ text, kind = 'sentence' }: { text: string | null; kind?: 'sentence' | 'remark' }) {
  if (text === null) return null;
  return (
    <p class={kind}>
      <Linked text={text} />
    </p>
  );
}

/** Explains why something is missing, without the weight of a problem. Empty for null. */
export function Remark({ text }: { text: string | null }) {
  return <Sentence text={text} kind="remark" />;
}

export function Reasons({ of, isLinked }: { of: readonly string[]; isLinked?: boolean }) {
  return <ul class="reasons">{itemsOf(of, isLinked)}</ul>;
}

export function StepList({ of }: { of: readonly string[] }) {
  return <ol class="reasons">{itemsOf(of)}</ol>;
}

/** Why a request is refused. */
export function Refusals({ of }: { of: readonly string[] }) {
  return (
    <ul class="refusal" role="alert">
      {itemsOf(of)}
    </ul>
  );
}

function itemsOf(texts: readonly string[], isLinked = false) {
  return texts.map((text) => <li key={text}>{isLinked ? <Linked text={text} /> : text}</li>);
}

/** Line breaks are allowed after each slash. */
export function Path({ of }: { of: string }) {
  return (
    <code>
      {of.split(/(?<=.\/)/).map((part, index) => (
        <Fragment key={index}>
          {index > 0 && <wbr />}
          {part}
        </Fragment>
      ))}
    </code>
  );
}

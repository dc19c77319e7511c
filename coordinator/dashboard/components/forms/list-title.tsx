// The heading of a list, with the button that adds to it. The form opens between the heading and the list.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { AccessRole } from '../../../../shared/model/access-roles.ts';
import { useMay } from '../../client/caller.ts';
import { Title } from '../elements/headings.tsx';

interface Props {
  readonly text: string;
  /** The text of the button. */
  readonly label: string;
  /** The required role. Other callers do not see the button. */
  readonly needs: AccessRole;
  readonly form: (close: () => void) => ComponentChildren;
  /** The filters of the list. */
  readonly children?: ComponentChildren;
}

export function ListTitle({ text, label, needs, form, children }: Props) {
  /** Null until the first use, so that a new screen does not take the focus. */
  const [isOpen, setOpen] = useState<boolean | null>(null);
  const button = useRef<HTMLButtonElement>(null);
  const opened = useRef<HTMLDivElement>(null);
  const isPermitted = useMay(needs);
  useLayoutEffect(() => {
    if (isOpen === true) opened.current?.querySelector('input')?.focus();
    if (isOpen === false) button.current?.focus();
  }, [isOpen]);
  return (
    <>
      <Title text={text}>
        <div class="tools">
          {children}
          {isPermitted && !isOpen && (
            <button type="button" class="main" ref={button} onClick={() => setOpen(true)}>
              {label}
            </button>
          )}
        </div>
      </Title>
      {isOpen && (
        <div class="opened" ref={opened}>
          {form(() => setOpen(false))}
        </div>
      )}
    </>
  );
}

// The heading of a list, with the button that adds to it. The form opens between the heading and the list.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { AccessRole } from '../../../../shared/model/access-roles.ts';
import { useMay } from '../../client/caller.ts';
import { useOpen } from '../../client/drafts.ts';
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
  const [isOpen, setOpen] = useOpen(label);
  /** A new screen does not take the focus. */
  const wasOpen = useRef(isOpen);
  const button = useRef<HTMLButtonElement>(null);
  const opened = useRef<HTMLDivElement>(null);
  const isPermitted = useMay(needs);
  useLayoutEffect(() => {
    if (isOpen !== wasOpen.current) (opened.current?.querySelector('input') ?? button.current)?.focus();
    wasOpen.current = isOpen;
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
      {isPermitted && isOpen && (
        <div class="opened" ref={opened}>
          {form(() => setOpen(false))}
        </div>
      )}
    </>
  );
}

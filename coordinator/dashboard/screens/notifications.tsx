// The notification targets: their delivery status, a test, and changes.
import { useState } from 'preact/hooks';
import type { Tested } from '../../../shared/model/findings/notification.ts';
import type { ListedTarget } from '../../api/views/notification-view.ts';
import { targetFields } from '../../columns/findings.ts';
import { useMay } from '../client/caller.ts';
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { useForm } from '../client/use-form.ts';
import { ChangeTarget, NewTarget } from '../components/cluster/target-form.tsx';
import { Answered } from '../components/elements/answered.tsx';
import { Table } from '../components/elements/table.tsx';
import { Action, DeleteAction } from '../components/forms/action.tsx';
import { ListTitle } from '../components/forms/list-title.tsx';

export function NotificationsScreen() {
  // The name of the target that is being changed is a draft too, so a link does not close its form.
  const edited = useForm('changed target', { name: { label: 'Target' } });
  const edit = (name: string) => edited.set('name', name);
  const { name } = edited.values;
  const isAdmin = useMay('admin');
  return (
    <>
      <ListTitle
        text="Notifications"
        label="Add target"
        needs="admin"
        form={(close) => <NewTarget onClose={close} />}
      />
      {isAdmin && name !== '' && <ChangeTarget key={name} name={name} onClose={edited.discard} />}
      <Answered to={useAnswer(questions.notified())}>
        {({ items }) => <Targets targets={items} onEdit={isAdmin ? edit : null} />}
      </Answered>
    </>
  );
}

interface Props {
  readonly targets: readonly ListedTarget[];
  /** Null if the caller may not change them. */
  readonly onEdit: ((name: string) => void) | null;
}

function Targets({ targets, onEdit }: Props) {
  const advice =
    onEdit === null
      ? 'An administrator can add them.'
      : 'Add a chat, a webhook or an email address to receive notifications.';
  return (
    <Table
      caption="Notification targets"
      items={targets}
      nothing={`No notification targets. ${advice}`}
      keyOf={({ name }) => name}
      fields={targetFields}
      looks={{ 'failing-since': false, error: false }}
      isExplained
      action={({ name, isEditable, version }) => (
        <span class="action">
          <Test key={version} name={name} />
          {isEditable && onEdit !== null && (
            <>
              <button type="button" onClick={() => onEdit(name)}>
                Change
              </button>
              <DeleteAction
                label="Remove"
                path={`/v1/notifications/${name}`}
                needs="admin"
                version={version}
                question={`Remove ${name}?`}
              />
            </>
          )}
          {!isEditable && <small>set in coordinator.toml</small>}
        </span>
      )}
    />
  );
}

/** Its result is that of one version of the target. */
function Test({ name }: { name: string }) {
  const [result, setResult] = useState<Tested | null>(null);
  return (
    <>
      <Action
        path="/v1/notifications/test"
        body={{ name }}
        onDone={({ items }) => setResult(items[0] ?? null)}
      >
        Send test
      </Action>{' '}
      {result !== null && (
        <span class={result.problem === null ? '' : 'refusal'} role="status">
          {result.problem ?? 'delivered'}
        </span>
      )}
    </>
  );
}

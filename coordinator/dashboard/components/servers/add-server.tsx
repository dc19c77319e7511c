// The steps that add a server, and the join token that it needs.
import { useState } from 'preact/hooks';
import { shellWord } from '../../../../shared/lib/shell-word.ts';
import type { NewJoinTokenView } from '../../../api/views/join-token-view.ts';
import { numberIn } from '../../client/exact-values.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useForm } from '../../client/use-form.ts';
import { Action } from '../forms/action.tsx';
import { FormFields } from '../forms/form.tsx';
import { NewSecret } from '../forms/new-secret.tsx';

export function AddServer({ onClose }: { onClose: () => void }) {
  return (
    <div class="entries">
      <h2>Add server</h2>
      <ol class="instructions">
        <li>
          Install the packages <code>mortar-agent</code> and <code>glusterfs-server</code> on the server, and
          run <code>systemctl enable --now glusterd</code>.
        </li>
        <li>
          Create the command that joins it. The server then appears in the list below.
          <NewJoinToken />
        </li>
        <li>
          Add its blank disks under <a href={linkTo('disks')}>Disks</a>, or declare it under{' '}
          <a href={linkTo('configuration')}>Configuration</a>. Mortar then adds it to the pool, as it does
          with a server that joins with <code>--slot</code>.
        </li>
      </ol>
      <p class="actions">
        <button type="button" onClick={onClose}>
          Close
        </button>
      </p>
    </div>
  );
}

/** The text of a token is shown only once. */
export function NewJoinToken() {
  const [made, setMade] = useState<NewJoinTokenView | null>(null);
  const form = useForm('join token', { uses: { label: 'Servers', initial: '1', isRequired: true } });
  return (
    <>
      <FormFields form={form} layout="rows">
        <p class="actions">
          <Action
            path="/v1/join-tokens"
            body={{ uses: numberIn(form.values.uses) }}
            needs="admin"
            form={form}
            onDone={setMade}
          >
            Create join token
          </Action>
          <small>valid for 1 hour</small>
        </p>
      </FormFields>
      {made !== null && (
        <NewSecret
          key={made.id}
          question={questions.joinTokens()}
          isIn={({ items }) => items.some(({ id }) => id === made.id)}
        >
          <p>Run this command as root on each server. Copy it now: the token is not shown again.</p>
          <pre>echo {shellWord(made.token)} | mortar-agent join -</pre>
        </NewSecret>
      )}
    </>
  );
}

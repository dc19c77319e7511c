// The steps that add a server, and the join token that it needs.
import { useState } from 'preact/hooks';
import { shellWord } from '../../../../shared/lib/shell-word.ts';
import type { NewJoinTokenView } from '../../../api/views/join-token-view.ts';
import { linkTo } from '../../client/route.ts';
import { Action } from '../forms/action.tsx';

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
          <a href={linkTo('configuration')}>Configuration</a>. Mortar then adds it to the pool.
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

/** The maximum of the API. */
const mostUses = 1_000;

/** The text of a token is shown only once. */
export function NewJoinToken() {
  const [made, setMade] = useState<NewJoinTokenView | null>(null);
  const [uses, setUses] = useState('1');
  return (
    <>
      <p class="actions">
        <label>
          Servers{' '}
          <input
            type="number"
            min={1}
            max={mostUses}
            value={uses}
            onInput={({ currentTarget }) => setUses(currentTarget.value)}
          />
        </label>
        <Action path="/v1/join-tokens" body={{ uses: Number(uses) || 1 }} needs="admin" onDone={setMade}>
          Create join token
        </Action>
        <small>valid for 1 hour</small>
      </p>
      {made !== null && (
        <div class="made">
          <p>Run this command as root on each server. Copy it now: the token is not shown again.</p>
          <pre>echo {shellWord(made.token)} | mortar-agent join -</pre>
        </div>
      )}
    </>
  );
}

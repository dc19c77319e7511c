// Creates an API token. Its text is shown only once.
import { useState } from 'preact/hooks';
import { dayMs } from '../../../../shared/lib/time.ts';
import { type AccessRole, accessRoles } from '../../../../shared/model/access-roles.ts';
import type { NewTokenView } from '../../../api/views/token-view.ts';
import { Action } from '../forms/action.tsx';
import { Select } from '../forms/controls.tsx';

const lifetimes: Readonly<Record<string, number>> = {
  '1 day': 1,
  '30 days': 30,
  '1 year': 365,
  '5 years': 1_825,
};

export function NewToken() {
  const [name, setName] = useState('');
  const [role, setRole] = useState<AccessRole>('viewer');
  const [lifetime, setLifetime] = useState('1 year');
  const [made, setMade] = useState<NewTokenView | null>(null);
  return (
    <>
      <p class="actions">
        <input
          aria-label="Name of the token"
          placeholder="Name, such as prometheus"
          maxLength={64}
          value={name}
          onInput={({ currentTarget }) => setName(currentTarget.value)}
        />
        <Select label="Role" value={role} choices={accessRoles} onChange={setRole} />
        <Select label="Lifetime" value={lifetime} choices={Object.keys(lifetimes)} onChange={setLifetime} />
        <Action
          path="/v1/tokens"
          body={{ name: name.trim(), role, lifeSeconds: ((lifetimes[lifetime] ?? 1) * dayMs) / 1_000 }}
          needs="admin"
          onDone={(token) => {
            setMade(token);
            setName('');
          }}
        >
          Create API token
        </Action>
      </p>
      <p class="fine">viewer: read. operator: also change the cluster. admin: also manage access.</p>
      {made !== null && (
        <div class="made">
          <p>Token for {made.name}. Copy it now: it is not shown again.</p>
          <pre>{made.text}</pre>
        </div>
      )}
    </>
  );
}

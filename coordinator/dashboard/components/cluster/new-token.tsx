// Creates an API token. Its text is shown only once.
import { useState } from 'preact/hooks';
import { dayMs } from '../../../../shared/lib/time.ts';
import { type AccessRole, accessRoles } from '../../../../shared/model/access-roles.ts';
import type { NewTokenView } from '../../../api/views/token-view.ts';
import { questions } from '../../client/questions.ts';
import { useForm } from '../../client/use-form.ts';
import { Action } from '../forms/action.tsx';
import { FormFields } from '../forms/form.tsx';
import { NewSecret } from '../forms/new-secret.tsx';

const lifetimes: Readonly<Record<string, number>> = {
  '1 day': 1,
  '30 days': 30,
  '1 year': 365,
  '5 years': 1_825,
};

const fields = {
  name: { label: 'Name of the token', placeholder: 'Name, such as prometheus', isRequired: true },
  role: { label: 'Role', choices: accessRoles, initial: 'viewer' },
  lifetime: { label: 'Lifetime', choices: Object.keys(lifetimes), initial: '1 year' },
};

export function NewToken() {
  const form = useForm('token', fields, { isNew: true });
  const [made, setMade] = useState<NewTokenView | null>(null);
  const { name, role, lifetime } = form.values;
  const lifeSeconds = ((lifetimes[lifetime] ?? 1) * dayMs) / 1_000;
  const body = { name: name.trim(), role: role as AccessRole, lifeSeconds };
  return (
    <>
      <FormFields form={form} layout="line">
        <Action path="/v1/tokens" body={body} needs="admin" form={form} onDone={setMade}>
          Create API token
        </Action>
      </FormFields>
      <p class="fine">viewer: read. operator: also change the cluster. admin: also manage access.</p>
      {made !== null && (
        <NewSecret
          key={made.id}
          question={questions.tokens()}
          isIn={({ items }) => items.some(({ id }) => id === made.id)}
        >
          <p>Token for {made.name}. Copy it now: it is not shown again.</p>
          <pre>{made.text}</pre>
        </NewSecret>
      )}
    </>
  );
}

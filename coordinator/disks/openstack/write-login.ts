// Writes the request for a token from the settings of a cloud, as keystoneauth does, and says in words whom it names.
import type { CloudSettings } from './cloud-settings.ts';

export interface Login {
  /** The content of the request. */
  readonly auth: object;
  readonly secret: string;
  /** Keystone does not say which part of a login is wrong, so errors list all of them. */
  readonly account: string;
}

interface Part {
  readonly value: object;
  readonly words: string;
}

/** Throws MortarError('bad-config') with what is missing. */
export function writeLogin(settings: CloudSettings): Login {
  const isCredential = !settings.text('password') && settings.text('application_credential_secret');
  switch (settings.text('auth_type') ?? (isCredential ? 'application_credential' : 'password')) {
    case 'password':
    case 'v3password': {
      const password = settings.need('password');
      const { value, words } = reference(settings, 'user');
      return login('password', password, { value: { user: { ...value, password } }, words }, scope(settings));
    }
    case 'token':
    case 'v3token': {
      const id = settings.need('token');
      return login('token', id, { value: { id }, words: 'a token' }, scope(settings));
    }
    case 'application_credential':
    case 'v3applicationcredential': {
      const secret = settings.need('application_credential_secret');
      const { value, words } = credential(settings);
      return login('application_credential', secret, { value: { ...value, secret }, words }, null);
    }
    default:
      throw settings.refuse('auth_type must be password or v3applicationcredential, or token for a trial');
  }
}

function login(method: string, secret: string, identity: Part, scope: Part | null): Login {
  return {
    auth: { identity: { methods: [method], [method]: identity.value }, ...(scope && { scope: scope.value }) },
    secret,
    account: `${identity.words} and ${scope?.words ?? 'no project'}`,
  };
}

function credential(settings: CloudSettings): Part {
  const id = settings.text('application_credential_id');
  if (id !== null) return { value: { id }, words: `the application credential with the ID ${id}` };
  const name = settings.need('application_credential_name', 'application_credential_id');
  const user = reference(settings, 'user');
  return { value: { name, user: user.value }, words: `the application credential ${name} of ${user.words}` };
}

/** Null for the default project of the user. A token for a domain or the system cannot own volumes, so these need a project too. */
function scope(settings: CloudSettings): Part | null {
  const id = settings.text('trust_id');
  if (id !== null && settings.text('project_id', 'project_name') === null)
    return { value: { 'OS-TRUST:trust': { id } }, words: `the trust ${id}` };
  const keys = ['project', 'project_domain', 'domain'].flatMap((kind) => [`${kind}_id`, `${kind}_name`]);
  if (settings.text(...keys, 'system_scope') === null) return null;
  const { value, words } = reference(settings, 'project');
  return { value: { project: value }, words };
}

/** Objects of Keystone are named by their ID, or by their name within a domain. */
function reference(settings: CloudSettings, kind: 'user' | 'project'): Part {
  const id = settings.text(`${kind}_id`);
  if (id !== null) return { value: { id }, words: `the ${kind} with the ID ${id}` };
  const name = settings.need(kind === 'user' ? 'username' : 'project_name', `${kind}_id`);
  const { value, words } = domain(settings, kind);
  return { value: { name, domain: value }, words: `the ${kind} ${name} (${words})` };
}

/** The most specific setting counts. keystoneauth would prefer a general ID to a specific name. */
function domain(settings: CloudSettings, kind: 'user' | 'project'): Part {
  for (const key of [`${kind}_domain`, 'domain', 'default_domain']) {
    const id = settings.text(`${key}_id`);
    if (id !== null) return { value: { id }, words: `domain ID ${id}` };
    const name = settings.text(`${key}_name`);
    if (name !== null) return { value: { name }, words: `domain ${name}` };
  }
  const id = settings.text('default_domain') ?? 'default';
  return { value: { id }, words: `domain ID ${id}, as ${kind}_domain_name is not set` };
}

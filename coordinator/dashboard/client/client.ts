// Sends requests to the coordinator's API with the token of the user. The token is deleted when the tab closes.
import type { AnswerOf, BodyOf, ChangeMethod, PathOf } from '../../api/contract.ts';
import type { Problem } from '../../api/errors.ts';

const tokenKey = 'mortar-token';
/** Longer than any response takes. After this time the coordinator counts as offline. */
const patienceMs = 15_000;
/** A change may wait for others, such as a slow mail server. The coordinator closes a silent connection after this time. */
const changePatienceMs = 60_000;

const silence = { status: 0, detail: 'No response from the coordinator.' };
const doubt = {
  status: 0,
  detail: `${silence.detail} A change may have been made: check before you repeat it.`,
};

/** An error response. `status` is 0 if there was no response. */
export class Refusal extends Error {
  override name = 'Refusal';
  readonly status: number;
  /** At least one. */
  readonly reasons: readonly string[];

  constructor({ status, detail, reasons = [] }: Pick<Problem, 'status' | 'detail' | 'reasons'>) {
    super(detail);
    this.status = status;
    this.reasons = reasons.length === 0 ? [detail] : reasons;
  }
}

/** For a promise whose refusal is shown like any other result. Throws all other errors. */
export function asRefusal(error: unknown): Refusal {
  if (error instanceof Refusal) return error;
  throw error;
}

/** A path with its query, and the type of its response. */
export interface Address<T> {
  readonly path: string;
  /** Never set. It only carries the type. */
  readonly answer?: T;
}

/** Returns the JSON at `path`. Throws a Refusal. */
export async function ask<T>(address: Address<T>): Promise<T> {
  return (await read(address)).value;
}

/** The same with its ETag, or null if it has none. */
export async function read<T>({ path }: Address<T>): Promise<{ value: T; version: string | null }> {
  const response = await send(path, { signal: AbortSignal.timeout(patienceMs) });
  return { value: await jsonIn(response), version: response.headers.get('etag') };
}

/** Requests a change, if `precondition` holds, and returns its result. Throws a Refusal. */
export async function change<M extends ChangeMethod, Path extends PathOf<M>>(
  method: M,
  path: Path,
  body: NoInfer<BodyOf<M, Path>>,
  precondition: Readonly<Record<string, string>> = {},
): Promise<AnswerOf<M, Path>> {
  const response = await send(path, {
    method,
    body: JSON.stringify(body ?? {}),
    signal: AbortSignal.timeout(changePatienceMs),
    // An unknown name in a change is an error.
    headers: { 'content-type': 'application/json', prefer: 'handling=strict', ...precondition },
  });
  return jsonIn(response);
}

/** Requests a preview. Without a response, it is still certain that nothing has changed. */
export function askPreview<Path extends PathOf<'POST'>>(
  ...request: [
    path: Path,
    body: NoInfer<BodyOf<'POST', Path>>,
    precondition?: Readonly<Record<string, string>>,
  ]
): Promise<AnswerOf<'POST', Path>> {
  return change<'POST', Path>('POST', ...request).catch((error) => {
    throw asRefusal(error).status === 0 ? new Refusal(silence) : error;
  });
}

export function ifMatch(version: string | null | undefined): Readonly<Record<string, string>> {
  return version ? { 'if-match': version } : {};
}

/** The connection may fail in the middle of a response. */
function jsonIn<T>(response: Response): Promise<T> {
  return response.json().catch(() => Promise.reject(new Refusal(silence)));
}

/** Sends a request with the token. Throws a Refusal unless the response is successful. */
export async function send(path: string, { headers, ...request }: RequestInit): Promise<Response> {
  const token = sessionStorage.getItem(tokenKey);
  // A browser refuses to send such a header, which would look like a lost connection.
  const odd = /[^!-~]/u.exec(token ?? '');
  if (odd !== null) {
    const code = odd[0].codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    const detail = `The token has an invisible or invalid character (U+${code}) at position ${odd.index + 1}. Copy it again.`;
    throw new Refusal({ status: 401, detail });
  }
  const authorization = token === null ? {} : { authorization: `Bearer ${token}` };
  const response = await fetch(path, { ...request, headers: { ...headers, ...authorization } }).catch(() => {
    throw new Refusal(request.method === undefined ? silence : doubt);
  });
  if (response.ok) return response;
  throw new Refusal(await problemIn(response));
}

/** The response may come from a proxy and have any content. */
async function problemIn(response: Response): Promise<Pick<Problem, 'status' | 'detail' | 'reasons'>> {
  const { status } = response;
  const problem = await response.json().catch(() => null);
  const detail =
    typeof problem?.detail === 'string' ? problem.detail : `The request failed with HTTP status ${status}.`;
  return { status, detail, reasons: Array.isArray(problem?.reasons) ? problem.reasons : [] };
}

export function hasToken(): boolean {
  return sessionStorage.getItem(tokenKey) !== null;
}

/** Stores the token for all further requests, and reloads the page to remove all data of the previous user. Null signs out. */
export function signInWith(token: string | null): void {
  if (token === null) sessionStorage.removeItem(tokenKey);
  else sessionStorage.setItem(tokenKey, token);
  location.reload();
}

// Operating errors, which are caused by something outside of Mortar. Each has a code from one list. It determines the HTTP status, and
// makes errors searchable in logs and testable.

export const errorCodes = [
  'bad-config',
  'bad-input',
  'bad-message',
  'bad-output',
  'bad-peer-files',
  'bus-unavailable',
  'command-failed',
  'command-timed-out',
  'conflict',
  'forbidden',
  'gluster-busy',
  'gluster-refused',
  'internal',
  'never-started',
  'no-leader',
  'not-found',
  'not-installed',
  'order-refused',
  'output-too-large',
  'privileged-unavailable',
  'rate-limited',
  'result-unknown',
  'store-unavailable',
  'too-large',
  'unauthenticated',
  'unsupported',
] as const;

export type ErrorCode = (typeof errorCodes)[number];

export const isErrorCode = (code: unknown): code is ErrorCode => errorCodes.some((known) => known === code);

/**
 * An operating error. `message` describes the problem, its place and, if known, the fix. It contains only its own context; the rest is in
 * `cause`.
 */
export class MortarError extends Error {
  override name = 'MortarError';
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

/** Returns the messages of an error and its causes in one line, joined by ": ". At most 8 of them. */
export function describeError(error: unknown): string {
  const messages: string[] = [];
  let link: unknown = error;
  for (let depth = 0; depth < 8 && link !== undefined && link !== null; depth += 1) {
    messages.push(link instanceof Error ? link.message || link.name : String(link));
    link = link instanceof Error ? link.cause : undefined;
  }
  return messages.join(': ');
}

/** Whether `error` says that a change cannot be saved now. Nothing has happened then. */
export function isUnsaved(error: unknown): boolean {
  return ['store-unavailable', 'no-leader'].includes(errorCodeOf(error));
}

/** Returns the code of an error, or `internal` for anything but a MortarError. */
export function errorCodeOf(error: unknown): ErrorCode {
  return error instanceof MortarError ? error.code : 'internal';
}

/** Node has no names for these errors of Linux. */
const unnamedCodes: Readonly<Record<string, string>> = {
  'Unknown system error -116': 'ESTALE',
  'Unknown system error -122': 'EDQUOT',
};

/** Returns the code of a system or Node error (`ENOENT`), or null for any other error. */
export function systemCodeOf(error: unknown): string | null {
  if (error instanceof MortarError || !(error instanceof Error)) return null;
  return 'code' in error && typeof error.code === 'string' ? (unnamedCodes[error.code] ?? error.code) : null;
}

/** Whether a call in a mount of GlusterFS has found no such file. A brick answers ESTALE for an unknown gfid. */
export function isGoneInMount(error: unknown): boolean {
  return ['ENOENT', 'ESTALE'].includes(systemCodeOf(error) ?? '');
}

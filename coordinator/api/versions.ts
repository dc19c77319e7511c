// Preconditions of changes (ETag, If-Match and If-None-Match), so a client does not overwrite what it has not read.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { canonicalJson } from '../../shared/lib/canonical-json.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { sha256Hex } from '../../shared/lib/hash.ts';

/** For the `headers` of a route that calls `requireVersion`. */
export const versionHeaders = Type.Object({
  'if-match': Type.Optional(
    Type.String({
      maxLength: 1_000,
      description: 'The ETag that was read: refused with 409 when it was changed or removed by now',
    }),
  ),
  'if-none-match': Type.Optional(
    Type.String({ maxLength: 1_000, description: '`*` only creates: refused with 409 when it exists' }),
  ),
});

/** For an object that has no response of its own, and so no ETag. */
export const Version = Type.Optional(Type.String({ description: 'For the If-Match header of its change' }));

/** Returns `value` and sets its version in the ETag header. `versioned` replaces `value` if the response does not contain all of it. */
export function withVersion<T>(reply: Pick<FastifyReply, 'header'>, value: T, versioned: unknown = value): T {
  void reply.header('etag', versionOf(versioned));
  return value;
}

/**
 * Throws MortarError('conflict') if a precondition of the request does not hold for `value`: what GET versions now, or undefined if the object
 * does not exist. `name` is the object in the message.
 */
export function requireVersion(
  { headers }: Pick<FastifyRequest, 'headers'>,
  value: unknown,
  name = 'it',
): void {
  const { 'if-match': wanted, 'if-none-match': unwanted } = headers;
  const isAmong = (versions: string): boolean =>
    value !== undefined &&
    versions.split(',').some((each) => ['*', versionOf(value)].includes(each.trim().replace(/^W\//, '')));
  if (unwanted !== undefined && isAmong(unwanted))
    throw new MortarError('conflict', `${name} already exists`);
  if (wanted === undefined || isAmong(wanted)) return;
  if (value === undefined) throw new MortarError('conflict', `${name} was removed since it was read`);
  throw new MortarError('conflict', `${name} was changed since it was read: read it again, and change that`);
}

export function versionOf(value: unknown): string {
  return `"${sha256Hex(canonicalJson(value)).slice(0, 16)}"`;
}

// Findings, most severe first, and their mutes.
import { Type } from 'typebox';
import { acceptedCodes, ListedFinding } from '../../../shared/model/findings/finding.ts';
import { longestMuteMs } from '../../../shared/model/findings/longest-mute.ts';
import { Mute } from '../../../shared/model/findings/mute.ts';
import { causesAmong } from '../../../shared/model/findings/root-causes.ts';
import { severities } from '../../../shared/model/findings/severity.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import { serverIn } from '../../core/health/trouble-by-server.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { foundBy, refuseMisspeltSubject } from '../known-names.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, Version, versionHeaders, versionOf, withVersion } from '../versions.ts';
import { findingKey } from '../views/health-view.ts';
import { Page, pageQuery, paginate, passes } from '../views/page.ts';

const Subject = Type.String({
  maxLength: 4096,
  'x-kind': 'place',
  description: 'Subject of the finding; default: all findings with the code.',
});
export const Code = OneOf(acceptedCodes, {
  description: 'The code of a finding.',
  'x-listed-in': 'man mortar-findings',
});
const params = Strict({ code: Code });

export function addFindingRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'health');
  const { muting } = coordination;
  const muteOf = (code: string, subject: string | null) =>
    muting.mutes().find((each) => each.code === code && each.subject === subject);

  return [
    routes.get('/v1/findings', {
      operationId: 'listFindings',
      role: 'viewer',
      summary: 'List findings, most severe first, including muted ones',
      querystring: Strict({
        ...pageQuery,
        code: Type.Optional(Code),
        severity: Type.Optional(OneOf(severities, { description: 'Severity of the findings.' })),
        subject: Type.Optional(
          Type.String({ maxLength: 4096, 'x-kind': 'place', description: 'Subject of the findings.' }),
        ),
        causes: Type.Optional(Type.Boolean({ description: 'Leave out the consequences of other findings.' })),
        server: Type.Optional(
          Type.Unsafe<ServerName>({
            ...ServerName,
            description: 'Only findings about this server or anything on it.',
          }),
        ),
      }),
      response: { 200: Page(ListedFinding) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const findings = query.causes === true ? causesAmong(current.findings) : current.findings;
        const wanted = findings.filter(
          (finding) =>
            passes(finding.code, query.code) &&
            passes(finding.severity, query.severity) &&
            passes(finding.subject, query.subject) &&
            (query.server === undefined || serverIn(finding.subject) === query.server),
        );
        return paginate(foundBy(request, current, wanted), findingKey, query);
      },
    }),

    routes.get('/v1/mutes', {
      operationId: 'listMutes',
      role: 'viewer',
      summary: 'List mutes, including those without a current finding',
      response: {
        200: Type.Object({ items: Type.Array(Type.Object({ ...Mute.properties, version: Version })) }),
      },
      handler: (_, reply) =>
        withVersion(reply, { items: muting.mutes().map((mute) => ({ ...mute, version: versionOf(mute) })) }),
    }),

    routes.post('/v1/findings/:code/mute', {
      operationId: 'muteFinding',
      role: 'operator',
      summary:
        'Mute findings with a code for a limited time: they do not affect the health, and no notifications are sent',
      params,
      headers: versionHeaders,
      body: Strict({
        subject: Type.Optional(Subject),
        forMs: Type.Integer({
          minimum: 1,
          maximum: longestMuteMs,
          'x-kind': 'milliseconds',
          description: 'At most 90 days.',
        }),
        reason: Type.Optional(Type.String({ minLength: 1, maxLength: 1000 })),
      }),
      response: { 200: Mute },
      handler(request) {
        const { subject = null, reason = null, forMs } = request.body;
        if (subject !== null)
          refuseMisspeltSubject(request, coordination.current(), request.params.code, subject);
        requireVersion(request, muteOf(request.params.code, subject), 'this mute');
        return muting.mute({ code: request.params.code, subject, reason, forMs }, askerOf(request));
      },
    }),

    routes.delete('/v1/findings/:code/mute', {
      operationId: 'unmuteFinding',
      role: 'operator',
      summary: 'Remove a mute: for one subject, or for all findings with the code',
      params,
      querystring: Strict({ subject: Type.Optional(Subject) }),
      headers: versionHeaders,
      response: { 200: Mute },
      handler(request) {
        const [code, subject] = [request.params.code, request.query.subject ?? null];
        requireVersion(request, muteOf(code, subject), 'this mute');
        return muting.unmute({ code, subject }, askerOf(request));
      },
    }),
  ];
}

// Findings as shown to users: the most severe first, with their age and the end of their mute.
import type { Finding, ListedFinding } from '../../../shared/model/findings/finding.ts';
import type { Mute } from '../../../shared/model/findings/mute.ts';
import { severities } from '../../../shared/model/findings/severity.ts';
import { damp, findingId, type KnownFindings, withAdviceToWait } from './follow-findings.ts';
import { sortFindings } from './make-finding.ts';

export function listFindings(
  findings: readonly Finding[],
  known: KnownFindings,
  mutes: readonly Mute[],
  now: number,
): ListedFinding[] {
  const byCode = Map.groupBy(
    mutes.filter(({ until }) => until > now),
    ({ code }) => code,
  );
  const listed = findings.map((finding): ListedFinding => {
    const { since = now, backAt } = known.get(findingId(finding)) ?? {};
    return {
      ...damp(finding, now - since),
      ...(backAt === undefined || backAt > now ? { since } : { since: backAt, countsSince: since }),
      mutedUntil: mutedUntil(finding, byCode.get(finding.code)) ?? finding.expected?.until ?? null,
    };
  });
  return sortFindings(
    withConsequences(listed).map((each) => withAdviceToWait(each, now - (each.countsSince ?? each.since))),
  );
}

/**
 * Adds the consequences to each cause. The cause gets their highest severity, and muting it mutes them too. A consequence that is more
 * severe than its muted cause still counts.
 */
function withConsequences(listed: readonly ListedFinding[]): ListedFinding[] {
  const byId = new Map(listed.map((finding) => [findingId(finding), finding]));
  const followers = new Map<string, ListedFinding[]>();
  const heeded = listed.map((finding) => {
    const causes = (finding.causedBy ?? []).flatMap((cause) => byId.get(findingId(cause)) ?? []);
    // One heal-daemon-down stands for all volumes of a server, but each volume is muted on its own.
    const muting = causes.map((cause) =>
      cause.code === 'heal-daemon-down'
        ? (byId.get(findingId({ ...cause, subject: finding.subject })) ?? cause)
        : cause,
    );
    const follower = { ...finding, mutedUntil: finding.mutedUntil ?? mutedWith(finding, muting) };
    for (const cause of finding.mutedUntil === null ? causes : []) {
      const id = findingId(cause);
      if (!followers.has(id)) followers.set(id, []);
      followers.get(id)?.push(follower);
    }
    return follower;
  });
  return heeded.map((finding) => {
    const following = followers.get(findingId(finding));
    if (following === undefined) return finding;
    const consequences = sortFindings(following).map(({ code, severity, subject, sentence }) => {
      return { code, severity, subject, sentence };
    });
    const [gravest] = sortFindings([finding, ...following]);
    return { ...finding, severity: gravest?.severity ?? finding.severity, consequences };
  });
}

/** A finding that a maintenance does not explain still counts, even if its cause is expected. */
function mutedWith({ severity }: ListedFinding, causes: readonly ListedFinding[]): number | null {
  const ends = causes.flatMap((cause) =>
    cause.mutedUntil !== null &&
    cause.expected === undefined &&
    severities.indexOf(severity) <= severities.indexOf(cause.severity)
      ? [cause.mutedUntil]
      : [],
  );
  return causes.length === 0 || ends.length < causes.length ? null : Math.min(...ends);
}

function mutedUntil({ subject }: Finding, mutes: readonly Mute[] = []): number | null {
  const ends = mutes.filter((mute) => mute.subject === null || mute.subject === subject);
  return ends.length === 0 ? null : Math.max(...ends.map(({ until }) => until));
}

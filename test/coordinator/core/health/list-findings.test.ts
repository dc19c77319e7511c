// Findings as people see them: since when, muted or not, and the gravest first by what counts now.
import { expect, test } from 'vitest';
import { followFindings } from '../../../../coordinator/core/health/follow-findings.ts';
import { listFindings } from '../../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Mute } from '../../../../shared/model/findings/mute.ts';

const down = makeFinding('brick-down', 'gluster1:/b', 'it is down');
const muteOf = (subject: string | null, until: number, code: Mute['code'] = 'brick-down'): Mute => {
  return { code, subject, until, reason: null, by: 'a test' };
};

test.each<[string, Mute[], number | null]>([
  ['no mute', [], null],
  ['a mute of the code', [muteOf(null, 11)], 11],
  ['a mute of this subject', [muteOf('gluster1:/b', 11)], 11],
  ['both of them', [muteOf(null, 12), muteOf('gluster1:/b', 11)], 12],
  ['a mute that has ended', [muteOf(null, 10)], null],
  ['a mute of another subject', [muteOf('gluster2:/b', 11)], null],
  ['a mute of another code', [muteOf(null, 11, 'volume-full')], null],
])('with %s a finding is muted until %s', (_, mutes, until) => {
  expect(listFindings([down], new Map(), mutes, 10)).toEqual([{ ...down, since: 10, mutedUntil: until }]);
});

test('what has lasted comes before what may be over in a moment', () => {
  const away = makeFinding('peer-disconnected', 'gluster2', 'it is away');
  const low = makeFinding('volume-low-on-space', 'vol1', 'it is low');
  const known = followFindings(new Map(), [away, low], 0);
  const listed = (now: number) => listFindings([away, low], known, [], now).map(({ code }) => code);
  expect(listed(1_000)).toEqual(['volume-low-on-space', 'peer-disconnected']);
  expect(listed(60_000)).toEqual(['peer-disconnected', 'volume-low-on-space']);
});

const dead = makeFinding('server-dead', 'gluster1', 'it is dead');
const peer = { ...makeFinding('peer-disconnected', 'gluster1', 'it is away'), causedBy: [nameOf(dead)] };
const rule = makeFinding('firewall-drops', 'gluster1', 'a rule drops it');
const blocked = { ...makeFinding('path-blocked', 'gluster1', 'it is blocked'), causedBy: [nameOf(rule)] };

function nameOf({ code, subject }: Finding) {
  return { code, subject };
}

/** In the words `severity code (muted): consequences`. */
function told(findings: Finding[], mutes: Mute[] = []): string[] {
  const known = followFindings(new Map(), findings, 0);
  return listFindings(findings, known, mutes, 60_000).map(
    ({ severity, code, mutedUntil, consequences = [] }) =>
      `${severity} ${code}${mutedUntil === null ? '' : ' (muted)'}: ${consequences.map((each) => each.code).join()}`,
  );
}

test('a cause comes first, with what follows from it, and is as grave as that', () => {
  expect(told([peer, down, dead])).toEqual([
    'critical brick-down: ',
    'critical server-dead: peer-disconnected',
    'critical peer-disconnected: ',
  ]);
  expect(told([blocked, rule])).toEqual(['critical firewall-drops: path-blocked', 'critical path-blocked: ']);
});

test('who mutes a cause mutes what follows from it, but for what is graver', () => {
  expect(told([dead, peer], [muteOf(null, 90_000, 'server-dead')])).toEqual([
    'critical server-dead (muted): peer-disconnected',
    'critical peer-disconnected (muted): ',
  ]);
  expect(told([rule, blocked], [muteOf(null, 90_000, 'firewall-drops')])).toEqual([
    'critical firewall-drops (muted): path-blocked',
    'critical path-blocked: ',
  ]);
  expect(told([dead, peer], [muteOf(null, 90_000, 'peer-disconnected')])).toEqual([
    'critical server-dead: ',
    'critical peer-disconnected (muted): ',
  ]);
});

test('what follows from two causes goes on to count while one of them does', () => {
  const offline = {
    ...makeFinding('subvolume-down', 'vol1/1', 'it is offline'),
    causedBy: [nameOf(dead), nameOf(down)],
  };
  expect(told([dead, down, offline], [muteOf(null, 90_000, 'server-dead')])).toContain(
    'critical subvolume-down: ',
  );
});

// The journal shows when findings began and ended, without consequences.
import { expect, test } from 'vitest';
import { followFindings, type KnownFindings } from '../../../coordinator/core/health/follow-findings.ts';
import { listFindings } from '../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../coordinator/core/health/make-finding.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Current } from '../../../coordinator/loop/current.ts';
import { createFindingJournal } from '../../../coordinator/loop/finding-journal.ts';
import { withFinding } from '../../../coordinator/store/finding-entries.ts';
import type { JournalEntry } from '../../../coordinator/store/store.ts';
import { endOfFinding } from '../../../shared/model/findings/end-of-finding.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const full = makeFinding('volume-full', 'vol1', 'vol1 is full');
const down = makeFinding('brick-down', 'gluster1:/bricks/b1/vol1-1', 'a brick is down');

test('new findings and their ends are recorded once, with the server or volume', async () => {
  const clock = createManualClock();
  const entries: JournalEntry[] = [];
  let state = buildState(cluster(50));
  let findings: Finding[] = [full];
  let known: KnownFindings = new Map([
    ['volume-full vol1', { ...full, since: clock.now() - 1, goneAt: null }],
  ]);
  const beganAt = clock.now();
  const record = createFindingJournal({
    beganAt: () => beganAt,
    store: { save: ({ journal = [] }) => void entries.push(...journal) },
    clock,
    look: () =>
      ({
        findings: listFindings(findings, known, [], clock.now()),
        state,
        cluster: viewCluster(state, morning),
      }) as unknown as Current,
  });
  const during = async (minutes: number, now: Finding[]) => {
    findings = now;
    for (let minute = 0; minute < minutes; minute += 1) {
      known = followFindings(known, findings, clock.now());
      record();
      await clock.advance(60_000);
    }
  };
  await during(5, [full]);
  expect(entries).toEqual([]);
  await during(5, [full, down]);
  expect(entries).toMatchObject([
    { event: 'finding-began', server: 'gluster1', volume: 'vol1', message: 'new finding: a brick is down' },
  ]);
  // The brick and its server leave the cluster.
  state = buildState({ servers: {}, volumes: {} });
  // Its end is recorded within two minutes, so that the newest entries do not look like current problems.
  await during(2, [full]);
  expect(entries.slice(1)).toMatchObject([
    {
      event: 'finding-ended',
      server: 'gluster1',
      volume: 'vol1',
      message: expect.stringMatching(/^resolved: a brick is down \(ended at /),
    },
  ]);
  const [began, ...ends] = entries.map(withFinding);
  if (began === undefined) throw new Error('no entries');
  expect(endOfFinding(began, [])).toBeNull();
  // In its first minute, it was too new for an entry.
  expect(endOfFinding(began, ends)).toBe(began.at + 4 * 60_000);
  // The same finding later is another one.
  expect(endOfFinding({ ...began, at: clock.now() }, ends)).toBeNull();
  await during(2, []);
  expect(entries.slice(2)).toMatchObject([{ event: 'finding-ended', volume: 'vol1' }]);
});

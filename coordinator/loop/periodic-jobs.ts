// The work that the coordinator does at intervals, beside its activations. A job that fails is logged, and runs again at its next turn.
import { describeError } from '../../shared/lib/errors.ts';
import type { Roster } from '../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../shared/model/names.ts';
import type { HealInquiry } from '../../shared/model/report/heal-entries.ts';
import type { Clock } from '../../shared/runtime/clock.ts';
import type { Log } from '../../shared/runtime/log.ts';
import { createPeriodic, type Periodic } from '../../shared/runtime/periodic.ts';
import type { State } from '../core/cluster/state.ts';
import { writeLockInquiries } from '../core/maintenance/write-lock-inquiries.ts';
import { makeRoster } from '../core/pool/mesh/make-roster.ts';
import { missedServers } from '../core/pool/mesh/missed-servers.ts';
import { writeInquiries } from '../core/redundancy/heals/write-inquiries.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { Store } from '../store/open-store.ts';
import { createNewcomerAdder } from './add-newcomers.ts';
import type { Coordination } from './coordination.ts';
import type { Current } from './current.ts';
import { createFindingJournal } from './finding-journal.ts';
import type { FindingTracker } from './finding-tracker.ts';
import type { LiveState } from './live-state.ts';
import type { ReportSaver } from './report-saver.ts';

/** How often changed reports and the start times of findings are written to the cache. */
const saveCacheEveryMs = 1_000;
/** The median of 60 samples an hour tolerates many outliers. More samples would enlarge the history without a better forecast. */
const sampleEveryMs = 60_000;
const recordFindingsEveryMs = 10_000;
/** The roster has the new port of a restarted brick within this time. */
const rosterEveryMs = 2_000;
/** How often the coordinator checks for missing beats. */
const missEveryMs = 1_000;
/** A split-brain takes one report and three inquiries: the sample, the other copies, and the proof that they stay. */
const inquireEveryMs = 15_000;
/** A maintenance or a replacement waits for the answer. */
const askForLocksEveryMs = 1_000;
const addNewcomersEveryMs = 1_000;

interface JobEdges {
  live: Pick<LiveState, 'view'>;
  store: Pick<Store, 'save' | 'loadMembership'>;
  declare: Coordination['declare'];
  clock: Clock;
  log: Log;
  /** Returns null before the first conclusions, and on a follower. */
  look: () => Current | null;
  beganAt: () => number;
  reportSaver: Pick<ReportSaver, 'saveSome'>;
  findings: Pick<FindingTracker, 'save'>;
  history: { sample(state: State): void };
  mesh: { sendRoster(roster: Roster): void; miss(servers: readonly ServerName[]): void };
  inquire(inquiries: ReadonlyMap<ServerName, HealInquiry>): void;
}

/** Returns the jobs, which are not started yet. */
export function createPeriodicJobs(edges: JobEdges): Periodic[] {
  const { live, clock, log, reportSaver, findings, history, mesh, inquire } = edges;
  const jobs = [
    {
      periodMs: saveCacheEveryMs,
      task() {
        reportSaver.saveSome();
        findings.save();
      },
      failure: 'the reports were not saved',
    },
    {
      periodMs: sampleEveryMs,
      // A failed sample is not repeated, because forecasts tolerate gaps.
      task: () => history.sample(live.view()),
      failure: 'no sample was taken',
    },
    {
      periodMs: recordFindingsEveryMs,
      task: createFindingJournal(edges),
      failure: 'the findings were not recorded in the journal',
    },
    {
      periodMs: addNewcomersEveryMs,
      task: createNewcomerAdder({ ...edges, known: () => viewCluster(live.view(), clock.now()) }),
      failure: 'a new server was not added to the pool',
    },
    {
      periodMs: rosterEveryMs,
      task() {
        const state = live.view();
        mesh.sendRoster(makeRoster(viewCluster(state, clock.now()), state.epoch, state.declaration?.cluster));
      },
      failure: 'the mesh was not told',
    },
    {
      periodMs: missEveryMs,
      task: () => mesh.miss(missedServers(live.view(), clock.now(), missEveryMs)),
      failure: 'the mesh was not told',
    },
    {
      periodMs: inquireEveryMs,
      task: () => inquire(writeInquiries(viewCluster(live.view(), clock.now()))),
      failure: 'the servers were not asked about pending heals',
    },
    {
      periodMs: askForLocksEveryMs,
      task: () => inquire(writeLockInquiries(live.view(), viewCluster(live.view(), clock.now()))),
      failure: 'the servers were not asked about locks',
    },
  ];
  return jobs.map(({ periodMs, task, failure }) =>
    createPeriodic({
      clock,
      periodMs,
      task,
      onError: (error) => log.warn({ error: describeError(error) }, failure),
    }),
  );
}

// The real activation, with bricks that answer the orders of scrubs as agents do. A test says what each comparison finds.

import { viewScrubs } from '../../../../coordinator/api/views/scrub-view.ts';
import type { Chores } from '../../../../coordinator/core/cluster/chore.ts';
import type { ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import { withScrubs } from '../../../../coordinator/core/cluster/scrubs.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { requestScrub, type ScrubAnswer } from '../../../../coordinator/core/scrubs/request-scrub.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ScrubBrick } from '../../../../shared/model/plan/scrub-steps.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import type { BrickScrub, ScrubResult } from '../../../../shared/model/report/scrub.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { ableToScrub, clusterWith, scrubResult, withParts } from '../../../support/reports/scrub-results.ts';

export class ScrubbedPool {
  now = morning;
  spec: StateSpec = {};
  finds: Partial<ScrubResult> = {};
  /** While it is set, lists do not end. */
  isSlow = false;
  problem: string | null = null;
  readonly orders: ScrubBrick[] = [];
  readonly parts = new Map<string, BrickScrub>();
  /** By server. */
  readonly bricks: Record<string, Partial<Brick>> = {};
  cluster: ClusterSpec;
  findings: Finding[] = [];
  private scrubs: State['scrubs'];
  private chores: Chores = new Map();

  constructor(cluster = clusterWith()) {
    this.cluster = cluster;
  }

  state(): State {
    const { now, scrubs, chores, spec } = this;
    const change = (report: Report) => (spec.change ?? ((same) => same))(this.reported(report));
    return buildState(this.cluster, {
      ...spec,
      now,
      change,
      rest: { steadySince: morning, scrubs, chores, ...spec.rest },
    });
  }

  /** Activates `times` times, `everyMs` apart. */
  run(times = 6, everyMs = 1000): this {
    for (let left = times; left > 0; left--) {
      this.now += everyMs;
      const { scrubs = [], chores = new Map(), findings } = reconcile(this.state(), this.now);
      // As the store does.
      this.scrubs = withScrubs(this.scrubs, JSON.parse(JSON.stringify(scrubs)));
      this.findings = findings;
      this.chores = new Map(
        [...(chores as Chores)].map(([subject, chore]) => {
          const { order, outcome } = chore;
          if (outcome !== null) return [subject, chore];
          if (order.step.kind === 'scrub-brick') this.obey(order.step);
          if (order.step.kind === 'settle-crash') delete this.bricks[order.server]?.crash;
          const end = { kind: 'done', message: '', beganAt: this.now, endedAt: this.now } as const;
          return [subject, { ...chore, outcome: { ...order, orderId: order.id, ...end } }];
        }),
      );
    }
    return this;
  }

  /** Returns the refusal, or null. */
  ask(request: (state: State, volume: ClusterVolume, now: number) => ScrubAnswer, at = 0): string | null {
    const state = this.state();
    const answer = request(state, viewCluster(state, this.now).volumes[at]!, this.now);
    if ('refusal' in answer) return answer.refusal;
    this.scrubs = withScrubs(this.scrubs, [answer.record]);
    return null;
  }

  scrub(readsContent = false, at = 0): this {
    const refusal = this.ask((state, volume, now) => requestScrub(state, volume, readsContent, now), at);
    if (refusal !== null) throw new Error(refusal);
    return this;
  }

  crash(id: string, servers = Object.keys(this.cluster.servers)): this {
    const crash = { id, at: morning - 60_000, since: morning - 960_000, hadPendingHeals: false };
    for (const server of servers) this.bricks[server] = { crash, restartedAt: this.now };
    return this;
  }

  fence(server: string): this {
    this.bricks[server] = { ...this.bricks[server], fence: 'unproved', isUp: false };
    return this;
  }

  restartCoordinator(): this {
    this.chores = new Map();
    return this;
  }

  view(at = 0) {
    const { now } = this;
    const state = this.state();
    const cluster = viewCluster(state, now);
    return viewScrubs({ state, cluster, now, findings: [], decisions: [] }, cluster.volumes[at]!);
  }

  /** The tasks of gluster1 since the last call. */
  tasks(): string[] {
    const own = this.orders.splice(0).filter(({ server }) => server === 'gluster1');
    return own.map(({ task, scope }) => (scope ? `${task} ${scope.round}` : task));
  }

  get crashed(): string[] {
    return Object.keys(this.bricks).filter((server) => this.bricks[server]?.crash);
  }

  get differs(): Finding | undefined {
    return this.findings.find(({ code }) => code === 'copies-differ');
  }

  private reported(report: Report): Report {
    const { server, sections } = report;
    const value = seenValue(sections.bricks).map((brick) => ({ ...brick, ...this.bricks[server] }));
    const parts = [...this.parts].flatMap(([brick, part]) => (brick.startsWith(`${server}:`) ? part : []));
    const bricks = { ...sections.bricks, value } as typeof sections.bricks;
    return withParts(ableToScrub({ ...report, sections: { ...sections, bricks } }), parts);
  }

  private obey(step: ScrubBrick): void {
    const { server, scrub: id, volume, volumeId, path, task, scope } = step;
    const [brick, round] = [`${server}:${path}`, scope?.round ?? 0];
    const bytesPerSecond = scope?.bytesPerSecond ?? null;
    const known = this.parts.get(brick);
    const fresh = {
      id,
      volume,
      volumeId,
      path,
      key: 'a'.repeat(32),
      listed: 0,
      progress: null,
      result: null,
    };
    const part = { ...(known?.id === id ? known : fresh), running: null, problem: this.problem };
    this.orders.push(step);
    const progress = { entries: 300, bytes: 0, percent: 25, leftMs: server === 'gluster2' ? 90_000 : 60_000 };
    if (task === 'close') this.parts.delete(brick);
    else if (task === 'pause' || this.problem !== null) this.parts.set(brick, part);
    else if (task === 'compare')
      this.parts.set(brick, { ...part, result: scrubResult({ ...this.finds, round }) });
    else
      this.parts.set(
        brick,
        this.isSlow ? { ...part, running: 'list', progress, bytesPerSecond } : { ...part, listed: round },
      );
  }
}

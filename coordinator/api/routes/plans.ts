// Plans: preview, create, approve, pause and cancel them, and show their history.

import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { isDeletion } from '../../../shared/model/access-roles.ts';
import { PlanId, ServerName, VolumeName } from '../../../shared/model/names.ts';
import { cutsOffClients, type PlanRequest, volumesOf } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, Plan, type PlanRecord, type PlanStatus } from '../../../shared/model/plan/plan.ts';
import { finerStatuses, planStatuses } from '../../../shared/model/plan/plan-statuses.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import { volumeByName } from '../../core/cluster/cluster.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { PlanAnswer } from '../../loop/plan-requests.ts';
import { RefusedError } from '../errors.ts';
import { requireRole } from '../guard-access.ts';
import { foundBy, noSuchPlan } from '../known-names.ts';
import { readLog } from '../read-log.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, versionOf } from '../versions.ts';
import { keyOfParts, Page, pageQuery, paginate } from '../views/page.ts';
import {
  PlanRequestBody,
  planRequestIn,
  ServerPlanRequestBody,
  serverPlanRequestIn,
} from '../views/plan-request.ts';
import { planStanding } from '../views/plan-standing.ts';
import {
  ListedPlan,
  listPlan,
  PlanSummary,
  PlanView,
  PreviewView,
  summarizePlan,
  viewPlan,
  viewPreview,
} from '../views/plan-view.ts';
import { journalPage } from './journal.ts';
import { findVolume } from './volumes.ts';

const params = Strict({ id: PlanId });

export function addPlanRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'plans');

  /** The operations without parameters differ only in their verb. */
  const addVerb = <Verb extends 'cancel' | 'pause' | 'resume'>(verb: Verb, summary: string) =>
    routes.post(`/v1/plans/:id/${verb}`, {
      operationId: `${verb}Plan`,
      role: 'operator',
      summary,
      params,
      body: Strict({}),
      response: { 200: PlanSummary },
      handler(request) {
        const { plan } = findPlanToChange(coordination, request.params.id);
        if (verb === 'resume' && isDeletion(plan.goal.kind)) requireRole(request, 'admin');
        const record = recordOf(coordination[verb](plan.id, askerOf(request)));
        return summarizePlan(record, coordination.current());
      },
    });

  return [
    routes.post('/v1/volumes/:name/plans', {
      operationId: 'planVolume',
      role: 'operator',
      summary:
        'Preview a plan that expands, shrinks, rebalances, starts, stops or deletes the volume, sets its options, or replaces a brick, with a reason for every slot. The plan is created only if `propose` is true',
      params: Strict({ name: VolumeName }),
      headers: versionHeaders,
      body: PlanRequestBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      async handler(request, reply) {
        if (cutsOffClients({ kind: request.body.goal })) await coordination.renewClients();
        const { name } = findVolume(coordination.current(), request.params.name).volume;
        return answerRequest(coordination, planRequestIn(name, request.body), request, reply);
      },
    }),

    routes.post('/v1/servers/:name/plans', {
      operationId: 'planServer',
      role: 'operator',
      summary:
        'Preview a plan that retires the server (moves its bricks and detaches it from the pool), prepares one of its declared disks, or enlarges or removes a disk that Mortar has created. The plan is created only if `propose` is true',
      params: Strict({ name: ServerName }),
      headers: versionHeaders,
      body: ServerPlanRequestBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler: (request, reply) =>
        answerRequest(coordination, serverPlanRequestIn(request.params.name, request.body), request, reply),
    }),

    routes.get('/v1/plans', {
      operationId: 'listPlans',
      role: 'viewer',
      summary: 'List plans, newest first',
      querystring: Strict({
        ...pageQuery,
        volume: Type.Optional(VolumeName),
        status: Type.Optional(
          OneOf([...planStatuses, ...finerStatuses], {
            description: 'Status of the plans, or the word of their `standing`.',
          }),
        ),
        open: Type.Optional(
          Type.Boolean({
            description: 'Whether the plan is pending approval or in progress.',
          }),
        ),
      }),
      response: { 200: Page(ListedPlan) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const wanted = [...current.state.plans.values()].filter(
          (record) =>
            (query.volume === undefined ||
              volumesOf(record.plan.goal).some(({ volume }) => volume === query.volume)) &&
            (query.status === undefined ||
              record.status === query.status ||
              planStanding(record, current).word === query.status) &&
            (query.open === undefined || isOpen(record.status) === query.open),
        );
        const { items, next } = paginate(foundBy(request, current, wanted), newestFirst, query);
        return { items: items.map((record) => listPlan(record, current)), next };
      },
    }),

    routes.get('/v1/plans/:id', {
      operationId: 'getPlan',
      role: 'viewer',
      summary: 'Get one plan with its steps, the slots considered, and its events',
      params,
      querystring: Strict(pageQuery),
      response: { 200: PlanView },
      async handler(request) {
        const current = coordination.current();
        const record = findPlan(coordination, request.params.id);
        const page = journalPage(request.query);
        const read = (position: typeof page) =>
          coordination.journal({ plan: record.plan.id, order: 'oldest-first', ...position });
        return viewPlan(record, current, await readLog(read, page));
      },
    }),

    routes.post('/v1/plans/:id/approve', {
      operationId: 'approvePlan',
      role: 'operator',
      summary: 'Approve a proposed plan. `hash` must be its hash, so only the plan that was shown can run',
      params,
      body: Strict({ hash: Plan.properties.hash }),
      response: { 200: PlanSummary },
      preValidation: coordination.renewReports,
      handler(request) {
        const { plan } = findPlanToChange(coordination, request.params.id);
        if (isDeletion(plan.goal.kind)) requireRole(request, 'admin');
        const record = recordOf(coordination.approve(plan.id, request.body.hash, askerOf(request)));
        return summarizePlan(record, coordination.current());
      },
    }),

    addVerb('cancel', 'Cancel a proposed or running plan'),
    addVerb('pause', 'Pause a running plan; steps in progress are completed'),
    addVerb('resume', 'Resume a paused plan from the reported state of the servers'),
  ];
}

/** Returns the preview of `wanted`. With `propose`, also creates its plan in the name of the caller. */
export function answerRequest(
  coordination: Coordination,
  wanted: PlanRequest,
  request: FastifyRequest & { readonly body: { readonly propose?: boolean; readonly confirm?: string } },
  reply: { code(status: number): { header(name: string, value: string): unknown } },
): PreviewView {
  request.isQuestion = request.body.propose !== true;
  if (isDeletion(wanted.kind) && 'volume' in wanted) {
    requireRole(request, 'admin');
    if (!request.isQuestion && request.body.confirm !== wanted.volume)
      throw new MortarError('bad-input', `confirm must be the name of the volume: ${wanted.volume}`);
  }
  const preview = coordination.preview(wanted);
  const current = coordination.current();
  const volumes = (preview.plan === null ? [] : volumesOf(preview.plan.goal)).map(({ volume }) => {
    const { id, status, bricks, options } = volumeByName(current.cluster, volume)?.volume ?? {};
    return { id, status, options, bricks: bricks?.map(({ host, path }) => [host, path]) };
  });
  if (request.isQuestion) return { ...viewPreview(preview, null, current), version: versionOf(volumes) };
  if (preview.plan !== null) requireVersion(request, volumes, 'the volume');
  const record = recordOf(coordination.propose(preview, askerOf(request)));
  void reply.code(201).header('location', `/v1/plans/${record.plan.id}`);
  return viewPreview(preview, record, coordination.current());
}

function findPlan(coordination: Coordination, id: PlanId): PlanRecord {
  const current = coordination.current();
  const record = current.state.plans.get(id) ?? coordination.storedPlan(id);
  if (record === null) throw new MortarError('not-found', noSuchPlan(current, id));
  return record;
}

/** The core knows only the plans in memory. All others have ended. */
function findPlanToChange(coordination: Coordination, id: PlanId): PlanRecord {
  const record = findPlan(coordination, id);
  if (coordination.current().state.plans.has(id)) return record;
  throw new MortarError('conflict', `${id} has already ended (${record.status})`);
}

function recordOf(answer: PlanAnswer): PlanRecord {
  if (answer.kind === 'refused') throw new RefusedError(answer);
  return answer.record;
}

function isOpen(status: PlanStatus): boolean {
  return status === 'proposed' || isUnderWay(status);
}

/** Keys sort in ascending order, so this subtracts the time from the maximum of a Date. */
function newestFirst({ plan }: PlanRecord): string {
  return keyOfParts(String(8.64e15 - plan.writtenAt).padStart(16, '0'), plan.id);
}

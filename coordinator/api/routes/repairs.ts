// Repairs: the findings that have one, and their plans.
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { versionHeaders } from '../versions.ts';
import { findingKey } from '../views/health-view.ts';
import { Page, pageQuery, paginate } from '../views/page.ts';
import { PreviewView } from '../views/plan-view.ts';
import { RepairRequestBody, RepairView, repairRequestIn, viewRepairs } from '../views/repair-view.ts';
import { Code } from './findings.ts';
import { answerRequest } from './plans.ts';

export function addRepairRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'plans');

  return [
    routes.get('/v1/repairs', {
      operationId: 'listRepairs',
      role: 'viewer',
      summary: 'List the findings that Mortar can repair, most severe first, including muted ones',
      querystring: Strict(pageQuery),
      response: { 200: Page(RepairView) },
      isShared: true,
      handler: ({ query }) => paginate(viewRepairs(coordination.current()), findingKey, query),
    }),

    routes.post('/v1/findings/:code/plans', {
      operationId: 'planRepair',
      role: 'operator',
      summary: 'Preview a plan that repairs a finding. The plan is created only if `propose` is true',
      params: Strict({ code: Code }),
      headers: versionHeaders,
      body: RepairRequestBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler(request, reply) {
        const wanted = repairRequestIn(request.params.code, request.body, coordination.current());
        return answerRequest(coordination, wanted, request, reply);
      },
    }),
  ];
}

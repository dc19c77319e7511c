// What a policy form needs: all settings with their explanations, and the effect of a change before it is saved.
import { Type } from 'typebox';
import { Policy } from '../../../shared/model/policy/policy.ts';
import { changedPolicy } from '../../../shared/model/policy/policy-change.ts';
import { policyFields } from '../../../shared/model/policy/policy-fields.ts';
import { Nullable, Strict } from '../../../shared/model/schema.ts';
import { policyOf } from '../../core/plans/policy-of.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { refuseUnknownPlaces } from '../known-names.ts';
import { nextTurn } from '../take-turns.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import {
  PolicyPreviewRequest,
  PolicyPreviewView,
  PolicySettingView,
  previewPolicy,
} from '../views/policy-preview-view.ts';

const PreviewedPolicy = Type.Object({
  ...PolicyPreviewView.properties,
  /** The whole policy after `change`. A part that was off gets initial values for its other settings. */
  policy: Nullable(Policy),
});

export function addPolicyPreviewRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  return [
    routes.get('/v1/policy-settings', {
      operationId: 'listPolicySettings',
      role: 'viewer',
      summary: 'List all settings of a policy with their defaults and explanations',
      response: { 200: Type.Object({ items: Type.Array(PolicySettingView) }) },
      handler: () => ({ items: policyFields().map((field) => ({ ...field, choices: [...field.choices] })) }),
    }),

    routes.post('/v1/policy-preview', {
      operationId: 'previewPolicy',
      role: 'operator',
      summary:
        'Preview the effect of changed settings on a volume, or on all volumes with the default policy. Nothing is changed',
      body: Strict(PolicyPreviewRequest),
      response: { 200: PreviewedPolicy },
      async handler(request) {
        request.isQuestion = true;
        const current = coordination.current();
        const { volume, reset } = request.body;
        const before =
          volume === null || reset ? current.state.intent.defaults : policyOf(current.state, volume);
        const preview = await previewPolicy(current, request.body, nextTurn);
        const policy = preview.change && changedPolicy(before, preview.change);
        if (policy !== null) refuseUnknownPlaces(request, current, { before, after: policy });
        return { ...preview, policy };
      },
    }),
  ];
}

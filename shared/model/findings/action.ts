// What Mortar itself can do about a finding. Programs act on these, never on the words of a remedy.
import { type Static, Type } from 'typebox';
import { OneOf } from '../schema.ts';

const fields = {
  code: Type.Optional(Type.String()),
  subject: Type.Optional(Type.String()),
  volume: Type.Optional(Type.String()),
  server: Type.Optional(Type.String()),
  brick: Type.Optional(Type.String({ description: 'HOST:/PATH' })),
  mount: Type.Optional(Type.String()),
  disks: Type.Optional(Type.Array(Type.String({ description: 'SERVER:DEVICE' }))),
  target: Type.Optional(Type.String({ description: 'USER@HOST::VOLUME' })),
  plan: Type.Optional(Type.String()),
};

interface ActionRule {
  /** Each gets the value of the placeholder with the same name. */
  readonly fields: readonly (keyof typeof fields)[];
  /** A remedy names it if and only if it has the action. */
  readonly command: string;
}

export const actionRules = {
  repair: { fields: ['code', 'subject'], command: 'mortar repair CODE SUBJECT' },
  grow: { fields: ['volume'], command: 'mortar volume grow VOLUME' },
  rebalance: { fields: ['volume'], command: 'mortar volume rebalance VOLUME' },
  'fix-layout': { fields: ['volume'], command: 'mortar volume rebalance VOLUME --layout-only' },
  'replace-brick': { fields: ['volume', 'brick'], command: 'mortar volume replace-brick VOLUME BRICK' },
  'geo-replicate': { fields: ['volume', 'target'], command: 'mortar volume geo-replicate VOLUME TARGET' },
  retire: { fields: ['server'], command: 'mortar server retire SERVER' },
  'add-disks': { fields: ['disks'], command: 'mortar disk add DISKS' },
  'remove-disk': { fields: ['server', 'mount'], command: 'mortar disk remove SERVER MOUNT' },
  'show-plan': { fields: ['plan'], command: 'mortar plan show PLAN' },
  'approve-plan': { fields: ['plan'], command: 'mortar plan approve PLAN' },
  'resume-plan': { fields: ['plan'], command: 'mortar plan resume PLAN' },
  'cancel-plan': { fields: ['plan'], command: 'mortar plan cancel PLAN' },
  'edit-policy': { fields: ['volume'], command: 'mortar policy VOLUME' },
  'show-volume': { fields: ['volume'], command: 'mortar volume show VOLUME' },
  'show-heals': { fields: ['volume'], command: 'mortar volume heals VOLUME' },
  'show-server': { fields: ['server'], command: 'mortar servers SERVER' },
  'show-slots': { fields: ['volume'], command: 'mortar volume grow VOLUME --dry-run -o wide' },
  'show-disks': { fields: [], command: 'mortar disks' },
  'show-configuration': { fields: ['server'], command: 'mortar server config SERVER' },
  'show-differences': { fields: [], command: 'mortar diff' },
  'apply-declaration': { fields: [], command: 'mortar apply -f cluster.toml' },
  'show-mesh': { fields: [], command: 'mortar server mesh' },
  'create-join-token': { fields: [], command: 'mortar join-token create' },
} as const satisfies Record<string, ActionRule>;

export type ActionKind = keyof typeof actionRules;
export const actionKinds = Object.keys(actionRules) as ActionKind[];

type FieldsOf<Kind extends ActionKind> = {
  [Field in (typeof actionRules)[Kind]['fields'][number]]: Static<(typeof fields)[Field]>;
};

export type FindingAction = {
  [Kind in ActionKind]: { kind: Kind; command: string } & FieldsOf<Kind>;
}[ActionKind];

export const FindingAction = Type.Unsafe<FindingAction>(
  Type.Object({
    kind: OneOf(actionKinds, { description: 'Later versions add kinds: ignore those that you do not know' }),
    command: Type.String({ description: 'The same on the command line. Each of its values is also a field' }),
    ...fields,
  }),
);

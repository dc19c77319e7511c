// A member of the group of coordinators.
import { type Static, Type } from 'typebox';
import { Strict } from '../../../shared/model/schema.ts';
import { Coordinator } from '../../store/group.ts';
import { type GroupView, MemberView } from './group-view.ts';

export const CoordinatorView = Strict({
  id: Type.String({ description: 'A host that is added again has another one.' }),
  name: Type.String(),
  address: Type.String(),
  status: Coordinator.properties.status,
  /** Only in the list. */
  state: Type.Optional(MemberView.properties.state),
  url: MemberView.properties.url,
});
export type CoordinatorView = Static<typeof CoordinatorView>;

export const JoinedView = Strict({
  ...CoordinatorView.properties,
  adopted: Type.Optional(
    Type.Array(Type.String(), { description: 'The settings and files that it took over from the leader.' }),
  ),
  problems: Type.Optional(
    Type.Array(Type.String(), { description: 'What it could not take over, and what to do.' }),
  ),
});

export function viewCoordinator(
  { fingerprint, name, host, status }: Coordinator,
  group?: GroupView,
): CoordinatorView {
  const { state, url } = group?.members.find((each) => each.name === name) ?? {};
  return {
    id: fingerprint.slice(0, 12),
    name,
    address: host,
    status,
    ...(state && { state }),
    ...(url && { url }),
  };
}

// A member of the group of coordinators. Who leads and who is online is part of the cluster's health.
import { type Static, Type } from 'typebox';
import { Strict } from '../../../shared/model/schema.ts';
import { Coordinator } from '../../store/group.ts';

export const CoordinatorView = Strict({
  id: Type.String({ description: 'A host that is added again has another one.' }),
  name: Type.String(),
  address: Type.String(),
  status: Coordinator.properties.status,
});
export type CoordinatorView = Static<typeof CoordinatorView>;

export function viewCoordinator({ fingerprint, name, host, status }: Coordinator): CoordinatorView {
  return { id: fingerprint.slice(0, 12), name, address: host, status };
}

// Backups of the coordinator's own data. They stay on its host, and the API returns only their names, because they contain the signing key.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { Backup } from '../../store/backups.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { Count } from '../views/page.ts';

export function addBackupRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'cluster');
  function view(backup: Backup): BackupView {
    const { group } = coordination.current().state.own;
    return { ...viewBackup(backup), ...(group && { coordinator: group.self }) };
  }

  return [
    routes.get('/v1/backups', {
      operationId: 'listBackups',
      role: 'operator',
      summary: 'List the backups on the coordinator host, newest first; at most 30',
      response: { 200: Type.Object({ items: Type.Array(BackupView) }) },
      handler: () => ({ items: coordination.backups().map(view) }),
    }),

    routes.post('/v1/backups', {
      operationId: 'writeBackup',
      role: 'operator',
      summary: 'Back up policies, plans, journal and keys to the state directory',
      body: Strict({}),
      response: { 201: BackupView },
      async handler(request, reply) {
        const backup = await coordination.backUp(askerOf(request));
        void reply.code(201);
        return view(backup);
      },
    }),
  ];
}

export const BackupView = Type.Object({
  /** Path on the coordinator host. */
  file: AbsolutePath,
  sizeBytes: Count,
  /** Start time. Later changes may be missing from the backup. */
  at: Count,
  coordinator: Type.Optional(Type.String({ description: 'In a group: the member that has the file.' })),
});
export type BackupView = Static<typeof BackupView>;

function viewBackup({ file, sizeBytes, at }: Backup): BackupView {
  return { file: file as BackupView['file'], sizeBytes, at };
}

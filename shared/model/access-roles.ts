// The roles of API callers, and the longest life of tokens. They are in a file without schemas, so the command can load them quickly.

/** Each role includes the previous ones. viewer: reads. operator: changes plans, policies and the declaration. admin: manages access. */
export const accessRoles = ['viewer', 'operator', 'admin'] as const;
export type AccessRole = (typeof accessRoles)[number];

/** Five years. A token that is not renewed for so long is probably forgotten. */
export const mostLifeSeconds = 5 * 366 * 86_400;

/** Join tokens are for immediate use. Even the installation of a large fleet ends within a month. */
export const longestTtlSeconds = 30 * 86_400;

/** A token for a coordinator gives all keys of the cluster. */
export const longestCoordinatorTtlSeconds = 86_400;

/** Whether `role` includes the permissions of `needed`. */
export function isAllowed(role: AccessRole, needed: AccessRole): boolean {
  return accessRoles.indexOf(role) >= accessRoles.indexOf(needed);
}

/** Whether plans with this goal need the role admin, and the typed name of their volume if they have one. */
export function isDeletion(goal: string | undefined): boolean {
  return goal === 'delete-volume' || goal === 'purge-volume' || goal === 'delete-saved';
}

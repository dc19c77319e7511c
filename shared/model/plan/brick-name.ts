// The name of a brick in steps and goals.

import { type Static, Type } from 'typebox';
import { Compile } from '../compile.ts';
import { AbsolutePath, HostName, ServerName } from '../names.ts';

/** The name of a brick in Gluster. */
export const BrickName = Type.Object({ host: HostName, path: AbsolutePath });
export type BrickName = Static<typeof BrickName>;

/** A new brick with its name in Gluster. `server` is the name of its server in Mortar if that differs from `host`. */
export const NewBrick = Type.Object({ ...BrickName.properties, server: Type.Optional(ServerName) });
export type NewBrick = Static<typeof NewBrick>;

/** Returns the brick with the name of its server in Mortar. */
export function placeOf({ host, path, server }: NewBrick): { host: ServerName; path: AbsolutePath } {
  // Without `server`, both names are the same.
  return { host: server ?? (host as ServerName), path };
}

const validHost = Compile(BrickName.properties.host);

/** Whether `name` is valid as the host of a brick. */
export function isHost(name: string): name is HostName {
  return validHost.Check(name);
}

type HostAndPath = { readonly host: string; readonly path: string };

export function isSameBrick(a: HostAndPath, b: HostAndPath): boolean {
  return a.host === b.host && a.path === b.path;
}

export function includesBrick(bricks: readonly HostAndPath[], wanted: HostAndPath): boolean {
  return bricks.some((brick) => isSameBrick(brick, wanted));
}

/** Returns the path of the slot of the brick at `path`. Bricks are directly in their slot. */
export function slotPathOf(path: string): AbsolutePath {
  return path.slice(0, path.lastIndexOf('/')) as AbsolutePath;
}

export function specsOf(bricks: readonly HostAndPath[]): string {
  return bricks.map(({ host, path }) => `${host}:${path}`).join(', ');
}

// What a client does to a file or directory. Nothing in this folder imports Mortar.

export const blockBytes = 4096;

/** Each written block is filled with its own number, its stamp. These count up from `stamp`. */
interface Blocks {
  readonly stamp: number;
  readonly count: number;
}

export type Aspect = 'owner' | 'mode' | 'ACL' | 'default ACL' | 'capabilities' | `user.${string}`;

/** The value of an aspect that a file does not have. */
export const none = 'none';

type Act =
  | ({ readonly kind: 'create' | 'append' } & Blocks)
  | ({ readonly kind: 'overwrite'; readonly at: number } & Blocks)
  | { readonly kind: 'rename' | 'link'; readonly to: string }
  | { readonly kind: 'set'; readonly aspect: Aspect; readonly value: string }
  | { readonly kind: 'touch'; readonly modifiedAt: number }
  /** `orphan` opens a file and deletes it. `append`, `reread` and `close` then use that descriptor. */
  | { readonly kind: 'mkdir' | 'delete' | 'orphan' | 'reread' | 'close' };

/** `path` is relative to the volume, whose top directory is ''. No path is used for a second file. */
export type Change = Act & { readonly path: string; readonly isSynced: boolean };

/** `ok` or the error. `reread` and `close` answer with the stamps instead of `ok`. */
export type Answer = string | readonly number[];

/** The stamp of a block that is not filled with one number. A hole has 0. */
export const garbled = -1;

export interface Seen {
  readonly stamps: readonly number[];
  readonly aspects: Readonly<Partial<Record<Aspect, string>>>;
  /** In ms since 1970. */
  readonly modifiedAt: number;
  readonly inode: string;
  readonly links: number;
}

/** What a mount shows of each file and directory, or its error. */
export type Listing = Readonly<Record<string, Seen | string>>;

/** Directories are at the top, and files are in them. */
export const isDirectory = (path: string): boolean => !path.includes('/');

// What a client does to a file. Nothing in this folder imports Mortar.

export const blockBytes = 4096;

/** Each written block is filled with its own number, its stamp. These count up from `stamp`. */
interface Blocks {
  readonly stamp: number;
  readonly count: number;
}

type Act =
  | ({ readonly kind: 'create' | 'append' } & Blocks)
  | ({ readonly kind: 'overwrite'; readonly at: number } & Blocks)
  | { readonly kind: 'rename' | 'link'; readonly to: string }
  | { readonly kind: 'delete' };

/** `path` is relative to the volume. No path is used for a second file. */
export type Change = Act & { readonly path: string; readonly isSynced: boolean };

/** The stamp of a block that is not filled with one number. A hole has 0. */
export const garbled = -1;

/** What a mount shows: the stamps of each file, or the error of a file or directory. */
export type Listing = Readonly<Record<string, readonly number[] | string>>;

// Compares the bricks of a step with those of a volume. PURE. Host names are lower case in Mortar, but may have any case in Gluster.
interface Brick {
  readonly host: string;
  readonly path: string;
}

/** Returns the brick as Gluster's commands take it. */
export function specOf({ host, path }: Brick): string {
  return `${host}:${path}`;
}

export function nameOf({ host, path }: Brick): string {
  return `${host.toLowerCase()}:${path}`;
}

/** Returns the position of `brick` in its volume, or -1. */
export function positionOf({ bricks }: { readonly bricks: readonly Brick[] }, brick: Brick): number {
  return bricks.findIndex((each) => nameOf(each) === nameOf(brick));
}

/** Returns one sentence that says why new bricks do not form subvolumes of `size` on separate servers; null if they do. */
export function whyNoSets(bricks: readonly Brick[], size: number): string | null {
  if (bricks.length % size !== 0) return `${bricks.length} bricks are not whole subvolumes of ${size}`;
  for (let first = 0; first < bricks.length; first += size) {
    const hosts = bricks.slice(first, first + size).map(({ host }) => host);
    if (new Set(hosts).size < size)
      return `a subvolume of ${hosts.join(', ')} would have two bricks on one server`;
  }
  return new Set(bricks.map(nameOf)).size < bricks.length ? 'the step names a brick twice' : null;
}

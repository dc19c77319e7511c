// Parses the volfile that glusterd gives to the clients of a volume. It has one paragraph for each brick, in the order of the volume.

/** The bricks in the text of `VOLUME.tcp-fuse.vol`, as `HOST:PATH`. Clients connect to the snapshot daemon too, but it has no path. */
export function parseServedBricks(volfile: string): string[] {
  return volfile.split(/^end-volume$/m).flatMap((paragraph) => {
    const host = /^ *option remote-host (.+)$/m.exec(paragraph)?.[1];
    const path = /^ *option remote-subvolume (\/.*)$/m.exec(paragraph)?.[1];
    return host === undefined || path === undefined ? [] : `${host}:${path}`;
  });
}

// Kills the process of a rebalance or removal between the end of a new copy and the deletion of the old one.
import type { Server } from '../servers/server.ts';

/** The options that the volume needs before its start. The process sets the times of a complete new copy before it deletes the old one. */
export const slowMoves =
  'debug.delay-gen posix delay-gen.enable setattr delay-gen.delay-duration 300000 delay-gen.delay-percentage 100';

/** Runs `move`, which makes `server` move files of `volume` from its brick at `from` to that at `to`, and returns its result. */
export async function killDuring<T>(
  server: Server,
  { volume, from, to }: { volume: string; from: string; to: string },
  move: () => Promise<T>,
): Promise<T> {
  // glusterd only notices the end of a process that it has connected to, which it does after five seconds. Even then it often
  // misses it, unless it is paused while the process dies.
  const kill = `cd ${from}; end=$(($(date +%s) + 100))
    isCopied() { find * -perm -3000 -exec test -s ${to}/{} -a ! -k ${to}/{} ';' -print 2>/dev/null | grep -q .; }
    signal() { kill -$1 $(cat /var/lib/glusterd/vols/${volume}/rebalance/*.pid); }
    pause() { signal STOP; sleep 0.5; isCopied || { signal CONT; false; }; }
    until isCopied && pause; do [ $(date +%s) -lt $end ] || { echo 'no file was seen moving' >&2; exit 1; }; sleep 0.01; done
    sleep 7; glusterd=$(systemctl show -p MainPID --value glusterd)
    kill -STOP $glusterd; signal KILL; sleep 1; kill -CONT $glusterd`;
  const [result] = await Promise.all([move(), server.sh(kill)]);
  return result;
}

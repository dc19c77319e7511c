// Recognises the endless loop of a rebalance or removal by its log. After a heal, the copies of a sparse file have different holes. The
// process then asks one brick for the next data and another for its end, forever.
import { readLogTail } from '../host/read-log-tail.ts';

const tailBytes = 64 * 1024;

/** The start of a process, and of the move of a file, or its end. */
const progress = /Started running|:dht_migrate_file\]/;

/** Every sparse file causes a few such errors. GlusterFS counts equal ones for two minutes, and then logs the next one again. */
const loop = /_seek_cbk\].* repeated \d{3,} times[\s\S]*^\[.*_seek_cbk\]/m;

/** False if the log cannot be read. */
export async function showsLoop(logFile: string): Promise<boolean> {
  const tail = await readLogTail(logFile, tailBytes);
  return loop.test(tail.split(progress).at(-1) ?? '');
}

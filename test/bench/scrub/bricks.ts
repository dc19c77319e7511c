// Scrubs three bricks on an XFS of their own. They are written directly and share their files, which are cached. No list crosses a network.
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setAttribute } from '../../../agent/privileged/brick/system-calls.ts';
import { assert } from '../../../shared/lib/assert.ts';
import type { ReaderProgram } from '../../support/agent/reader-program.ts';
import { makeScrubBricks } from '../../support/agent/scrub-bricks.ts';
import type { Samples } from '../bench.ts';

export interface Filling {
  readonly count: number;
  /** 0 for a scrub of metadata. */
  readonly fileBytes: number;
  readonly redundancy: number;
}

const perDirectory = 100;
const references = {
  metadata: `find 0 -name .glusterfs -prune -o -printf '%p %s %m %U %G %T@\\n'`,
  content: 'find 0 -name .glusterfs -prune -o -type f -exec sha256sum {} +',
};

export function measureBricks(
  reader: ReaderProgram,
  filling: Filling,
  runs: number,
): Record<'seconds' | 'reference' | 'memory', Samples> {
  const { count, fileBytes, redundancy } = filling;
  const [seconds, reference, memory]: [number[], number[], number[]] = [[], [], []];
  onXfs(2 ** 30 + count * (fileBytes + 4096), (directory) => {
    const writer = makeScrubBricks(directory, 3);
    fill(join(directory, '0'), filling);
    writer.stamp();
    writer.sh('cp -al 0/d* 1; cp -al 0/d* 2; sync -f .');
    writer.stamp();
    for (let run = 0; run < runs; run += 1) {
      const cost = { seconds: 0, mebibytes: 0 };
      const scope = { readsContent: fileBytes > 0, redundancy };
      const bricks = makeScrubBricks(directory, 3, scope, (name, task) =>
        reader.run(name, task, task.scope.position === 0 ? cost : undefined),
      );
      const { names, round } = bricks.scrub();
      assert(names > count && round === 1, `${names} of ${count} names were equal after round ${round}`);
      const command = references[scope.readsContent ? 'content' : 'metadata'];
      const times = bricks.sh(`TIMEFORMAT='%U %S'; { time ${command} >/dev/null; } 2>&1`);
      reference.push(times.split(' ').reduce((sum, each) => sum + Number(each), 0));
      seconds.push(cost.seconds);
      memory.push(cost.mebibytes);
    }
  });
  return {
    seconds: { unit: 's', values: seconds },
    reference: { unit: 's', values: reference },
    memory: { unit: 'MiB', values: memory },
  };
}

/** With the other attributes that GlusterFS gives to each file. */
function fill(brick: string, { count, fileBytes }: Filling): void {
  const content = randomBytes(fileBytes);
  for (let at = 0; at < count; at += 1) {
    const parent = join(brick, `d${Math.floor(at / perDirectory)}`);
    if (at % perDirectory === 0) mkdirSync(parent);
    const file = openSync(join(parent, `document-${at}.txt`), 'w');
    writeSync(file, content);
    setAttribute(file, `trusted.gfid2path.${at.toString(16).padStart(16, '0')}`, '00'.repeat(55));
    setAttribute(file, 'trusted.glusterfs.mdata', '00'.repeat(57));
    setAttribute(file, 'trusted.afr.dirty', '00'.repeat(12));
    closeSync(file);
  }
}

function onXfs(sizeBytes: number, use: (directory: string) => void): void {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-scrub-'));
  const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd: directory });
  try {
    sh(
      `truncate -s ${sizeBytes} disk; mkfs.xfs -q -i size=512 disk; mkdir bricks; mount -o loop disk bricks`,
    );
    use(join(directory, 'bricks'));
  } finally {
    sh('! mountpoint -q bricks || umount bricks');
    rmSync(directory, { recursive: true });
  }
}

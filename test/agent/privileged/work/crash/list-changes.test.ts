// Lists the recent changes of a real directory that has the handles of a brick.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { publishList } from '../../../../../agent/privileged/brick/list-store.ts';
import { type ChangePage, listChanges } from '../../../../../agent/privileged/work/crash/list-changes.ts';

const volumeId = '11111111-1111-1111-1111-111111111111';
const gfidOf = (number: number): string => `${number}`.padStart(36, '00000000-0000-0000-0000-000000000000');

function makeBrick() {
  const brick = mkdtempSync(join(tmpdir(), 'mortar-changes-'));
  onTestFinished(() => void execFileSync('rm', ['-rf', brick]));
  const prelude = `at=.glusterfs/00/00/${gfidOf(0).slice(0, -1)}`;
  const sh = (script: string) => execFileSync('bash', ['-ec', `${prelude}; ${script}`], { cwd: brick });
  sh(String.raw`
    setfattr -n trusted.glusterfs.volume-id -v 0x${volumeId.replaceAll('-', '')} .
    mkdir -p .glusterfs/00/00 .glusterfs/indices old $'\xfe'; touch old/same old/written; mkfifo pipe; ln -s /etc link
    ln -s ../../.. "$at"1; ln -s ../../00/00/${gfidOf(1)}/old "$at"2; ln -s ../../00/00/${gfidOf(1)}/$'\xfe' "$at"3
    ln old/same "$at"4; ln old/written "$at"5; ln pipe "$at"6; ln -P link "$at"7
    sleep 0.05; touch .glusterfs/start`);
  const since = statSync(join(brick, '.glusterfs/start')).ctimeMs;
  sh(String.raw`echo new >old/written; chmod 600 pipe; chown -h 1 link; touch $'\xfe/\xff' "$at"9
    ln $'\xfe/\xff' "$at"8; ln old/written .glusterfs/indices/${gfidOf(5)}`);
  const store = { brick, directory: join(brick, '.glusterfs/indices'), key: 'a'.repeat(32) };
  sh('touch .glusterfs/indices/partial');
  publishList(store, 'partial', 'list-1');
  return { brick, sh, since };
}

test.skipIf(process.getuid?.() !== 0).each([1, 1_000])(
  'finds each recent change once, and no list of Mortar, in pages of %i, while names move',
  (most) => {
    const { brick, sh, since } = makeBrick();
    const found: string[] = [];
    let after: ChangePage['next'] = null;
    do {
      const page: ChangePage = listChanges({ brick, volumeId, since, after, most });
      found.push(...page.changes.map(({ gfid, kind }) => `${gfid.slice(-1)} ${kind}`));
      sh(String.raw`cd $'\xfe'; mv $'\xff' moved 2>/dev/null || mv moved $'\xff'`);
      after = page.next;
    } while (after !== null);
    expect(found.sort()).toEqual(['3 directory', '5 file', '6 other', '7 other', '8 file']);
    expect(() => listChanges({ brick, volumeId: gfidOf(1), since, after, most })).toThrow(/not mounted/);
  },
);

// Restores saved attributes over those of an entry in a plain directory.
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { withEntry } from '../../../../../agent/privileged/brick/entries/open-entry.ts';
import { saveAttributes } from '../../../../../agent/privileged/brick/entries/save-copy.ts';
import { asCopy } from '../../../../../agent/privileged/work/copies/executor/copy.ts';
import { restore } from '../../../../../agent/privileged/work/saved/restore.ts';
import type { ServerName, VolumeId, VolumeName } from '../../../../../shared/model/names.ts';
import { setAcl } from '../../../../lab/machinery/clients/set-acl.ts';
import { describeWithAttributes, scratchBrick } from '../../brick/entries/scratch-brick.ts';

const server = 'gluster1' as ServerName;
const of = { server, volume: 'films' as VolumeName, volumeId: '' as VolumeId, copy: '0123456789' };
const grant = setAcl('u::6,u:1005:4,g::4,m::4,o::4');

async function saved() {
  const { brick, edges, sh } = scratchBrick(
    `mkdir ../mount; echo a | tee f >../mount/f; setfattr -n user.old -v 1 f
    setfattr -n trusted.gfid -v $(printf 0x%032x $(stat -c %i ../mount/f)) f`,
  );
  const note = await withEntry(brick, 'f', (entry) => saveAttributes(asCopy(entry), 'films', edges));
  const first = basename(note ?? '', '.json');
  const overwrite = (name = first, fresh = '../mount') =>
    restore(
      {
        ...{ kind: 'restore-saved', ...of, parts: [{ server, name }] },
        ...{ destination: 'f', contentOf: 'f', isReplacing: true, isPartial: false },
      },
      { mount: join(brick, '../mount'), freshMount: join(brick, fresh), savedRoot: edges.savedRoot ?? '' },
    );
  const describe = () => sh('cd ../mount; stat -c "%u:%g %a" f; getfattr -d -m - -e hex f');
  return { sh, first, overwrite, describe };
}

describeWithAttributes('a restore of attributes', () => {
  test('saves the present ones, so that it can be undone', async () => {
    const { sh, first, overwrite, describe } = await saved();
    sh(`cd ../mount; chown 7:8 f; ${grant} f; setfattr -n user.new -v 2 f`);
    const before = describe();
    await overwrite();
    expect(describe()).toBe('0:0 644\n# file: f\nuser.old=0x31');
    // As after a lost outcome.
    await overwrite();
    await overwrite(basename(sh(`ls ../saved/films | grep -v ${first}`), '.json'));
    expect(describe()).toBe(before);
  });

  test('leaves another file with the same name alone', async () => {
    const { sh, overwrite, describe } = await saved();
    sh('cd ../mount; echo b >new; chmod 600 new; mv new f');
    await expect(overwrite()).rejects.toThrow('/f is no longer the entry whose attributes were saved');
    expect(describe()).toBe('0:0 600');
  });

  test.each(['setfattr -x user.old', 'setfattr -n user.old -v 2', grant])(
    'fails if a fresh mount shows the file after %s',
    async (change) => {
      const { sh, first, overwrite } = await saved();
      sh(`mkdir ../fresh; cp -a f ../fresh; ${change} ../fresh/f`);
      await expect(overwrite(first, '../fresh')).rejects.toThrow('a fresh mount does not show');
    },
  );
});

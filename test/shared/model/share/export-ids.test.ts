// The IDs of NFS exports stay the same, whatever happens to other shares.
import { expect, test } from 'vitest';
import { exportIdOf, withFreeId } from '../../../../shared/model/share/export-ids.ts';
import { lastExportId, type ShareName } from '../../../../shared/model/share/share.ts';

const named = (name: string, nfs = true) => ({ name: name as ShareName, nfs });
/** Their names have the same hash. */
const [first, second] = [named('team-19'), named('team-319')];

test('a thousand shares have different IDs, and none changes when others are created', () => {
  let shares: ReturnType<typeof named>[] = [];
  const ids = new Map<string, number>();
  for (let at = 0; at < 1_000; at += 1) {
    const share = withFreeId(named(`share-${at}`), shares);
    ids.set(share.name, exportIdOf(share));
    shares = [share, ...shares];
  }
  expect(new Set(ids.values()).size).toBe(1_000);
  expect(Math.max(...ids.values())).toBeLessThanOrEqual(lastExportId);
  expect(new Map(shares.map((share) => [share.name, exportIdOf(share)]))).toEqual(ids);
});

test('a new share does not take the ID of an existing one that sorts after it', () => {
  const created = withFreeId(first, [second]);
  expect([exportIdOf(second), exportIdOf(created)]).toEqual([64_014, 64_015]);
});

test('the next ID after the last one is the first', () => {
  const last = { ...named('a'), exportId: lastExportId };
  expect(exportIdOf(withFreeId({ ...named('b'), exportId: lastExportId }, [last]))).toBe(20_000);
});

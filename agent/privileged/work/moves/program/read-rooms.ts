// Reads how much room each subvolume has for clients. With a quota on the root, a mount shows that limit instead, so glusterd is asked.
import { statfs } from 'node:fs/promises';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { reservedBytesOf } from '../../../../../shared/model/plan/saved-copies.ts';
import { quotaNumbersIn } from '../../../brick/attributes.ts';
import { runGluster } from '../../../gluster/gluster-cli.ts';
import { subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { readStoredOption } from '../../../gluster/read-store.ts';
import { badOutput, parseCount } from '../../../gluster/strict-text.ts';
import { readReply } from '../../../gluster/xml.ts';
import { childrenOf, childText, firstText, onlyChild } from '../../../gluster/xml-element.ts';
import { atPath, withOwn } from '../../copies/executor/copy.ts';
import type { Room } from './judge-room.ts';
import type { MoveWork } from './move-mounts.ts';

/** By subvolume. Throws unless all bricks respond. */
export async function readRooms(dataBricks: number, work: MoveWork): Promise<Map<string, Room>> {
  const [limit] =
    (await withOwn(atPath('.'), work, (root) => quotaNumbersIn(root.attributes)('limit-set'))) ?? [];
  const read = limit ? await askGlusterd(dataBricks, work) : (subvolume: string) => askMount(subvolume, work);
  return new Map(
    await Promise.all(subvolumesIn(work.graph).map(async (each) => [each, await read(each)] as const)),
  );
}

async function askMount(subvolume: string, { rootOf }: MoveWork): Promise<Room> {
  const { blocks, bavail, bsize, files, ffree } = await statfs(await rootOf(subvolume));
  return { sizeBytes: blocks * bsize, freeBytes: bavail * bsize, inodes: files, freeInodes: ffree };
}

async function askGlusterd(dataBricks: number, work: MoveWork): Promise<(subvolume: string) => Room> {
  const { stdout } = await runGluster(['--xml', 'volume', 'status', work.volume, 'detail'], minuteMs, {
    ...work,
    command: 'gluster',
  });
  const volume = ['volStatus', 'volumes', 'volume'].reduce(onlyChild, readReply(stdout, 'volume status'));
  const reserve = (await readStoredOption(work.volume, 'storage.reserve', work)) ?? '1';
  return (subvolume) => {
    const specs = work.bricksOf(subvolume).flatMap(({ spec, isArbiter }) => (isArbiter ? [] : spec));
    const nodes = childrenOf(volume, 'node').filter((node) =>
      specs.includes(`${firstText(node, 'hostname')}:${firstText(node, 'path')}`),
    );
    if (nodes.length < specs.length) throw badOutput(`volume status lacks a brick of ${subvolume}`);
    const least = (name: string): number =>
      Math.min(...nodes.map((node) => childText(node, name, parseCount)));
    const sizeBytes = least('sizeTotal');
    const freeBytes = Math.max(0, least('sizeFree') - reservedBytesOf(sizeBytes, reserve));
    // glusterd leaves the inodes out on some filesystems.
    const [inodes, freeInodes] = nodes.every((node) => firstText(node, 'inodesFree'))
      ? [least('inodesTotal'), least('inodesFree')]
      : [0, 0];
    return { sizeBytes: sizeBytes * dataBricks, freeBytes: freeBytes * dataBricks, inodes, freeInodes };
  };
}

// The faults of disks and bricks.
import type { Random } from '../../../simulation/random.ts';
import type { Server } from '../servers/server.ts';
import { type Brick, findBricks, findDisks, resizeDisk } from './brick-disks.ts';
import type { Scene } from './scene.ts';
import { hasCopies } from './site.ts';

/** The disk answers with errors for good. No disk with an only copy dies. */
export async function killDisk({ cluster, last }: Scene, victim: Server, random: Random): Promise<void> {
  const isCopy = ({ volume }: Brick) =>
    cluster.site.volumes.some((each) => each.name === volume && hasCopies(each));
  const [device] = random.shuffled(await findDisks(victim)).find(([, bricks]) => bricks.every(isCopy)) ?? [];
  if (device === undefined) return;
  resizeDisk(victim, device, 0);
  await last(`${device} of ${victim.name} dies`, 45);
}

/** After a power cut, the server boots without one of its disks, which appears later. */
export async function withLateDisk(scene: Scene, victim: Server, random: Random): Promise<void> {
  const [device] = random.shuffled(await findDisks(victim))[0] ?? [];
  if (device === undefined) return;
  const dropIn = '/etc/systemd/system/lab-disks.service.d/late.conf';
  await victim.writeFile(
    dropIn,
    `[Service]\nExecStartPre=/bin/sh -c 'cp -a ${device} /run/late; umount ${device}; rm ${device}'\n`,
  );
  await victim.sh(`sync --file-system ${dropIn}`);
  await scene.withoutPower([victim]);
  await scene.last(`${device} of ${victim.name} is late`);
  await victim.sh(`rm ${dropIn}; sync --file-system /; cp -a /run/late ${device}; sh /etc/lab-disks`);
}

const brickWrites = {
  changes: 'printf tampered | dd of="$file" conv=notrunc status=none',
  truncates: 'truncate --size 1 "$file"',
  deletes: 'rm "$file"',
  'puts a file beside': 'echo stray >"$file.stray"',
};

/** The file is not judged until the operator has had the volume scrubbed. */
export async function writeToBrick(scene: Scene, victim: Server, random: Random): Promise<void> {
  const [verb, script] = random.pick(Object.entries(brickWrites));
  const { volume, path: brick } = random.shuffled(await findBricks(victim))[0] ?? {};
  const record = scene.records.get(volume ?? '');
  const isCopy = scene.cluster.site.volumes.some((each) => each.name === volume && hasCopies(each));
  if (volume === undefined || record === undefined || !isCopy) return;
  const held = (await victim.sh(`cd ${brick}; find d* -type f -size +0 2>/dev/null || true`)).split('\n');
  const path = random.shuffled(record.restingPaths()).find((each) => held.includes(each));
  if (path === undefined) return;
  record.exempt(path, true);
  await victim.sh(`file=${brick}/${path}; ${script}`);
  await scene.last(`a script ${verb} ${victim.name}:${brick}/${path}`, 0);
  await scene.scrubAfterWrite(volume, victim, () => record.exempt(path, false));
}

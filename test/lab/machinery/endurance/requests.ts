// The changes that the operator requests while clients write. The plans are approved like all others, and Mortar may refuse them.
import type { BrickView } from '../../../../coordinator/api/views/brick-view.ts';
import type { Random } from '../../../simulation/random.ts';
import type { Server } from '../servers/server.ts';
import { ask } from './cluster.ts';
import type { Scene } from './scene.ts';

const waitMs = 150_000;

/** Only with three full copies does Mortar replace a brick that is up. */
export async function replaceBrick(scene: Scene, victim: Server, random: Random): Promise<void> {
  const { volumes } = scene.cluster.site;
  const bricks = await ask<{ items: BrickView[] }>(scene.cluster, ['bricks', '--server', victim.name]);
  const brick = random
    .shuffled(bricks?.items ?? [])
    .find(({ volume }) => volumes.some(({ name, shape }) => name === volume && shape === 'replica 3'));
  if (brick !== undefined)
    await request(scene, ['volume', 'replace-brick', brick.volume, `${brick.host}:${brick.path}`, '--wait']);
}

async function request({ cluster, note }: Scene, words: readonly string[]): Promise<void> {
  note(`operator: mortar ${words.join(' ')}`);
  const { code, stdout, stderr } = await cluster.mortar(words, waitMs);
  const lines = `${stderr}${stdout}`.trim().split('\n');
  const answer = lines.find((line) => line.startsWith('blocked')) ?? lines.at(-1);
  note(`operator: ${code === -1 ? 'waits no longer' : answer}`);
}

// `volume replace-brick … commit force` of the simulated Gluster. It does not check for other copies of the data, so it may replace the
// last good one.
import { type Answer, reply, usage } from './answer.ts';
import { wake } from './background.ts';
import { prepareBricks, resolveBricks } from './brick-paths.ts';
import { isBrickUp, startBricks, stopBrick } from './bricks.ts';
import { withVolume } from './change-volume.ts';
import type { Daemon } from './daemon.ts';
import { markNew } from './heal.ts';
import { storeVolume } from './store-files.ts';
import { loseStatus } from './tasks.ts';
import { runTransaction } from './transaction.ts';
import { type BrickConfig, brickName, nextGeneration, setSizeOf } from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

export async function replaceBrick(world: World, origin: Daemon, words: readonly string[]): Promise<Answer> {
  const [name = '', from = '', to = '', ...verb] = words;
  if (verb.join(' ') !== 'commit force')
    return usage('volume replace-brick <VOLNAME> <SOURCE-BRICK> <NEW-BRICK> {commit force}');
  const refuse = (text: string, errno = 0) => reply({ text, errno });
  const config = origin.volumes.get(name);
  if (!config) return refuse(`Volume ${name} does not exist`);
  if (setSizeOf(config) === 1) {
    return refuse(
      'replace-brick is not permitted on distribute only volumes. Please use add-brick and remove-brick operations instead.',
    );
  }
  const old = config.bricks.find((brick) => brickName(brick) === from);
  if (!old) return refuse(`brick: ${from} does not exist in volume: ${name}`);
  const resolved = resolveBricks(world, origin, [to]);
  if (!resolved.ok) return refuse(resolved.text);
  const added: BrickConfig = { ...resolved.bricks[0]!, isArbiter: old.isArbiter };
  const owner = daemonOf(world, old.uuid);
  const wasUp = owner !== null && isBrickUp(owner, old.path);
  const isForgotten = wasUp && config.disperseCount === 0 && world.random() < world.forgetfulness;
  const failure = await runTransaction(world, origin, {
    volume: name,
    style: 'Pre Validation failed on',
    validate: (daemon) =>
      withVolume(daemon, name, (own) => prepareBricks(world, daemon, [added], own.id, true)),
    commit: (daemon) =>
      withVolume(daemon, name, (own) => {
        const bricks = own.bricks.map((brick) => (brickName(brick) === from ? added : brick));
        const replaced = nextGeneration(own, { bricks });
        loseStatus(daemon, name, 'replace-brick');
        storeVolume(daemon, replaced);
        if (old.uuid === daemon.uuid) stopBrick(daemon, name, old);
        if (own.status === 'started') startBricks(daemon, replaced, [added]);
        if (daemon === origin) {
          const layout = world.layouts.get(replaced.id);
          if (layout?.delete(from)) layout.add(brickName(added));
          markNew(world, replaced, added, isForgotten ? 'alone' : 'with the others');
        }
        return null;
      }),
  });
  if (failure) return refuse(failure.text, failure.errno);
  wake(world);
  const answer = reply(null);
  const said = '<opErrstr>replace-brick commit force operation successful</opErrstr>';
  return { ...answer, stdout: answer.stdout.replace('<opErrstr/>', said) };
}

// Records the `mortar` command while a volume of a simulated fleet is expanded: the plan is shown, approved and carried out.
import { runCommandLine } from '../../../coordinator/cli/run-command-line.ts';
import { startFleet } from '../../../test/fleet/start-fleet.ts';
import type { Scene, Shot } from './draw-terminal.ts';

const volume = 'films';
/** Written to the volume, which is half full: so many files, each this share (0 to 1) of a disk. */
const files = 10;
const fileShare = 0.025;
const codes = { red: 31, yellow: 33, green: 32 };

/** Returns the scenes, recorded on a terminal with `columns` columns. */
export async function recordExpansion(columns: number): Promise<Scene[]> {
  const fleet = await startFleet({ disks: 2 });
  const run = (command: string) => runMortar(command, fleet.socketUrl, columns);
  try {
    await run(`mortar policy ${volume} --set mode=plan`);
    for (let file = 0; file < files; file += 1) fleet.write(volume, fileShare);
    const plan = await fleet.until('a plan', async () => {
      const { items } = await fleet.get(`/v1/plans?volume=${volume}`);
      return items[0]?.id ?? null;
    });
    const proposed = await run('mortar status');
    const approved = await run(`mortar plan approve ${plan}`);
    await fleet.until('the new bricks', async () => {
      const { subvolumes } = await fleet.get<{ subvolumes: { freePercent: number | null }[] }>(
        `/v1/volumes/${volume}`,
      );
      return subvolumes.length > 1 && subvolumes.every(({ freePercent }) => freePercent !== null);
    });
    const running = await run('mortar volumes');
    await fleet.until('the end of the plan', async () => {
      const { status } = await fleet.get(`/v1/plans/${plan}`);
      return status === 'done';
    });
    return [[proposed], [approved, running], [await run('mortar status')]];
  } finally {
    await fleet.stop();
  }
}

/** Runs the real command in this process, on a terminal of that size. */
async function runMortar(command: string, url: string, columns: number): Promise<Shot> {
  process.env.MORTAR_URL = url;
  let output = '';
  const write = (text: string): void => {
    output += text;
  };
  await runCommandLine(command.split(' ').slice(1), {
    width: columns,
    height: null,
    write,
    complain: write,
    paint: (text, colour) => `\u001b[${codes[colour]}m${text}\u001b[0m`,
    exitWith() {},
  });
  return { command, output };
}

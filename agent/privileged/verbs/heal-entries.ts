// Has GlusterFS heal entries now. An index heal only creates a missing file if its directory is marked, but a lookup by name always does.
import { pathBytes } from '../../../shared/lib/path-text.ts';
import { problemOfChange, refused, type Verb } from './verb.ts';
import { volumeOfStep } from './volume-of-step.ts';
import { runVolumeScript } from './volume-script.ts';

/** Each name is looked up in its directory, and only while that is in the mount: a client can replace a directory by a link. */
const script = `
enter
await_bricks
perl -e '
  ($top, @paths) = @ARGV;
  $device = (stat $top)[0];
  for $path (@paths) {
    chdir $top or die "the mount has ended\\n";
    for $name (split "/", pack "H*", $path) {
      lstat $name and -d _ and chdir $name and (stat ".")[0] == $device or last;
    }
  }' $top $input`;

/** An argument can have 128 KiB, and a path 8 KiB of hexadecimal digits. */
const pathsPerMount = 15;
const timeoutMs = 45_000;

export const healEntries: Verb<'heal-entries'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const paths = step.paths.map((path) => Buffer.from(pathBytes(path)).toString('hex'));
    let problem: string | null = null;
    while (paths.length > 0 && problem === null) {
      const input = paths.splice(0, pathsPerMount).join(' ');
      ({ problem } = await runVolumeScript(found.volume, { script, input, timeoutMs }, edges.runCommand));
    }
    const unstarted = await problemOfChange(['volume', 'heal', step.volume], edges);
    if (unstarted?.kind === 'busy') return unstarted;
    // The request also fails if a brick of another subvolume is down. Only the reports show whether the entries can heal.
    const problems = [problem ?? [], unstarted?.message ?? []].flat();
    return { kind: 'begun', message: [`requested the heal of ${step.volume}`, ...problems].join('; ') };
  },
};

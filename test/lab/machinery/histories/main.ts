// Plays random histories on real servers, several in parallel; see usage. Exits with 1 if one fails.
import { parseArgs } from 'node:util';
import { distributions } from '../host/lab-record.ts';
import { describePlayed } from './play-history.ts';
import { playSeeds } from './play-seeds.ts';
import { describeSite } from './site.ts';

const usage = `npm run test:histories -- [OPTIONS]
  --seeds N          how many histories to play (10)
  --from N           the seed of the first (1)
  --distribution D   ${distributions.join(' or ')} (${distributions[0]})
  --steps N          how many steps each has (6)
  --pools N          how many are played side by side (3)
  --trace            each line as it is typed, with the seconds since the start`;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '10' },
    from: { type: 'string', default: '1' },
    distribution: { type: 'string', default: distributions[0] },
    steps: { type: 'string', default: '6' },
    pools: { type: 'string', default: '3' },
    trace: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const say = (text: string) => void process.stdout.write(`${text}\n`);

if (values.help) say(usage);
else await play();

async function play(): Promise<void> {
  const distribution = distributions.find((known) => known === values.distribution);
  if (distribution === undefined)
    refuse(`--distribution must be ${distributions.join(' or ')}, and is "${values.distribution}"`);
  const from = wholeNumber('from');
  const seeds = Array.from({ length: wholeNumber('seeds') }, (_, at) => from + at);
  let failures = 0;
  await playSeeds({
    seeds,
    distribution,
    steps: wholeNumber('steps'),
    pools: wholeNumber('pools'),
    say,
    onLine: values.trace
      ? (line) => say(`${(performance.now() / 1000).toFixed(1).padStart(7)} ${line}`)
      : () => {},
    onPlayed(played, tookMs) {
      if (played.faults.length > 0) failures += 1;
      const seconds = `${Math.round(tookMs / 1000)} s`;
      const isWell = played.faults.length === 0;
      say(
        isWell
          ? `seed ${played.seed} (${describeSite(played.site)}): ${seconds}, ${played.lines.at(-1)}`
          : describePlayed(played),
      );
    },
  });
  say(`${seeds.length} histories on ${distribution}, ${failures} failed`);
  if (failures > 0) process.exitCode = 1;
}

function wholeNumber(name: 'seeds' | 'from' | 'steps' | 'pools'): number {
  const number = Number(values[name]);
  if (Number.isSafeInteger(number) && number > 0) return number;
  return refuse(`--${name} must be a whole number above 0, and is "${values[name]}"`);
}

function refuse(why: string): never {
  process.stderr.write(`${why}\n\n${usage}\n`);
  process.exit(2);
}

// How long `mortar what-if` takes for the largest cluster that it accepts, beside one of half the size: with half the servers, bricks and
// growth, it should take half as long.
import { simulate } from '../../coordinator/core/what-if/simulate.ts';
import { cluster, servers, volume } from '../coordinator/core/what-if/describe.ts';
import { type Bench, medianOf, type Samples } from './bench.ts';

const most = 1000;
const longestS = 60;
/** Twice the time, and a tenth for noise. */
const mostRatio = 2.2;

/** A larger cluster has larger volumes, or more of them. Each expansion looks at the whole cluster, so their number matters. */
const cases = [
  { what: 'ten growing volumes', volumesFor: () => 10 },
  { what: 'a growing volume for every ten servers', volumesFor: (count: number) => count / 10 },
];

export const whatIf: Bench = {
  name: 'what-if',
  question: 'How long does a simulation of 180 days take, beside one of half the size?',
  async run(say, isShort) {
    return (isShort ? cases.slice(0, 1) : cases).map(({ what, volumesFor }) => {
      say(`  ${what}, ${most / 2} servers`);
      const half = samplesOf(secondsFor(most / 2, volumesFor(most / 2)));
      say(`  ${what}, ${most} servers`);
      const whole = samplesOf(secondsFor(most, volumesFor(most)));
      return {
        what: `180 days of 1000 servers with 9900 bricks and ${what}`,
        samples: whole,
        besides: { what: 'half of each', samples: half },
        goal: {
          sentence: `at most ${longestS} s, and ${mostRatio} times as long as half of each`,
          isMet: medianOf(whole) <= Math.min(longestS, mostRatio * medianOf(half)),
        },
      };
    });
  },
};

/** One is enough: the processor time of a minute varies little. */
const samplesOf = (seconds: number): Samples => ({ unit: 's', values: [seconds] });

/** The processor time of a simulation with that many servers and volumes, in which every volume is expanded at least once. */
function secondsFor(count: number, volumeCount: number): number {
  const disks = Array.from({ length: 20 }, () => 10);
  const volumes = Array.from({ length: volumeCount }, (_, index) =>
    volume(`v${index}`, {
      ...{
        sizeBytes: null,
        subvolumes: (count * 33) / 10 / volumeCount,
        used: { percent: 50 + 3 * (index % 10) },
      },
      growth: { kind: 'percent', percentPerDay: 0.3 },
    }),
  );
  const described = cluster({
    ...{ days: 180, servers: servers(count, disks, ['a', 'b', 'c', 'd', 'e', 'f']), volumes },
  });
  const before = process.cpuUsage();
  simulate(described);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

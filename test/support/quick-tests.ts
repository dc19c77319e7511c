// Chooses the unit tests of `npm run check`. It leaves out those that start programs, serve the API, run whole plans or go through many
// cases, unless they belong to a changed file. Add a file to the slow ones if it takes half a second or more.
import { globSync } from 'node:fs';

const ofAgent = [
  '{main,doctor/doctor,mesh/neighbours,mesh/tcp-probe}.test.ts',
  'privileged/{gluster-cli,privileged,disks/judge-disk,gluster/damaged-output,gluster/one-damaged-entry}.test.ts',
  'privileged/{nfs/nfs-part,replication/compare-files,walk/start-walker}.test.ts',
  'privileged/root-observers/{look-at-{bricks,gluster,inventory,ports},tls-problems}.test.ts',
  'privileged/{mounts,orders,verbs}/**',
];

const ofCoordinator = [
  '*.test.ts',
  '{api,cli,disks,link,notify,store}/**',
  'core/{decisions,execution,goals,what-if}/**',
  'core/{activation-cost,activation-memory,kept-conclusions,laws}.test.ts',
  'core/{declared/why-shares-wait,forecast/forecast-full,growth/a-year,health/collect-findings}.test.ts',
  'core/placement/{random-*,unknown-sections}.test.ts',
  'loop/{membership,notifier}.test.ts',
];

const slowTests = [
  ...ofAgent.map((pattern) => `test/agent/${pattern}`),
  ...ofCoordinator.map((pattern) => `test/coordinator/${pattern}`),
  'test/shared/runtime/{daemon-arguments,lifecycle,nats-bus,run-command,systemd,write-out}.test.ts',
  'test/shared/lib/mount-unit-name.test.ts',
  'test/support/{end-with-run,json-reporter}.test.ts',
  'test/vitest-config.test.ts',
  'test/{bench/forecast,packaging,simulation}/**',
];

/** Returns the quick test files, the `changed` ones, and those that mirror a `changed` source. All paths are relative to `root`. */
export function quickTests(root: string, changed: readonly string[]): string[] {
  const slow = new Set(globSync(slowTests, { cwd: root }));
  const wanted = new Set(changed.map(testOf));
  return globSync('test/**/*.test.ts', { cwd: root }).filter((file) => wanted.has(file) || !slow.has(file));
}

function testOf(path: string): string {
  return path.replace(/^(test\/)?/, 'test/').replace(/(\.test)?\.ts$/, '.test.ts');
}

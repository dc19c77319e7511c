// Chooses the unit tests of `npm run check`. Slow files start and kill programs, fill disks, or go through many cases; add a file that
// takes about a second or more. They run only if they or their source have changed.
import { globSync } from 'node:fs';

const ofAgent = [
  '{main,doctor/doctor,mesh/tcp-probe}.test.ts',
  'privileged/{gluster-cli,disks/judge-disk,gluster/damaged-output,gluster/one-damaged-entry,nfs/nfs-part}.test.ts',
  'privileged/{orders/journal,orders/obey-order,walk/start-walker}.test.ts',
  'privileged/root-observers/look-at-{bricks,gluster,inventory,ports}.test.ts',
  'privileged/root-observers/tls-problems.test.ts',
  'privileged/{mounts,verbs}/**',
  '{mesh/neighbours,privileged/privileged}.test.ts',
];

const ofCoordinator = [
  '{bus-away,coordinator,full-disk,remedies}.test.ts',
  'api/{access,cluster-file,events,fairness,fuzz,lists,maintenance,openapi,routes,stopping}.test.ts',
  'cli/{backup,cluster-toml,commands,export,move,two-people,typed-values,unknown-tags,watch}.test.ts',
  'cli/{many-volumes,what-if,what-if/size-limits}.test.ts',
  'core/activation-{cost,memory}.test.ts',
  'core/{laws,kept-conclusions,decisions/traps,declared/why-shares-wait,growth/a-year,what-if/simulate}.test.ts',
  'core/execution/{any-sequence,concurrent-plans,grow-while-retiring,heal-reminders,rebalance-rules}.test.ts',
  'core/execution/{changed-by-hand,stopped-daemons,restarted-removal}.test.ts',
  'core/{forecast/forecast-full,what-if/quiet-hour}.test.ts',
  'core/goals/{create-volume,plan-first-disks,random-goals,replacing,shrinking}.test.ts',
  'core/{health/collect-findings,placement/random-clusters,placement/random-shapes,placement/unknown-sections}.test.ts',
  'disks/{external-program,provider-faults,openstack/cloud-client}.test.ts',
  'link/{bus-authority,join-server,nats-server}.test.ts',
  'loop/membership.test.ts',
  'store/{crash,damaged-cache,history,journal,open-store,restore-backup}.test.ts',
];

const slowTests = [
  ...ofAgent.map((pattern) => `test/agent/${pattern}`),
  ...ofCoordinator.map((pattern) => `test/coordinator/${pattern}`),
  'test/shared/runtime/{daemon-arguments,lifecycle,nats-bus,run-command,write-out}.test.ts',
  'test/{packaging/bundle,support/runner/end-with-run,support/runner/json-reporter,vitest-config}.test.ts',
  'test/shared/lib/mount-unit-name.test.ts',
  'test/{simulation,bench/forecast}/**',
];

/** The other tests of these folders take seconds together, so they run only after a change in the same folder. */
const largeFolders = [
  ...['api', 'cli', 'disks', 'link', 'notify', 'store'].map((name) => `test/coordinator/${name}/`),
  ...['decisions', 'execution', 'goals', 'what-if'].map((name) => `test/coordinator/core/${name}/`),
];

/** Returns the test files to run after a change of the `changed` files. All paths are relative to `root`. */
export function quickTests(root: string, changed: readonly string[]): string[] {
  const slow = new Set(globSync(slowTests, { cwd: root }));
  const mirrored = changed.map(mirrorOf);
  const unchanged = largeFolders.filter((folder) => !mirrored.some((file) => file.startsWith(folder)));
  const isQuick = (file: string) => !slow.has(file) && !unchanged.some((folder) => file.startsWith(folder));
  return globSync('test/**/*.test.ts', { cwd: root }).filter(
    (file) => mirrored.includes(file) || isQuick(file),
  );
}

function mirrorOf(path: string): string {
  return path.replace(/^(test\/)?/, 'test/').replace(/(\.test)?\.ts$/, '.test.ts');
}

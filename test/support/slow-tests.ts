// The unit tests that `npm run check` leaves out. They start and kill programs, fill disks, or go through many cases, and take five sixths
// of the time of all unit tests. Add a file that takes about a second or more.

const ofAgent = [
  '{main,doctor/doctor,mesh/tcp-probe}.test.ts',
  'privileged/{gluster-cli,disks/judge-disk,gluster/damaged-output,gluster/one-damaged-entry,nfs/nfs-part}.test.ts',
  'privileged/{orders/journal,orders/obey-order,walk/start-walker}.test.ts',
  'privileged/root-observers/look-at-{bricks,gluster,inventory,ports}.test.ts',
  'privileged/root-observers/tls-problems.test.ts',
  'privileged/{mounts,verbs}/**',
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

/** Patterns from the root of the repository. */
export const slowTests: readonly string[] = [
  ...ofAgent.map((pattern) => `test/agent/${pattern}`),
  ...ofCoordinator.map((pattern) => `test/coordinator/${pattern}`),
  'test/shared/runtime/{daemon-arguments,lifecycle,nats-bus,run-command,write-out}.test.ts',
  'test/{packaging/bundle,support/end-with-run,vitest-config}.test.ts',
  'test/shared/lib/mount-unit-name.test.ts',
  'test/{simulation,bench/forecast}/**',
];

// Defines which modules may import which, in three tables that follow the design, and checks a tree against them. Tests may import
// everything except a main.ts.
import { type Import, isPackage, type Source, type SourceTree } from './source-tree.ts';

/**
 * The files under `folder` (without those under `except`) may import each other and the names in `only`, but never those in `never`. A name
 * is a folder, a file, a built-in, a package, `node:` (all built-ins), `npm:` (packages, within the limits of `packageHomes`), or `types of
 * FOLDER` (only with `import type`).
 */
type Law = { folder: string; except?: string[]; only?: string[]; never?: string[] };

/** The folders of the core from the bottom to the top. Each may import those before it, and no other folder of the core. */
const coreFolders = [
  ...['forecast', 'cluster', 'pool', 'redundancy', 'clients', 'view'],
  ...['hazards', 'gates', 'reach', 'placement', 'plans', 'execution', 'growth', 'scrubs'],
  ...['chores', 'configuration', 'goals', 'decisions', 'declared', 'health', 'maintenance', 'notifications'],
  ...['reconcile.ts', 'what-if'],
].map((name) => `coordinator/core/${name}`);

/** The same for the root process. The files that stand directly in `work/` are below all its folders. */
const privilegedFolders = [
  ...['host', 'gluster', 'brick', 'mount', 'jobs', 'disks', 'configuration'],
  ...[
    'verb.ts',
    'volume-of-step.ts',
    'scan',
    'acls',
    'half-moved',
    'crash',
    'saved',
    'heals',
    'copies',
    'moves',
    'locks',
    'hold',
  ]
    .concat('proof', 'replication', 'glusterd', 'volumes', 'scrub', 'waste', 'shares', 'slots')
    .map((name) => `work/${name}`),
  ...['observers', 'orders', 'reader'],
].map((name) => `agent/privileged/${name}`);

/** What each folder may import from the rest of the coordinator. The core, the store, the command and the page have stricter laws below. */
const coordinatorFolders: Record<string, string[]> = {
  outbound: [],
  settings: [],
  trust: ['store'],
  disks: ['core', 'outbound', 'settings'],
  notify: ['core', 'store', 'outbound', 'settings'],
  loop: ['core', 'store', 'notify'],
  standby: ['types of core', 'types of loop', 'store', 'disks', 'notify', 'settings', 'trust', 'config.ts'],
  link: ['core', 'store', 'types of loop', 'standby', 'trust', 'types of config.ts'],
  api: [
    'core',
    'store',
    'notify',
    'types of loop',
    'standby',
    'settings',
    'types of trust',
    'types of config.ts',
  ],
};

const laws: Law[] = [
  ...coreFolders.map((folder, at) => ({ folder, only: [...coreFolders.slice(0, at), 'shared'] })),
  ...privilegedFolders.map((folder, at) => ({
    folder,
    only: [...privilegedFolders.slice(0, at), 'shared', 'node:', 'npm:'],
  })),
  { folder: 'shared/lib', only: ['node:crypto', '@exodus/bytes', 'jsonc-parser'] },
  { folder: 'shared/model', only: ['shared/lib', 'typebox'] },
  { folder: 'shared/protocol', only: ['shared/model', 'shared/lib', 'typebox', 'node:crypto', 'node:zlib'] },
  { folder: 'shared/runtime', only: ['shared', 'node:', 'npm:'] },
  { folder: 'agent', only: ['shared', 'node:', 'npm:'] },
  { folder: 'agent', except: ['agent/privileged'], never: ['agent/privileged'] },
  // They would add the YAML parser to the agent.
  {
    folder: 'agent',
    never: ['parse-settings', 'parse-yaml', 'read-yaml'].map((name) => `shared/runtime/input/${name}.ts`),
  },
  { folder: 'agent/privileged', only: ['shared', 'node:', 'npm:'] },
  { folder: 'coordinator', only: ['shared', 'node:', 'npm:'] },
  { folder: 'coordinator/core', only: ['shared/model', 'shared/lib'] },
  {
    folder: 'coordinator/store',
    only: ['types of coordinator/core', 'shared/model', 'shared/lib', 'shared/runtime', 'node:', 'npm:'],
  },
  ...Object.entries(coordinatorFolders).map(([name, others]) => ({
    folder: `coordinator/${name}`,
    only: [
      ...others.map((other) => other.replace(/^(types of )?/, '$1coordinator/')),
      'shared',
      'node:',
      'npm:',
    ],
  })),
  // The command line is a client of the API. Three of its commands work without a coordinator: one restores a backup before it starts, one
  // finds out why it does not start, and one simulates a cluster that does not exist.
  {
    folder: 'coordinator/cli',
    only: [
      ...[
        'shared',
        'coordinator/config.ts',
        'coordinator/store/restore-backup.ts',
        'coordinator/standby/members/running-group.ts',
        'coordinator/core/what-if',
        'types of coordinator/api',
        'coordinator/columns',
      ],
      ...['node:', 'npm:'],
    ],
  },
  // The page and the command share them, so they load no schemas.
  {
    folder: 'coordinator/columns',
    only: [
      ...['types of coordinator/api', 'types of shared/model', 'shared/lib'],
      ...[
        'access-roles',
        'findings/severity',
        'plan/journal-events',
        'plan/plan-statuses',
        'volume/scrub-words',
        'volume/usage-words',
        'volume/volume-words',
      ]
        .concat('report/heal-reasons', 'report/load-words', 'report/mount-words')
        .map((name) => `shared/model/${name}.ts`),
    ],
  },
  // The page runs in a browser. From the rest of the code it only uses types and pure modules.
  {
    folder: 'coordinator/dashboard',
    only: [
      ...[
        'types of coordinator/api',
        'types of shared/model',
        'coordinator/columns',
        'shared/lib',
        'preact',
        'uplot',
        'eventsource-parser',
      ],
      ...[
        'access-roles',
        'command-nouns',
        'findings/about-disks',
        'findings/root-causes',
        'configuration/describe-part',
        'findings/end-of-finding',
        'configuration/part-kinds',
        'plan/plan-statuses',
        'plan/typed-choices',
        'policy/policy-settings',
        'report/heal-reasons',
        'report/load-words',
        'report/replica-words',
        'findings/remedy',
        'volume/scrub-words',
        'volume/volume-words',
      ].map((name) => `shared/model/${name}.ts`),
    ],
  },
  // The manual page and the shell completion are generated from the program itself.
  {
    folder: 'packaging',
    except: ['packaging/demo', 'packaging/documentation/pictures'],
    only: ['shared', 'coordinator/cli/program.ts', 'node:', 'npm:'],
  },
  // The demo starts the same things as the tests.
  {
    folder: 'packaging/demo',
    only: [
      'packaging',
      'shared',
      'test/lab',
      'test/fleet',
      'test/support/runtime/coordinator-process.ts',
      'node:',
    ],
  },
  // The pictures of the README show the same servers as the tests.
  {
    folder: 'packaging/documentation/pictures',
    only: ['coordinator/cli', 'test/browser', 'test/fleet', 'node:'],
  },
];

/** Packages that only one module may import; all others use that module. */
const packageHomes: Record<string, string[]> = {
  '@exodus/bytes': ['shared/lib/decode-text.ts'],
  '@fastify/swagger': ['coordinator/api'],
  '@fastify/type-provider-typebox': ['coordinator/api'],
  '@nats-io/jwt': ['coordinator/link'],
  'better-sqlite3': ['coordinator/store'],
  commander: ['coordinator/cli'],
  esbuild: ['packaging'],
  'eventsource-parser': ['coordinator/dashboard/client/read-events.ts'],
  'fast-string-width': ['coordinator/cli'],
  fastify: ['coordinator/api'],
  helmet: ['coordinator/api'],
  'jsonc-parser': ['shared/lib/parse-json.ts'],
  koffi: ['agent/privileged/brick/system-calls.ts', 'agent/privileged/work/hold/program/lock.ts'],
  nats: ['shared/runtime'],
  nodemailer: ['coordinator/notify'],
  pino: ['shared/runtime'],
  preact: ['coordinator/dashboard'],
  'prom-client': ['coordinator/link/meters.ts'],
  'smol-toml': ['shared/runtime'],
  'systemd-notify': ['shared/runtime'],
  uplot: ['coordinator/dashboard'],
  yaml: ['coordinator/cli/write-yaml.ts', 'shared/runtime/input/parse-yaml.ts'],
};

/** Packages for tests and builds, which no program of Mortar may use. */
const toolPackages = [
  'vitest',
  'fast-check',
  '@biomejs/biome',
  'typescript',
  'playwright-core',
  'axe-core',
  'smtp-server',
];

/** Returns every forbidden import as `FILE imports TARGET`, with the law that it violates. */
export function findForbiddenImports(tree: SourceTree): string[] {
  const found: string[] = [];
  for (const source of tree.sources.values()) {
    for (const target of source.imports) {
      const reason = reasonAgainst(source, target);
      if (reason !== null) found.push(`${source.path} imports ${target.to}: ${reason}`);
    }
  }
  return found;
}

function reasonAgainst({ path }: Source, target: Import): string | null {
  if (/(^|\/)main\.tsx?$/.test(target.to)) return 'no file may import a main.ts';
  if (isIn(path, 'test') || !path.includes('/')) return null;
  if (toolPackages.includes(target.to)) return 'that is for tests';
  const homes = packageHomes[target.to];
  if (homes !== undefined && !homes.some((home) => isIn(path, home))) return `only ${homes.join(', ')} may`;
  const home = /^(coordinator\/[^/]+(?=\/)|agent\/privileged\/(work\/[^/]+|[^/]+(?=\/)))/.exec(path)?.[0];
  if (home !== undefined && !laws.some(({ folder }) => folder === home)) return `${home} has no law yet`;
  for (const { folder, except, only, never } of laws) {
    if (!isIn(path, folder) || except?.some((name) => isIn(path, name))) continue;
    if (never?.some((name) => isNamed(target, name))) return `${folder} never does`;
    if (only !== undefined && ![folder, ...only].some((name) => isNamed(target, name))) {
      return `${folder} imports only itself and ${only.join(', ')}`;
    }
  }
  return null;
}

function isNamed({ to, isType }: Import, name: string): boolean {
  if (name === 'node:') return to.startsWith('node:');
  if (name === 'npm:') return isPackage(to);
  if (name.startsWith('types of ')) return isType && isIn(to, name.slice('types of '.length));
  return isIn(to, name);
}

function isIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

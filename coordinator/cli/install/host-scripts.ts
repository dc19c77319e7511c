// The shell scripts that put the agent on a host, PURE. They run as root. Each is one line, which any login shell passes on unchanged, and
// none contains a token: that comes on standard input.

const identity = '/var/lib/mortar/agent/identity.json';
const agentState = `dpkg-query -W -f 'mortar-agent \${db:Status-Status} \${Version}\\n' mortar-agent 2>/dev/null`;

export const probeScript = `${agentState}; grep -s -m 1 '"server":' ${identity}; true`;

/** Reads the output of `probeScript`, among that of the login. `name` is null if the host has never joined. */
export function parseProbe(output: string): { version: string | null; name: string | null } {
  return {
    version: /^mortar-agent installed (\S+)$/m.exec(output)?.[1] ?? null,
    name: /^ *"server": "([^"]+)"/m.exec(output)?.[1] ?? null,
  };
}

/** Installs the packages in the current directory. */
const install = [
  'cpu=$(dpkg --print-architecture)',
  'set -- ./mortar-agent_*.deb ./mortar-runtime_*_"$cpu".deb',
  '[ -e "$2" ] || { echo "there is no mortar-runtime for $cpu; build it: npm run packages -- amd64 arm64" >&2; exit 1; }',
  // Naming an installed GlusterFS would upgrade it. A host that has an agent without it is a client.
  '[ -e /usr/sbin/mortar-agent ] || [ -e /usr/sbin/glusterd ] || set -- "$@" glusterfs-server',
  '[ ! -e /usr/sbin/mortar-agent ] || set -- "$@" --no-install-recommends',
  // needrestart would restart glusterd.
  'export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1',
  // With its output in a file, dpkg survives a lost connection.
  'apt-get update >log 2>&1 </dev/null || true',
  'apt-get install --yes --no-remove -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confold "$@" >log 2>&1 </dev/null || ' +
    '{ grep -E "^E: |^dpkg: |Depends: " log >&2 || tail log >&2; exit 1; }',
];

/** A glusterd with peers or volumes may be stopped on purpose, and would start bricks. */
export const joinScript = [
  'set -e',
  'used=$(find /var/lib/glusterd/peers /var/lib/glusterd/vols -mindepth 1 -print -quit 2>/dev/null || true)',
  'if [ -z "$used" ] && [ -e /usr/sbin/glusterd ]; then systemctl enable --quiet --now glusterd',
  // Without a UUID, the agent cannot report it.
  '/usr/sbin/gluster system:: uuid get >/dev/null </dev/null || true; fi',
  '/usr/sbin/mortar-agent join -',
].join('; ');

/** Returns the name in the output of `joinScript`. */
export function parseJoined(output: string): string | null {
  return /^(\S+) has joined\./m.exec(output)?.[1] ?? null;
}

const inScratch = ['set -e', 'd=$(mktemp -d)', `trap 'rm -rf "$d"' EXIT`, 'cd "$d"'];

/** Reads the archive of the packages from standard input. */
export const installScript = [...inScratch, 'tar -xf -', ...install].join('; ');

/** Is in the archive as `install`, for `downloadLine`. */
export const archiveScript = `set -e
echo "Installing mortar-agent"
${install.join('\n')}
if [ -e ${identity} ]; then echo "Installed. This host has already joined."; exit; fi
${joinScript}
`;

/** The hash vouches for the archive, because curl does not know the coordinator's certificate. */
export function downloadLine(url: string, sha256: string): string {
  const steps = [
    `curl -fsSk --noproxy '*' -o a.tar '${url}'`,
    `echo '${sha256}  a.tar' | sha256sum -c --quiet`,
    'tar -xf a.tar',
    'sh install',
  ];
  return `(d=$(mktemp -d) && trap 'rm -rf "$d"' EXIT && cd "$d" && ${steps.join(' && ')})`;
}

// The checks of `mortar-agent doctor`, PURE. Each check turns the collected facts into one sentence and the command to run. Checks that do
// not apply before this server joins return null.
import { ailing, type Diagnosis, fine } from '../../shared/lib/diagnosis.ts';
import { shellWord } from '../../shared/lib/shell-word.ts';
import { findingCatalogue } from '../../shared/model/findings/finding.ts';
import { startGlusterd } from '../../shared/model/findings/glusterd-commands.ts';
import { writeRemedy } from '../../shared/model/findings/remedy.ts';
import { whyIpv6Missing } from '../../shared/model/report/missing-ipv6.ts';
import type { SectionName } from '../../shared/model/report/report.ts';
import { type FailedSection, hasFailed, seen } from '../../shared/model/report/section.ts';
import { judgeUnit, runs } from '../../shared/runtime/unit-state.ts';
import { ownBrickHost } from '../observe/used-hosts.ts';
import { checkBus, checkClock, checkCoordinator, checkMembership } from './link-checks.ts';
import type { Facts, UnitName } from './look-around.ts';

/** In display order: requirements for joining come first. */
export const checks: Readonly<Record<string, (facts: Facts) => Diagnosis | null>> = {
  name: checkName,
  slots: checkSlots,
  glusterd: checkGlusterd,
  firewall: checkFirewall,
  fstab: checkFstab,
  fences: checkFences,
  coordinator: checkCoordinator,
  clock: checkClock,
  membership: checkMembership,
  'mortar-privileged': (facts) => checkUnit(facts, 'mortar-privileged'),
  'mortar-agent': (facts) => checkUnit(facts, 'mortar-agent'),
  sight: checkSight,
  bus: checkBus,
};

function checkName({ config, sections }: Facts): Diagnosis {
  const name = ownBrickHost(sections) ?? config.name;
  const found = seen(sections.names)?.find((each) => each.name === name);
  const elsewhere = `Other servers use this name for this server: add "ADDRESS ${name}" to /etc/hosts, or set name in /etc/mortar/agent.toml.`;
  if (found === undefined || found.error !== null) {
    const reason = found?.error ?? 'the name was not looked up';
    return ailing('unknown', `cannot resolve ${name}: ${reason}`, 'Check /etc/resolv.conf.');
  }
  const addresses = found.addresses.join(', ');
  if (addresses === '') return ailing('wrong', `${name} has no address on this host`, elsewhere);
  if (!found.isLocal && name === addresses)
    return ailing(
      'wrong',
      `its bricks use ${name}, which this host does not have`,
      findingCatalogue['address-changed'].remedy.replace('SERVER', 'this host'),
    );
  if (!found.isLocal)
    return ailing('wrong', `${name} resolves to ${addresses}, the address of another host`, elsewhere);
  return fine(`${name} resolves to ${addresses}`);
}

function checkSlots({ config, sections }: Facts): Diagnosis {
  const slots = seen(sections.slots);
  if (slots === null) return ailing('unknown', 'the slots could not be checked', null);
  if (slots.length === 0) return fine('no slots on this server');
  const problems = slots.flatMap(({ problem }) => (problem === null ? [] : [problem.sentence]));
  if (problems.length === 0) return fine(`${slots.map(({ path }) => path).join(', ')} can take bricks`);
  const where = config.slots.length > 0 ? 'in /etc/mortar/agent.toml' : 'in cluster.toml';
  return ailing('warning', problems.join('; '), `Mount it, or correct the slot ${where}.`);
}

function checkGlusterd({ config, units, sections, hasPool }: Facts): Diagnosis {
  const unit = units.glusterd;
  if ('problem' in unit) return ailing('unknown', unit.problem, null);
  if (!unit.value.isInstalled) return fine('not installed: this host can mount volumes, but not hold bricks');
  // The package of the agent recommends glusterd, so clients have it too.
  const isUnused = 'value' in hasPool && !hasPool.value && seen(sections.slots)?.length === 0;
  if (unit.value.active === 'inactive' && isUnused)
    return fine('not running: this host can mount volumes, but needs glusterd to hold bricks');
  if (unit.value.active !== 'active')
    return ailing(
      'wrong',
      `glusterd is ${unit.value.active}`,
      `Start it. If that fails, mortar repair on the coordinator host can restore its peer files. On this host: ${startGlusterd}`,
    );
  const noIpv6 = whyIpv6Missing(config.name, sections);
  if (noIpv6 !== null)
    return ailing(
      'wrong',
      noIpv6,
      writeRemedy({ ...findingCatalogue['glusterd-without-ipv6'], on: 'this host' }).remedy,
    );
  const gluster = seen(sections.gluster);
  // Before this server joins, no privileged process runs that could query glusterd.
  if (gluster === null) return fine('runs');
  const away = gluster.peers.filter(({ isConnected }) => !isConnected).map(({ hostNames }) => hostNames[0]);
  const what = `GlusterFS ${gluster.version}, op-version ${gluster.opVersion}`;
  return away.length === 0
    ? fine(`${what}, ${gluster.peers.length} peers connected`)
    : ailing(
        'warning',
        `${what}; not connected: ${away.join(', ')}`,
        findingCatalogue['peer-disconnected'].remedy,
      );
}

function checkFirewall({ ownPorts, sections }: Facts): Diagnosis {
  const { remedy } = findingCatalogue['own-address-blocked'];
  const dropped = ownPorts.filter(({ result }) => result === 'timeout' || result === 'no-route');
  if (dropped.length > 0) {
    const ports = dropped.map(({ port }) => port).join(', ');
    return ailing('wrong', `traffic of this server to its own address is dropped (port ${ports})`, remedy);
  }
  const { blocks = [], gatewayBlocks = [] } = seen(sections.firewall) ?? {};
  const all = [
    ...blocks.map((each) => ({ ...each, service: 'Gluster' })),
    ...gatewayBlocks.map((each) => ({ ...each, service: each.service.toUpperCase() })),
  ];
  const block = all.find(({ isCertain }) => isCertain) ?? all[0];
  if (block === undefined) return fine('no rule blocks traffic of Gluster');
  const { table, chain, rule, ports, isCertain, service } = block;
  const where = ports.length === 0 ? '' : ` (port ${ports.join(', ')})`;
  const does = isCertain ? 'drops' : 'may drop';
  return ailing(
    isCertain ? 'wrong' : 'warning',
    `"${rule}" in ${table} ${chain} ${does} traffic of ${service}${where}`,
    `Change that rule: nft list chain ${[...table.split(' '), chain].map(shellWord).join(' ')}`,
  );
}

function checkFstab({ sections }: Facts): Diagnosis | null {
  const places = seen(sections.unmounted)?.map(({ mountPoint }) => mountPoint);
  if (places === undefined) return null;
  if (places.length === 0) return fine('no mount of a volume is missing');
  return ailing(
    'warning',
    `in /etc/fstab, but not mounted: ${places.join(', ')}`,
    `Move local files out of these directories, then: ${places.map((place) => `mount --mkdir ${shellWord(place)}`).join('; ')}`,
  );
}

function checkFences({ fences, identity }: Facts): Diagnosis | null {
  if (fences.length === 0)
    return 'value' in identity && identity.value === null ? null : fine('no brick is kept down');
  return ailing(
    'warning',
    `Mortar keeps these bricks down: ${fences.map(({ brick, fence }) => `${brick} (${fence})`).join(', ')}`,
    'See mortar health on the coordinator host. To start them, although clients may then read old data: mortar-agent unfence',
  );
}

function checkUnit({ units, identity }: Facts, name: UnitName): Diagnosis | null {
  if ('value' in identity && identity.value === null) return null;
  return judgeUnit(units[name], name, 'mortar-agent');
}

/** Checks that all sections of a report can be read. Errors caused by a stopped unit are reported by the check of that unit. */
function checkSight({ identity, units, sections, config, hasPool }: Facts): Diagnosis | null {
  if ('value' in identity && identity.value === null) return null;
  if (!runs(units['mortar-privileged'])) return null;
  const names = Object.keys(sections) as SectionName[];
  // On a client, glusterd has never written the files that list bricks.
  const ofGlusterd = 'value' in hasPool && !hasPool.value ? ['gluster', 'bricks'] : ['gluster'];
  const failed = names.filter(
    (name) => hasFailed(sections[name]) && (!ofGlusterd.includes(name) || runs(units.glusterd)),
  );
  const sentences = Map.groupBy(failed, (name) => (sections[name] as FailedSection).message);
  if (sentences.size === 0) return fine('all data for reports is collected');
  const sentence = `not collected: ${[...sentences].map(([why, names]) => `${names.join(', ')} (${why})`).join('; ')}`;
  const isForOthers = failed.some(
    (name) => (sections[name] as FailedSection).code === 'privileged-unavailable',
  );
  return isForOthers
    ? ailing('unknown', sentence, `Run this as root: ${config.socket} is only for root and the agent.`)
    : ailing('warning', sentence, findingCatalogue['section-failed'].remedy);
}

// The parts of a configuration for tests of the reconciler. Those that have tests of their own are always as wanted.
import { join } from 'node:path';
import { createFirewallPart } from '../../../../agent/privileged/configuration/firewall/firewall-part.ts';
import { createHostsFile } from '../../../../agent/privileged/configuration/hosts-file.ts';
import type { Part } from '../../../../agent/privileged/configuration/part.ts';
import type { HostEdges } from '../../../../agent/privileged/host/host-edges.ts';
import type { PartFacts } from '../../../../shared/model/configuration/configuration-state.ts';
import type { PartKind } from '../../../../shared/model/configuration/part-kinds.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

export function idle<K extends PartKind>(name: string, facts: PartFacts<K>): Part<K> {
  const look = async () => ({ kind: 'as-wanted', facts }) as const;
  return { name, look, begin: async () => {}, write: async () => null, stop: async () => {} };
}

export function createParts(
  stateDirectory: string,
  hostsPath: string,
  edges: Pick<HostEdges, 'runCommand' | 'clock' | 'log'>,
) {
  const glusterdVolfile = join(stateDirectory, 'glusterd.vol');
  return {
    hosts: createHostsFile(systemFilesystem, hostsPath),
    firewall: createFirewallPart({ ...edges, filesystem: systemFilesystem, stateDirectory, glusterdVolfile }),
    mounts: idle<'mounts'>('what is mounted', { mounts: [] }),
    nfs: idle<'nfs'>('what is exported', { missing: [] }),
    s3: idle<'s3'>('the S3 gateway', { missing: [], certificate: null }),
    retired: idle<'retired'>('the retired servers', {}),
  };
}

// Reads the version of GlusterFS. Agents and the coordinator decide by the same rules.

/** The numbers of "10.3", "11.0rc1" or "3.12.15". Those of an unreadable version are NaN, which fails every comparison. */
export function versionNumbers(version: string): { major: number; minor: number } {
  const [, major, minor] = /^(\d+)(?:\.(\d+))?/.exec(version) ?? [];
  return { major: Number(major), minor: Number(minor) };
}

export function isAtLeast11(version: string): boolean {
  return versionNumbers(version).major >= 11;
}

/** Version 11.0 may delete a data file instead of its link file (gluster/glusterfs#4148, fixed in 11.1). */
export function losesDataInRebalance(version: string): boolean {
  const { major, minor } = versionNumbers(version);
  return major === 11 && minor === 0;
}

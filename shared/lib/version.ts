// The version in package.json. It is repeated here because a bundled program has no package.json.

/** Defined in bundled programs. In the Debian packages, it names their commit. */
declare const buildSuffix: string | undefined;

export const version: string = `0.4.0${typeof buildSuffix === 'undefined' ? '' : buildSuffix}`;

/** Returns `0.4.0` for each build of that release. */
export function releaseOf(build: string): string {
  return build.split('+', 1)[0] ?? build;
}

// Redirects the system's directories of programs to their copies from link-programs.ts.

const systemDirectory = /(?<=^|:)(\/usr(\/local)?)?\/s?bin(?=\/|:|$)/g;

/** Takes the path of a program, or a value of PATH. */
export function confinePath(path: string): string {
  return path.replaceAll(systemDirectory, (directory) => `${process.env.MORTAR_PROGRAMS}${directory}`);
}

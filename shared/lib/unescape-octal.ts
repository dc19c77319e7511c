// Decodes the escapes of fstab(5), /proc/swaps and getfattr. PURE.

/** Replaces each backslash and three octal digits with their character, such as \040 with a space. */
export function unescapeOctal(text: string): string {
  return text.replaceAll(/\\([0-7]{3})/g, (_, digits: string) =>
    String.fromCharCode(Number.parseInt(digits, 8)),
  );
}

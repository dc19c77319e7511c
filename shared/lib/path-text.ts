// The text form of file names, which can have any bytes. PURE. Backslashes, invisible characters and invalid UTF-8 are written as a backslash
// and three octal digits per byte, as getfattr and printf do. So the text has one line, and different names have different texts.

/** One character of UTF-8, or else one byte, in a text with a letter for each byte. */
const sequence = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[^ -[\]-~]/g;
const unreadable = /[\\\p{Cc}\p{Cf}\s\ufffd]/u;
/** Pages and tables drop these. */
const hiddenSpace = /(?<=^|[ /]) | (?=$|\/)/g;

export function pathText(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return Array.from(bytes, (byte) => String.fromCharCode(byte))
    .join('')
    .replace(sequence, (letters) => {
      const part = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
      const character = decoder.decode(part);
      return unreadable.test(character) ? inOctal(part) : character;
    })
    .replace(hiddenSpace, '\\040');
}

/** The reverse of `pathText`. Other characters stand for themselves, so `pathText(pathBytes(typed))` normalises what an operator has typed. */
export function pathBytes(text: string): Uint8Array {
  const parts = text.split(/\\([0-3][0-7]{2})/);
  return Uint8Array.from(
    parts.flatMap((part, at) =>
      at % 2 === 1 ? [Number.parseInt(part, 8)] : [...new TextEncoder().encode(part)],
    ),
  );
}

export function inOctal(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
}

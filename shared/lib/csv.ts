// Writes comma-separated values (RFC 4180) of which a spreadsheet calculates none, PURE.

/**
 * The place before the sign of a formula, also in its wide form. Where the comma is the decimal mark, a spreadsheet begins a new cell after
 * a semicolon, even within quotes.
 */
const formula = /^(?=[\s\p{Cc}\p{Cf}]*[=+@\uff1d\uff0b\uff20\uff0d-]|[\t\r])|(?<=[;\t])(?="*[=+@-])/gu;
/** A negative number, or the dash that stands for nothing. */
const harmless = /^-(\d+(\.\d+)?(e[+-]?\d+)?)?$/;

/** Returns `rows` as CSV. A text that looks like a formula gets an apostrophe before it. */
export function formatCsv(rows: readonly (readonly string[])[], lineEnd: '\n' | '\r\n'): string {
  return rows.map((cells) => cells.map(formatCell).join(',') + lineEnd).join('');
}

function formatCell(cell: string): string {
  const text = harmless.test(cell) ? cell : cell.replace(formula, "'");
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

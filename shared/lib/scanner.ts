// Steps through TOML that may be invalid, PURE. It uses no expression with a repeated group, because such an expression runs
// out of stack in a long text.

const blank = /\s+/y;

export class Scanner {
  readonly #text: string;
  offset = 0;

  constructor(text: string) {
    this.#text = text;
  }

  isAtEnd(): boolean {
    return this.offset >= this.#text.length;
  }

  /** Ends the scan at a mistake. The parser stops there too, and describes it. */
  giveUp(): void {
    this.offset = this.#text.length;
  }

  /** Skips `expected` if the text goes on with it. */
  take(expected: string): boolean {
    const isThere = this.#text.startsWith(expected, this.offset);
    if (isThere) this.offset += expected.length;
    return isThere;
  }

  /** Whether the sticky `pattern` matches here. */
  sees(pattern: RegExp): boolean {
    pattern.lastIndex = this.offset;
    return pattern.test(this.#text);
  }

  /** Skips and returns what the sticky `pattern` matches here. */
  match(pattern: RegExp): string {
    const start = this.offset;
    if (this.sees(pattern)) this.offset = pattern.lastIndex;
    return this.#text.slice(start, this.offset);
  }

  /** Skips white space and comments. */
  skipBlank(): void {
    if (this.sees(blank)) this.offset = blank.lastIndex;
    while (this.take('#')) this.match(/[^\n]*\s*/y);
  }

  /** Skips a text between two `quote`s, and returns it as it is written. Null if none begins here. */
  quoted(quote: string): string | null {
    if (!this.take(quote)) return null;
    const start = this.offset;
    const hasEscapes = quote.startsWith('"');
    while (!this.isAtEnd()) {
      const character = this.#text[this.offset];
      if (character === quote[0] && this.take(quote))
        return this.#text.slice(start, this.offset - quote.length);
      if (character === '\n' && quote.length === 1) this.giveUp();
      this.offset += hasEscapes && character === '\\' ? 2 : 1;
    }
    return '';
  }

  /** The same for a key in double quotes. Other escapes than those of punctuation do not occur in names of settings. */
  quotedKey(): string | null {
    return this.quoted('"')?.replace(/\\(["\\/])/g, '$1') ?? null;
  }

  /** Calls `readItem` at each item of a list or table, up to `end`. */
  items(end: string, readItem: () => void): void {
    do {
      this.skipBlank();
      if (this.isAtEnd() || this.take(end)) return;
      readItem();
      this.skipBlank();
    } while (this.take(','));
    if (!this.take(end)) this.giveUp();
  }
}

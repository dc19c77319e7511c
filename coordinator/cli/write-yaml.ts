// Writes YAML that means the same to readers of YAML 1.1 and 1.2, PURE. The library quotes what either takes for another type, such as
// the policy mode "off". The two tags here cover what it leaves open.
import { type ScalarTag, stringify } from 'yaml';

/** Readers refuse these characters, or take them for line ends or indentation. */
const unsafe = /[\p{C}\p{Zl}\p{Zp}]|[^\S ]/gu;
/** The special keys of YAML 1.1, and dates, of which PyYAML knows more forms than the library. */
const special = /^(?:=$|<<$|\d{4}-\d\d?-\d)/;

/** Of the tags for a value, the library takes the first one that has a `test`. That is only used for reading. */
const forWriting = { default: true, test: /(?!)/, resolve: String } as const;

const escapedText: ScalarTag = {
  ...forWriting,
  tag: 'tag:yaml.org,2002:str',
  identify: (value) => typeof value === 'string' && (value.search(unsafe) >= 0 || special.test(value)),
  stringify: ({ value }) => JSON.stringify(value).replace(unsafe, escapeCharacter),
};

/** Without a dot, `1e-7` is a text in YAML 1.1. */
const numberWithExponent: ScalarTag = {
  ...forWriting,
  tag: 'tag:yaml.org,2002:float',
  identify: (value) => typeof value === 'number' && /^-?\de/.test(String(value)),
  stringify: ({ value }) => String(value).replace('e', '.0e'),
};

export function writeYaml(value: unknown): string {
  return stringify(value, {
    version: '1.1',
    compat: 'core',
    customTags: (tags) => [escapedText, numberWithExponent, ...tags],
    aliasDuplicateObjects: false,
    // Folding can split a character in two.
    lineWidth: 0,
  });
}

function escapeCharacter(character: string): string {
  const code = (character.codePointAt(0) ?? 0).toString(16);
  return code.length > 4 ? `\\U${code.padStart(8, '0')}` : `\\u${code.padStart(4, '0')}`;
}

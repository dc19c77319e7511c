// Every remedy of the catalogue, with values that a shell, a terminal or a chat could misread.
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import type { FindingKind } from '../../../../shared/model/findings/catalogue/finding-kind.ts';
import { type Finding, findingCatalogue, findingCodes } from '../../../../shared/model/findings/finding.ts';

export const awkwardValues = [
  '/mnt/team files',
  `/mnt/anna's "a"; $HOME $(b) \\ & !c #d {e,f} ~g~ [h](i), j.`,
  '*',
  '_müller_',
  "/mnt/`a` ``` <!channel> @all &amp; 5%s it's. Run: b  c\u00a0\u202e",
  '/mnt/a\nb\tc\n',
];

const placeholders =
  'VOLUME BRICK PEER OTHER IDENTITY MOUNT SOURCE OPTIONS DEVICE PLAN NAME NUMBER TARGET'.split(' ');

/** One finding for each code and case. Names of servers are always plain. */
export function findingsWith(value: string): Finding[] {
  const values = Object.fromEntries(placeholders.map((name) => [name, value]));
  return findingCodes.flatMap((code) => {
    const { cases = {} }: FindingKind = findingCatalogue[code];
    return [undefined, ...Object.keys(cases)].map((as) =>
      makeFinding(code, 'films', 'it is broken', { ...values, as, SERVER: 'gluster1' }),
    );
  });
}

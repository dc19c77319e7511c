// Why files stay where they are, and the words for that. PURE.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { mostShownPathChars } from '../../../../shared/model/report/moves.ts';

const reasons = {
  placed: 'the layout has them here',
  large: 'they do not fit on the subvolume that the layout has for them',
  linked: 'they have hard links',
  crowded: 'they have too many hard links for the record of a move',
  sticky: 'they have the mode 1000 of the link files of GlusterFS; change it with chmod',
  open: 'they are open or locked',
  recent: 'they have just changed',
  touched: 'a client changed them during their move',
  healing: 'they have a pending heal',
  marked: 'an earlier move of them was interrupted',
  failed: 'GlusterFS has not moved them',
} as const;

export type Stay = keyof typeof reasons;

/** Whether waiting can end that reason. */
export function isPassing(stay: Stay): boolean {
  return ['open', 'recent', 'touched', 'healing'].includes(stay);
}

/** For each reason, with the path of the first such file. */
export type Stays = { readonly [S in Stay]?: { files: number; bytes: number; example: string } };

export function staysOf(stay: Stay, path: string, bytes: number): Stays {
  return { [stay]: { files: 1, bytes, example: path.slice(0, mostShownPathChars) } };
}

export function addStays(a: Stays, b: Stays): Stays {
  const sums = (Object.keys(reasons) as Stay[]).flatMap((stay) => {
    const [first, second] = [a[stay], b[stay]].filter((each) => each !== undefined);
    if (first === undefined) return [];
    const { files = 0, bytes = 0 } = second ?? {};
    return [[stay, { files: first.files + files, bytes: first.bytes + bytes, example: first.example }]];
  });
  return Object.fromEntries(sums);
}

/** The most bytes first. */
export function describeStays(stays: Stays): string[] {
  return Object.entries(stays)
    .sort(([, a], [, b]) => b.bytes - a.bytes)
    .map(
      ([stay, { files, bytes, example }]) =>
        `${counted(files, 'file')} (${formatBytes(bytes)}, such as /${example}): ${reasons[stay as Stay]}`,
    );
}

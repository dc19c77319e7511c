// Finds the commands within a text, PURE, so that its layout leaves them whole. Half of a command can be another valid command.

/** As `quotedWord` writes it. An apostrophe within a word begins none. */
const quoted = String.raw`(?<!\w)(?:'[^'\n]*'(?:\\''[^'\n]*')*|"\$\([^"\n]*\)")`;
const programs = 'chmod|export|gluster|ip|journalctl|mortar(?:-agent)?|nft|pkill|systemctl';
const command = String.raw`(?<=^ *|: |\(|\b(?:run|then|with) )(?:${programs}) (?:${quoted}|[^\n;,.()]|\([^\n()]*\)|[,.](?! |$))*(?<! )`;

/** From the name of a program to the end of its clause. */
export const printedCommands = new RegExp(`(${command})`, 'gm');

/** Commands, and the quoted values of any other program. */
export const unbreakableParts = new RegExp(`${command}|${quoted}`, 'gm');

/** Returns `text` with at most `mostChars` characters. A command that does not fit is left out as a whole. */
export function shortenText(text: string, mostChars: number): string {
  if (text.length <= mostChars) return text;
  const end = Math.max(0, mostChars - 1);
  const cut = text.matchAll(printedCommands).find(({ 0: found, index }) => index + found.length >= end);
  // Half of a surrogate pair is not a character.
  return `${text.slice(0, Math.min(end, cut?.index ?? end)).replace(/\p{Cs}$/u, '')}…`;
}

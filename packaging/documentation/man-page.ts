// Generates the manual page mortar(1) from the program itself: each command with its description, arguments and options.
import type { createProgram } from '../../coordinator/cli/program.ts';
import { spellings } from '../../shared/model/command-nouns.ts';
import { troff } from './troff.ts';

type Program = ReturnType<typeof createProgram>;
type Option = Program['options'][number];
/** A term and its description. */
type Term = readonly [term: string, meaning: string];

interface Section {
  readonly usage: string;
  readonly summary: string;
  readonly terms: readonly Term[];
  /** The options that it shares with others, by their heading in `--help`. */
  readonly shared: readonly (readonly [heading: string, option: Term])[];
}

/** Sections that are not about a single command. */
const ending = `.SH LISTS
Columns are named as in the titles, in lower case and with hyphens: \\fIbricks\\-up\\fR. \\fB\\-\\-filter\\fR compares a column with a value by
\\fB=\\fR, \\fB!=\\fR, \\fB<\\fR, \\fB<=\\fR, \\fB>\\fR or \\fB>=\\fR, or looks for a part of it with \\fB~\\fR: \\fIfree<20%\\fR, \\fIsize>=1TiB\\fR,
\\fIlast\\-seen>5m\\fR, \\fIstate=offline\\fR, \\fIserver~rack2\\fR. Rows with an unknown value match only \\fB!=\\fR.
A duration is compared with the time since or until a date: \\fIcreated<1h\\fR, \\fIexpires<7d\\fR.
.PP
With \\fB\\-o csv\\fR, sizes are in bytes, durations in seconds, and times in ISO 8601. \\fB\\-o name\\fR prints only names, one on each line.
\\fB\\-o wide\\fR prints all columns, as without a terminal, and all details, such as each slot that was considered.
.PP
In CSV, text that a spreadsheet would calculate gets a leading apostrophe.
.SH INPUT FILES
Declarations, policies and simulations can be TOML, JSON or YAML. The settings of the daemons are always TOML. The encoding is UTF\\-8, or UTF\\-16 with a byte\\-order mark. In YAML, a text needs no quotes even if it looks like a number, such as 0755. Only \\fBnull\\fR and \\fB~\\fR need them.
.PP
A list may be written as one text, such as \\fB"defaults,_netdev,noatime"\\fR. Commas, semicolons and line ends separate its entries. Spaces also separate hosts, networks, recipients and days. Mount options that apply anyway are dropped.
.PP
Files, pipes and requests are refused if they exceed one of these limits:
.TP
.B Size
4 MiB. A request other than a declaration may have 64 KiB, and a file with a password or signing key 4 KiB.
.TP
.B Nesting
32 levels, including those of dotted keys.
.TP
.B Keys
400,000 in all. A key may have 1,024 characters. The keys of the tables around it may have 256 together.
.TP
.B Lists
10,000 entries in one list, and 1,050,000 in all.
.TP
.B Values
520,000 characters each.
.TP
.B Time and memory for reading
45 seconds and 650 MiB. This command allows 5 minutes and 2.2 GiB for YAML. An alias counts as a copy of its value.
.SH JSON
With \\fB\\-\\-json\\fR a command prints the response of the HTTP API as one JSON value. The coordinator documents all responses with examples
at \\fI/docs\\fR, and for programs in \\fI/openapi.json\\fR. Lists are complete, in \\fIitems\\fR. \\fBmortar status\\fR returns \\fIhealth\\fR,
\\fIservers\\fR, \\fIvolumes\\fR and the open \\fIplans\\fR. Later versions may add fields, but do not remove any.
Objects have a \\fIstanding\\fR, which is the state that this command and the dashboard show. Its severity is never \\fIgood\\fR for a stale, muted, stopped or untested object.
.PP
\\fBmortar events\\fR and commands with \\fB\\-\\-watch\\fR print each value on one line. Errors are printed as text to standard error.
.SH ENVIRONMENT
.TP
.B MORTAR_URL, MORTAR_FINGERPRINT
Defaults for \\fB\\-\\-url\\fR and \\fB\\-\\-fingerprint\\fR. A fingerprint is SHA\\-256, in hexadecimal digits or base64. Without a URL, the command uses \\fIunix:/run/mortar\\-coordinator/api.sock\\fR if
that socket exists, otherwise \\fIhttp://127.0.0.1:7480\\fR.
Separate the URLs of standby coordinators by commas. Over HTTPS, and unless \\fB\\-\\-url\\fR is given, the command learns further ones, keeps them in
\\fI~/.local/state/mortar\\fR, and checks their certificates in the same way. With several, a change waits up to 30 seconds for a takeover.
.TP
.B MORTAR_TOKEN
The API token, which is required for all connections except the socket. To create one: \\fBmortar token create\\fR.
.TP
.B MORTAR_CONTEXT
Default for \\fB\\-\\-context\\fR, a cluster in \\fI~/.config/mortar/config.toml\\fR. For an example of this file: \\fBmortar contexts \\-\\-help\\fR.
.TP
.B NO_COLOR
Disables colours. They are only used on a terminal.
.SH EXIT STATUS
0: OK. 1: error. 2: attention required, for example after \\fBmortar health\\fR or \\fBmortar diff\\fR.
With \\fB\\-\\-nagios\\fR: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN.
.SH SEE ALSO
.BR mortar\\-findings (7),
.BR mortar\\-coordinator (8),
.BR mortar\\-agent (8)
`;

/** Returns the page in man(7) format. Options with a heading of their own in `--help` are shared by many commands, and described once. */
export function manPage(program: Program): string {
  const name = program.name();
  const sections = program.commands
    .filter((command) => !spellings.some(({ short }) => short === command.name()))
    .flatMap((command) => sectionsOf(command, name));
  const lines = (terms: readonly Term[]): string[] => terms.flatMap(linesOf);
  const headings = Map.groupBy(
    sections.flatMap(({ shared }) => shared),
    ([heading]) => heading,
  );
  return [
    `.TH ${name.toUpperCase()} 1 "" "Mortar ${program.version()}" "Mortar"`,
    '.SH NAME',
    `${name} \\- manage a GlusterFS cluster with Mortar`,
    '.SH SYNOPSIS',
    `.B ${name}`,
    troff(program.usage()),
    '.SH DESCRIPTION',
    troff(program.description()),
    'It is a client of the coordinator. A command is a noun, singular or plural, then a verb. A noun without a verb shows its list.',
    '.SH OPTIONS',
    ...[...headings].flatMap(([heading, all]) => [
      `.SS ${troff(heading.replace(/:$/, ''))}`,
      ...lines([...new Map(all.map(([, option]) => [option[0], option])).values()]),
    ]),
    '.SH COMMANDS',
    ...sections.flatMap(({ usage, summary, terms }) => [
      `.SS ${troff(usage)}`,
      troff(summary),
      ...lines(terms),
    ]),
    '.SH SHORT SPELLINGS',
    troff(
      'Each of these runs the command below it. To see a volume or server that is named like a verb, use mortar volume show NAME or mortar server show NAME.',
    ),
    ...lines(spellings.map(({ short, long }) => [`${name} ${short}`, `${name} ${long}`])),
    ending,
  ].join('\n');
}

/** Returns the sections of a command, or of each of its subcommands. */
function sectionsOf(command: Program, before: string): Section[] {
  if (command.commands.length > 0) {
    return command.commands.flatMap((one) => sectionsOf(one, `${before} ${command.name()}`));
  }
  const help = command.createHelp();
  const termOf = (one: Option): Term => [help.optionTerm(one), help.optionDescription(one)];
  const options = help.visibleOptions(command);
  const own = options.filter(({ helpGroupHeading }) => helpGroupHeading === undefined);
  const shared = options.flatMap((option) =>
    option.helpGroupHeading === undefined ? [] : [[option.helpGroupHeading, termOf(option)] as const],
  );
  const terms: Term[] = [
    ...help
      .visibleArguments(command)
      .map((one): Term => [help.argumentTerm(one), help.argumentDescription(one)]),
    ...own.map(termOf),
  ];
  const usage = `${before} ${help.subcommandTerm(command)}`;
  return [{ usage, summary: command.description(), terms, shared }];
}

function linesOf([term, meaning]: Term): string[] {
  return ['.TP', `.B ${troff(term)}`, troff(meaning)];
}

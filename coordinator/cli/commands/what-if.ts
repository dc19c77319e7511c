// `mortar what-if -f FILE`: simulates the future of the cluster in a file. It needs no coordinator, because it runs the same decision code
// itself. Exits with 2 if a volume or share fills up, or a volume cannot be created or expanded.
import { fold } from '../fold.ts';
import { jsonOption, type MortarCommand } from '../mortar-command.ts';
import { warn } from '../terminal.ts';
import { renderOutlook } from '../what-if/render-outlook.ts';

export function addWhatIfCommand(program: MortarCommand): void {
  const { terminal } = program;
  program
    .command('what-if')
    .description('Simulate the growth of a cluster that a file describes')
    .requiredOption('-f, --file <file>', 'The cluster, in TOML, JSON or YAML ("-": stdin)')
    .addOption(jsonOption())
    .addHelpText('after', example)
    .action(async ({ file, json }: { file: string; json?: boolean }) => {
      // Imported here because no other command needs the core and its schemas, which take longer to load than a request to the API.
      const { lookAhead } = await import('../what-if/look-ahead.ts');
      const { outlook, hasDates } = await lookAhead(file, (sentence) => warn(terminal, sentence));
      const paper = { width: terminal.width, hasDates };
      terminal.write(
        json === true
          ? `${JSON.stringify(outlook, null, 2)}\n`
          : fold(renderOutlook(outlook, paper), terminal.width),
      );
      if (!outlook.isFine) terminal.exitWith(2);
    });
}

const example = `
No coordinator is needed. Example:

  days = 365
  [[servers]]
  names = "gluster{1..6}"
  zones = ["rack1", "rack2", "rack3"]
  disks = [{ count = 4, size = "10TiB" }]
  [[volumes]]
  name = "films"
  shape = "replica 3"
  size = "20TiB"
  used = "50%"
  growth_per_day = "80GiB"

Exit codes: 0 OK, 1 invalid file, 2 a volume or share fills up, or a volume cannot be created or expanded.`;

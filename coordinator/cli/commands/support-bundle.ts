// `mortar support-bundle`: writes one archive for a bug report. It also works without a coordinator.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import type { MortarCommand } from '../mortar-command.ts';
import type { WrittenBundle } from '../support/write-bundle.ts';
import { printable } from '../table.ts';

export function addSupportBundleCommand(program: MortarCommand): void {
  program
    .apiCommand('support-bundle [file]', 'Write a .tar.gz for a bug report, without secrets')
    .option('--config <path>', 'Coordinator configuration', '/etc/mortar/coordinator.toml')
    .apiAction(async (run, file: string | undefined, { config }: { config: string }) => {
      // Imported here because it loads the schemas of the configuration.
      const { writeBundle } = await import('../support/write-bundle.ts');
      run.show(await writeBundle(run.client, config, file), renderBundle);
    });
}

/** The archive lists all of them. */
const mostProblems = 5;

function renderBundle({ path, sizeBytes, files, problems }: WrittenBundle): string {
  const rest = problems.length - mostProblems;
  return [
    `Wrote ${path} (${counted(files, 'file')}, ${formatBytes(sizeBytes)}).`,
    ...(problems.length === 0 ? [] : ['Missing or incomplete:']),
    ...problems.slice(0, mostProblems).map((problem) => `  ${problem}`),
    ...(rest > 0 ? [`  and ${rest} more: see bundle.json in the archive`] : []),
    'It has addresses and names of hosts, users and files. Read it before you publish it.',
  ]
    .map((line) => `${printable(line)}\n`)
    .join('');
}

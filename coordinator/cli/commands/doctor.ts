// `mortar doctor`: checks the Mortar services on this host. It contacts no other coordinator, and works if the services are stopped.
import {
  type Condition,
  conditionColours,
  exitCodeOf,
  renderExamined,
} from '../../../shared/lib/diagnosis.ts';
import { fold } from '../fold.ts';
import { jsonOption, type MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';

const worstFirst: readonly Condition[] = ['wrong', 'unknown', 'warning', 'ok'];

export function addDoctorCommand(program: MortarCommand): void {
  const { terminal } = program;
  program
    .command('doctor')
    .description('Check Mortar on this host; exit with 2 on problems')
    .option('--config <path>', 'Coordinator configuration', '/etc/mortar/coordinator.toml')
    .addOption(jsonOption())
    .action(async ({ config, json }: { config: string; json?: boolean }) => {
      // Imported here because no other command needs the schema of the configuration.
      const { examineMachine } = await import('../doctor/examine-machine.ts');
      const examined = await examineMachine(config);
      const paint = (word: string, condition: Condition) => terminal.paint(word, conditionColours[condition]);
      const told = examined
        .map((each) => ({ ...each, sentence: printable(each.sentence) }))
        .sort((a, b) => worstFirst.indexOf(a.condition) - worstFirst.indexOf(b.condition));
      terminal.write(
        json === true
          ? `${JSON.stringify({ checks: examined }, null, 2)}\n`
          : fold(renderExamined(told, paint), terminal.width),
      );
      terminal.exitWith(exitCodeOf(examined));
    });
}

// `mortar repair`: lists the findings that Mortar can repair, or plans the repair of one.

import { MortarError } from '../../../shared/lib/errors.ts';
import { severities } from '../../../shared/model/findings/severity.ts';
import { choiceNames, typedChoices } from '../../../shared/model/plan/typed-choices.ts';
import type { RepairView } from '../../api/views/repair-view.ts';
import { everydayHelp } from '../everyday-help.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readOption } from '../read-option.ts';
import { refuseListOptions } from '../run.ts';
import { printable } from '../table.ts';
import { showPreview, withPlanOptions } from './preview.ts';

export function addRepairCommand(program: MortarCommand): void {
  const summary = 'List what can be repaired; with CODE, plan a repair';
  const command = withPlanOptions(
    program.listCommand('repair [code] [subject]', summary).addHelpText('after', everydayHelp.repair),
  );
  for (const { option, value, label, read } of Object.values(typedChoices))
    command.option(`--${option} <${value}>`, label, (text, before: unknown) =>
      readOption(`--${option}`, () => read(text, before)),
    );

  command.action(async (code: string | undefined, subject: string | undefined) => {
    const options = command.opts();
    if (code !== undefined) {
      refuseListOptions(options);
      const choices = Object.fromEntries(
        choiceNames.map((name) => [name, options[typedChoices[name].option]]),
      );
      return await showPreview(command, `/v1/findings/${encodeURIComponent(code)}/plans`, {
        subject,
        ...choices,
      });
    }
    const stray = ['wait', ...choiceNames.map((name) => typedChoices[name].option)].find(
      (name) => name in options,
    );
    if (stray !== undefined)
      throw new MortarError('bad-input', `--${stray} requires the code of a finding; see 'mortar repair'`);
    await (await command.openRun()).showAll('/v1/repairs', repairList);
  });
}

const repairList: List<RepairView> = {
  fields: [
    { title: 'SEVERITY', words: severities, isRanked: true, value: ({ severity }) => severity },
    { title: 'CODE', names: 'code', value: ({ code }) => code },
    { title: 'SUBJECT', names: 'subject', value: ({ subject }) => subject },
    { title: 'PLAN', names: 'item', value: ({ plan }) => plan },
    { title: 'REPAIR', isText: true, value: ({ summary }) => summary },
  ],
  name: ({ code, subject }) => `${code} ${printable(subject)}`,
  empty: 'Nothing to repair. For findings that need other remedies: mortar health\n',
};

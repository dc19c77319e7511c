// `mortar completion SHELL` prints the completion for a shell. It calls `mortar complete LINE`, so all shells offer the same.
import { Argument } from 'commander';
import { type MortarCommand, oneOf } from '../mortar-command.ts';

const scripts = {
  bash: `# bash completion of mortar
_mortar() {
  local line=\${COMP_LINE:0:COMP_POINT} IFS=$'\\n'
  local begun=\${line##*[[:space:]]}
  mapfile -t COMPREPLY < <("\${COMP_WORDS[0]}" complete "$line" 2>/dev/null | cut -f 1)
  # Bash completes only what follows the last colon.
  [[ $begun != *:* ]] || COMPREPLY=("\${COMPREPLY[@]#"\${begun%:*}:"}")
}
complete -o default -F _mortar mortar
`,
  zsh: `#compdef mortar
_mortar() {
  local -a found
  found=("\${(@f)$("\${words[1]}" complete "\${(j: :)words[1,CURRENT]}" 2>/dev/null)}")
  found=("\${(@)found//:/\\\\:}")
  found=("\${(@)found/$'\\t'/:}")
  [[ -n "$found" ]] && _describe mortar found || _files
}
if [[ "\${funcstack[1]}" == _mortar ]]; then _mortar "$@"; else compdef _mortar mortar; fi
`,
  fish: `# fish completion of mortar
complete -c mortar -f -a '(mortar complete (commandline -cp | string collect) 2>/dev/null)'
complete -c mortar -l file -r -F
`,
} as const;

export function addCompletionCommand(program: MortarCommand): void {
  const shells = Object.keys(scripts) as (keyof typeof scripts)[];
  program
    .command('completion')
    .description('Print the completion for a shell (the packages install it)')
    .addArgument(oneOf(new Argument('<shell>', 'The shell'), shells))
    .action((shell: keyof typeof scripts) => program.terminal.write(scripts[shell]));
}

import { Argument, type Command, type Option } from 'commander';

import { outputTo } from '../output/output.js';
import type { GlobalOptions } from '../session/session.js';

/**
 * The scripts run raftctl to get completions, so an installed script still works after upgrades.
 */
const SCRIPTS: Readonly<Record<string, string>> = {
  bash: `_raftctl() {
  local words line=\${COMP_LINE:0:COMP_POINT}
  read -ra words <<<"$line"
  [[ $line == *' ' ]] && words+=('')
  COMPREPLY=($(raftctl completion bash -- "\${words[@]:1}" 2>/dev/null))
}
complete -o default -F _raftctl raftctl`,
  zsh: `_raftctl() {
  local -a found
  found=($(raftctl completion zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null))
  if (( $#found )); then compadd -- $found; else _files; fi
}
compdef _raftctl raftctl`,
  fish: `function __raftctl_complete
  set -l current (commandline -ct)
  raftctl completion fish -- (commandline -opc)[2..] "$current" 2>/dev/null | string match -rv '^$'
  or __fish_complete_path "$current"
end
complete -c raftctl -f -a '(__raftctl_complete)'`,
};

export function addCompletionCommand(program: Command, globals: () => GlobalOptions): void {
  program
    .command('completion')
    .description('print a shell completion script')
    .addArgument(new Argument('<SHELL>', 'the shell').choices(Object.keys(SCRIPTS)))
    .argument('[WORD...]', 'used by the script: print the completions of the last word')
    .action((shell: string, words: readonly string[]) => {
      const output = outputTo(globals().stdout, globals().output);
      const script = SCRIPTS[shell] ?? '';
      if (words.length === 0) return output.text({ script }, script);
      const current = words.at(-1) ?? '';
      const found = candidates(program, words).filter((word) => word.startsWith(current));
      return output.text({ completions: found }, found.join('\n'));
    });
}

function candidates(program: Command, words: readonly string[]): readonly string[] {
  let command = program;
  const options = [...program.options];
  let needsValue: Option | undefined;
  let position = 0;
  for (const word of words.slice(0, -1)) {
    const sub = command.commands.find((it) => it.name() === word || it.aliases().includes(word));
    if (needsValue !== undefined) needsValue = undefined;
    else if (word === '--') return [];
    else if (word.startsWith('-')) {
      needsValue = options.find((it) => it.required && (it.long === word || it.short === word));
    } else if (sub === undefined) position += 1;
    else {
      command = sub;
      options.unshift(...sub.options);
    }
  }
  if (needsValue !== undefined) return needsValue.argChoices ?? [];
  if (words.at(-1)?.startsWith('-')) {
    return [...options.flatMap(({ long, hidden }) => (hidden ? [] : (long ?? []))), '--help'];
  }
  const subcommands = command.createHelp().visibleCommands(command);
  return command.registeredArguments[position]?.argChoices ?? subcommands.map((it) => it.name());
}

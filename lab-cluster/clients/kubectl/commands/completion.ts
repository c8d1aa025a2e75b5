// `kubectl completion`: prints the script that guides tell learners to load into their shell.
import { completionScript } from '../../../base/text/commands/completion.ts';
import { defineCommand } from '../cli/command.ts';

const LOADER =
  '_init_completion() { :; }\nfor _script in /etc/bash_completion.d/*; do . "$_script"; done\nunset _script\n';

/** Simplified: of the package bash-completion, the computer has only the files that guides load or write. */
export const completionFiles = {
  '/etc/bash_completion': LOADER,
  '/etc/bash_completion.d/kubectl': completionScript('kubectl', 'bash'),
  '/usr/share/bash-completion/bash_completion': LOADER,
};

export const completion = defineCommand({
  name: 'completion',
  summary: 'Output shell completion code for bash',
  usage: 'SHELL',
  *run(ctx, { args: [shell] }) {
    if (shell === undefined) throw ctx.usageError('Shell not specified.');
    yield* ctx.print(completionScript('kubectl', shell));
  },
});

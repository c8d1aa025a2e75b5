// sh, ash, dash and bash: the shell.
import { runShell } from '../../shell/program.ts';
import { defineTool } from '../../tool.ts';

export const sh = defineTool({
  names: ['sh', 'ash', 'dash'],
  run: (process) => runShell(process, 'sh'),
});

export const bash = defineTool({
  names: ['bash'],
  run: (process) => runShell(process, 'bash'),
});

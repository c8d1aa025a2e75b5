// `kubectl options`: lists the global flags.
import { flagsIn } from '../cli/flags.ts';
import { defineCommand } from '../cli/command.ts';
import { globalFlags } from '../cli/global-flags.ts';
import { flagsText } from '../cli/help.ts';

export const options = defineCommand({
  name: 'options',
  summary: 'Print the flags that all commands accept',
  isHidden: true,
  run: (ctx) =>
    ctx.print(
      `The following options can be passed to any command:\n\n${flagsText(flagsIn(ctx.release, globalFlags))}\n\n`,
    ),
});

// Defines a helm command. Each command is listed in `commands/registry.ts`.
import type { ProgramCommand } from '../../../unix/command-program.ts';
import type { HelmContext } from './context.ts';
import type { HelmFlags } from './flags.ts';

export interface HelmCommand<F extends HelmFlags = HelmFlags> extends ProgramCommand<HelmContext, F> {
  /** What the terminal offers for each argument. Without an entry, it offers files. */
  readonly completes?: readonly ('releases' | 'files' | 'nothing')[];
  readonly subcommands?: readonly HelmCommand[];
}

export function defineHelmCommand<const F extends HelmFlags = Record<never, never>>(
  command: HelmCommand<F>,
): HelmCommand {
  return command as unknown as HelmCommand;
}

// Loads the other commands. The build replaces this file, so that they load at the first call
// (`scripts/lib/lazy-bundles.mjs`).
import { commands } from './other-commands.ts';

export function loadOtherCommands(): typeof commands {
  return commands;
}

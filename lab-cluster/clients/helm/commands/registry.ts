// The commands of helm.
import type { HelmCommand } from '../cli/command.ts';

export const helmCommands: readonly HelmCommand[] = [
  // Commands that need no cluster.
  // Commands for releases.
];

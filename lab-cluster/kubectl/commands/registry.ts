// All kubectl commands, in the order of kubectl's help. Subcommands are listed by their command.
import type { Command } from '../cli/command.ts';
import { get } from './get.ts';
import { options } from './options.ts';

export const commands: readonly Command[] = [
  // Basic commands
  get,
  // Deploying

  // Cluster management

  // Troubleshooting

  // Advanced commands

  // Settings

  // Other commands
  options,
];

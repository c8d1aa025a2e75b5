// All kubectl commands, in the order of kubectl's help. Subcommands are listed by their command.
import type { Command } from '../cli/command.ts';
import { attach } from './attach.ts';
import { cp } from './cp.ts';
import { debug } from './debug.ts';
import { exec } from './exec.ts';
import { get } from './get.ts';
import { logs } from './logs.ts';
import { options } from './options.ts';
import { portForward } from './port-forward.ts';
import { proxy } from './proxy.ts';

export const commands: readonly Command[] = [
  // Basic commands
  get,
  // Deploying

  // Cluster management

  // Troubleshooting
  logs,
  attach,
  exec,
  portForward,
  proxy,
  cp,
  debug,

  // Advanced commands

  // Settings

  // Other commands
  options,
];

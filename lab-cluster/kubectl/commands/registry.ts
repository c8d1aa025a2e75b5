// All kubectl commands, in the order of kubectl's help. Subcommands are listed by their command.
import type { Command } from '../cli/command.ts';
import { apply } from './apply.ts';
import { attach } from './attach.ts';
import { autoscale } from './autoscale.ts';
import { certificate } from './certificate.ts';
import { cp } from './cp.ts';
import { create } from './create.ts';
import { debug } from './debug.ts';
import { deleteCommand } from './delete.ts';
import { cordon, drain, uncordon } from './drain.ts';
import { exec } from './exec.ts';
import { expose } from './expose.ts';
import { get } from './get.ts';
import { annotate, label } from './label.ts';
import { logs } from './logs.ts';
import { options } from './options.ts';
import { patch } from './patch.ts';
import { portForward } from './port-forward.ts';
import { proxy } from './proxy.ts';
import { replace } from './replace.ts';
import { rollout } from './rollout.ts';
import { run } from './run.ts';
import { scale } from './scale.ts';
import { set } from './set.ts';
import { taint } from './taint.ts';

export const commands: readonly Command[] = [
  // Basic commands
  create,
  expose,
  run,
  set,
  deleteCommand,
  get,
  // Deploying
  rollout,
  scale,
  autoscale,

  // Cluster management
  certificate,
  cordon,
  uncordon,
  drain,
  taint,

  // Troubleshooting
  logs,
  attach,
  exec,
  portForward,
  proxy,
  cp,
  debug,

  // Advanced commands
  apply,
  patch,
  replace,

  // Settings
  label,
  annotate,

  // Other commands
  options,
];

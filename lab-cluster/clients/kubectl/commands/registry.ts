// All kubectl commands, in the order of kubectl's help. Subcommands are listed by their command.
import type { Command } from '../cli/command.ts';
import { apiResources } from './api-resources.ts';
import { apiVersions } from './api-versions.ts';
import { apply } from './apply.ts';
import { attach } from './attach.ts';
import { auth } from './auth.ts';
import { autoscale } from './autoscale.ts';
import { certificate } from './certificate.ts';
import { clusterInfo } from './cluster-info.ts';
import { completion } from './completion.ts';
import { config } from './config.ts';
import { cp } from './cp.ts';
import { create } from './create.ts';
import { debug } from './debug.ts';
import { deleteCommand } from './delete.ts';
import { describe } from './describe.ts';
import { diff } from './diff.ts';
import { cordon, drain, uncordon } from './drain.ts';
import { edit } from './edit.ts';
import { events } from './events.ts';
import { exec } from './exec.ts';
import { explain } from './explain.ts';
import { expose } from './expose.ts';
import { get } from './get.ts';
import { alpha, kuberc } from './kuberc.ts';
import { kustomize } from './kustomize.ts';
import { annotate, label } from './label.ts';
import { logs } from './logs.ts';
import { options } from './options.ts';
import { patch } from './patch.ts';
import { createPluginCommand } from './plugin.ts';
import { portForward } from './port-forward.ts';
import { proxy } from './proxy.ts';
import { replace } from './replace.ts';
import { rollout } from './rollout.ts';
import { run } from './run.ts';
import { scale } from './scale.ts';
import { set } from './set.ts';
import { taint } from './taint.ts';
import { top } from './top.ts';
import { version } from './version.ts';
import { wait } from './wait.ts';

export const commands: readonly Command[] = [
  // Basic commands
  create,
  expose,
  run,
  set,
  explain,
  get,
  edit,
  deleteCommand,

  // Deploying
  rollout,
  scale,
  autoscale,

  // Cluster management
  certificate,
  clusterInfo,
  top,
  cordon,
  uncordon,
  drain,
  taint,

  // Troubleshooting
  describe,
  logs,
  attach,
  exec,
  portForward,
  proxy,
  cp,
  auth,
  debug,
  events,

  // Advanced commands
  diff,
  apply,
  patch,
  replace,
  wait,
  kustomize,

  // Settings
  label,
  annotate,
  completion,

  // Other commands
  alpha,
  apiResources,
  apiVersions,
  config,
  kuberc,
  createPluginCommand(() => commands),
  version,
  options,
];

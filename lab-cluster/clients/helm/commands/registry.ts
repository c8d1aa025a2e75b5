// The commands of helm.
import type { HelmCommand } from '../cli/command.ts';
import { create } from './charts/create.ts';
import { dependency } from './charts/dependency.ts';
import { env } from './charts/env.ts';
import { packageCommand } from './charts/package.ts';
import { pull } from './charts/pull.ts';
import { repo } from './charts/repo.ts';
import { search } from './charts/search.ts';
import { show } from './charts/show.ts';
import { version } from './charts/version.ts';
import { lint } from './lint/lint.ts';
import { get } from './releases/get.ts';
import { install } from './releases/install.ts';
import { history, list } from './releases/list.ts';
import { rollback } from './releases/rollback.ts';
import { test } from './releases/run-tests.ts';
import { status } from './releases/status.ts';
import { template } from './releases/template.ts';
import { uninstall } from './releases/uninstall.ts';
import { upgrade } from './releases/upgrade.ts';

export const helmCommands: readonly HelmCommand[] = [
  // Commands that need no cluster.
  create,
  dependency,
  env,
  lint,
  packageCommand,
  pull,
  repo,
  search,
  show,
  version,
  // Commands for releases.
  get,
  history,
  install,
  list,
  rollback,
  status,
  template,
  test,
  uninstall,
  upgrade,
];

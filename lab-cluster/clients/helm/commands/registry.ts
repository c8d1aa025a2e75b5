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
];

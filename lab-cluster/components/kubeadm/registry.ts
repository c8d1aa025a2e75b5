// The subcommands of kubeadm, in the order of its help.
import { certs } from './commands/certs/certs.ts';
import { kubeconfig } from './commands/certs/kubeconfig.ts';
import { completion } from './commands/completion.ts';
import { config } from './commands/config.ts';
import { init } from './commands/init.ts';
import { join } from './commands/join.ts';
import { reset } from './commands/reset.ts';
import { token } from './commands/token.ts';
import { upgrade } from './commands/upgrade.ts';
import { version } from './commands/version.ts';
import type { Subcommand } from './subcommand.ts';

export const subcommands: readonly Subcommand[] = [
  certs,
  completion,
  config,
  init,
  join,
  kubeconfig,
  reset,
  token,
  upgrade,
  version,
];

// The tools with which an administrator looks after a node. `load-system-tools.ts` loads them when a user first runs
// one.
import { configzPage } from '../kubelet/configz-page.ts';
import { crictl } from './crictl/crictl.ts';
import { aaStatus } from './linux/aa-status.ts';
import { lsmod, modprobe } from './linux/modules.ts';
import { nsenter } from './linux/nsenter.ts';
import { runtimeProgram } from './linux/runtime-program.ts';
import { mkswap, swapoff, swapon } from './linux/swap.ts';
import { whereis } from './linux/whereis.ts';
import { journalctl } from './systemd/journalctl.ts';
import { power, service, systemctl } from './systemd/systemctl.ts';

export const systemTools = {
  aaStatus,
  configzPage,
  crictl,
  journalctl,
  lsmod,
  mkswap,
  modprobe,
  nsenter,
  power,
  runtimeProgram,
  service,
  swapoff,
  swapon,
  systemctl,
  whereis,
} as const;

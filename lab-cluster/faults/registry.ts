// Lists the faults, in the order of the menus.
import type { FaultKind } from './fault.ts';
import { cutLink } from './kinds/cut-link.ts';
import { expireCertificate } from './kinds/expire-certificate.ts';
import { fillDisk } from './kinds/fill-disk.ts';
import { kill } from './kinds/kill.ts';
import { losePackets } from './kinds/lose-packets.ts';
import { overload } from './kinds/overload.ts';
import { pause } from './kinds/pause.ts';
import { restart } from './kinds/restart.ts';
import { shiftClock } from './kinds/shift-clock.ts';
import { slowLink } from './kinds/slow-link.ts';
import { stopDns } from './kinds/stop-dns.ts';
import { stopRegistry } from './kinds/stop-registry.ts';
import { switchOff } from './kinds/switch-off.ts';
import { unplug } from './kinds/unplug.ts';

export const faultKinds: readonly FaultKind[] = [
  kill,
  pause,
  restart,
  switchOff,
  unplug,
  cutLink,
  slowLink,
  losePackets,
  fillDisk,
  shiftClock,
  overload,
  stopRegistry,
  stopDns,
  expireCertificate,
];

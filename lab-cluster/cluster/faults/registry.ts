// Lists the faults, in the order of the menus.
import type { FaultKind } from './fault.ts';
import { corruptLog } from './kinds/corrupt-log.ts';
import { cutLink } from './kinds/cut-link.ts';
import { expireCertificate } from './kinds/expire-certificate.ts';
import { fillDisk } from './kinds/fill-disk.ts';
import { kill } from './kinds/kill.ts';
import { losePackets } from './kinds/lose-packets.ts';
import { loseQuorum } from './kinds/lose-quorum.ts';
import { overload } from './kinds/overload.ts';
import { pause } from './kinds/pause.ts';
import { restart } from './kinds/restart.ts';
import { restoreBackup } from './kinds/restore-backup.ts';
import { shiftClock } from './kinds/shift-clock.ts';
import { slowDisk } from './kinds/slow-disk.ts';
import { slowLink } from './kinds/slow-link.ts';
import { stopDns } from './kinds/stop-dns.ts';
import { stopLeader } from './kinds/stop-leader.ts';
import { stopMember } from './kinds/stop-member.ts';
import { stopRegistry } from './kinds/stop-registry.ts';
import { switchOff } from './kinds/switch-off.ts';
import { tearLog } from './kinds/tear-log.ts';
import { unplug } from './kinds/unplug.ts';
import { failProgram } from './kinds/fail-program.ts';
import { hangProgram } from './kinds/hang-program.ts';
import { killProgram } from './kinds/kill-program.ts';
import { leakMemory } from './kinds/leak-memory.ts';
import { slowRules } from './kinds/slow-rules.ts';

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
  slowDisk,
  shiftClock,
  stopMember,
  stopLeader,
  loseQuorum,
  corruptLog,
  tearLog,
  restoreBackup,
  overload,
  stopRegistry,
  stopDns,
  expireCertificate,
  failProgram,
  hangProgram,
  leakMemory,
  killProgram,
  slowRules,
];

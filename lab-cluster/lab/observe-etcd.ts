// Reads the members of etcd outside simulated time: their roles and logs for views, and their rows in the picture.
import { type EtcdView, roleAt, viewMembers } from '../etcd/members-view.ts';
import type { Kernel } from '../sim/kernel.ts';
import type { Micros } from '../sim/sim.ts';
import type { ComponentRow, EtcdMemberRow } from '../view/picture-types.ts';
import { type Machines, memberName } from './machines.ts';

export interface EtcdParts {
  readonly kernel: Kernel;
  readonly machines: Machines;
}

const LOG_CELLS = 10;

export function viewEtcd({ kernel, machines }: EtcdParts): EtcdView {
  let paused: readonly string[] | undefined;
  return viewMembers({
    machines: machines.etcd,
    nameOn: memberName,
    connects: (a, b) => kernel.connects(a, b),
    isPaused: (process) => (paused ??= kernel.processes().flatMap(({ name, isPaused }) => (isPaused ? [name] : []))).includes(process),
  });
}

interface Instant {
  /** Undefined means now. */
  readonly timeUs: Micros | undefined;
  readonly revision: number;
  readonly components: readonly ComponentRow[];
}

/** Simplified: a picture of the past has today's members, and shows that a member had every revision that it has now. */
export function etcdRows(parts: EtcdParts, { timeUs, revision, components }: Instant): readonly EtcdMemberRow[] {
  const first = Math.max(1, revision - LOG_CELLS + 1);
  return viewEtcd(parts).members.map((member) => {
    const { name } = member;
    const machine = parts.machines.etcd.find((each) => each.name === member.machine);
    const then = timeUs === undefined ? member : machine && roleAt(machine, timeUs);
    const isUp = timeUs === undefined || components.some((row) => row.name === name && row.up);
    const role = then === undefined || !isUp ? 'down' : then.role === 'learner' ? 'follower' : then.role;
    const index = Math.min(revision, member.revision);
    const log = Array.from({ length: revision - first + 1 }, (_, at) => ({ revision: first + at, replicated: first + at <= index }));
    return { name, role, term: then?.term ?? 0, index, log };
  });
}

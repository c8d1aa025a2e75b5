// Reads the members of etcd outside simulated time: their roles and logs for views, and their rows in the picture.
import { dataOf, runningNode } from '../../components/etcd/data.ts';
import { memberAt } from '../../components/etcd/member-past.ts';
import { type EtcdView, viewMembers } from '../../components/etcd/members-view.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { EtcdMemberRow } from '../../explain/view-model/etcd-types.ts';
import type { ClusterPicture } from '../../explain/view-model/picture-types.ts';
import { type Machines, memberName } from '../wiring/machines.ts';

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
    isPaused: (process) =>
      (paused ??= kernel.processes().flatMap(({ name, isPaused }) => (isPaused ? [name] : []))).includes(process),
  });
}

/** A text that changes with the roles, logs and alarms of the members, which also change without a new revision. */
export function etcdSignature({ machines }: EtcdParts): string {
  let text = '';
  for (const machine of machines.etcd) {
    const data = dataOf(machine);
    const node = data && runningNode(data);
    text += ` ${node?.role} ${node?.term} ${data?.state.alarms.length}`;
    if (machines.etcd.length > 1) text += ` ${data?.applied} ${data?.wal.stored.entries.length}`;
  }
  return text;
}

type EtcdPicture = Pick<ClusterPicture, 'etcd' | 'etcdStatus'>;

export function etcdNow(parts: EtcdParts, revision: number): EtcdPicture {
  const { members, entries, voters, quorum, reachable, alarms } = viewEtcd(parts);
  const etcd = members.map(({ name, machine, role, term, absence, revision: own }): EtcdMemberRow => {
    const index = Math.min(revision, own);
    const log = members.length === 1 ? logUpTo(index, revision) : entries.map(({ holders }) => holders.includes(name));
    return { name, host: machine, role, term, index, log, ...(absence && { absence }) };
  });
  return { etcd, etcdStatus: { voters, quorum, available: reachable, alarms } };
}

/** Simplified: it lacks the members that were removed since, and entries that were never committed. */
export function etcdAt(parts: EtcdParts, timeUs: Micros, revisionAt: (timeUs: Micros) => number): EtcdPicture {
  const revision = revisionAt(timeUs);
  const all = viewEtcd(parts).members.map((member) => {
    const machine = parts.machines.etcd.find(({ name }) => name === member.machine);
    return { member, past: machine && memberAt(machine, timeUs) };
  });
  // The others have joined later. Before the first start, the picture shows all members as down.
  const started = all.filter(({ past }) => past !== undefined);
  const members = started.length === 0 ? all : started;
  const etcd = members.map(({ member, past }): EtcdMemberRow => {
    const index = Math.min(
      member.revision,
      past?.lacksFromUs === undefined ? revision : revisionAt(past.lacksFromUs - 1),
    );
    const role = past?.isRunning === true ? past.role : 'down';
    return {
      name: member.name,
      host: member.machine,
      role,
      term: past?.term ?? 0,
      index,
      log: logUpTo(index, revision),
    };
  });
  const voters = members.filter(({ past }) => past?.role !== 'learner');
  const available = voters.filter(({ past }) => past?.isRunning).length;
  return { etcd, etcdStatus: { voters: voters.length, quorum: (voters.length >> 1) + 1, available, alarms: [] } };
}

/** The cells of a member that has the revisions up to `own`. */
function logUpTo(own: number, newest: number): readonly boolean[] {
  const length = Math.min(LOG_CELLS, newest);
  return Array.from({ length }, (_, at) => newest - length + 1 + at <= own);
}

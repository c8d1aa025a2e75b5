// The members of etcd as they are now: roles, indexes, the end of the log, quorum and alarms, and each member's size and log lines.
import { dataOf } from '../../etcd/data.ts';
import { journalOf } from '../../etcd/server-log.ts';
import { viewEtcd } from '../../lab/observe-etcd.ts';
import { defineMethod } from './method.ts';

export const etcdMembers = defineMethod({
  name: 'etcdMembers',
  params: {},
  run: ({ cluster: { parts } }) => {
    const view = viewEtcd(parts);
    const members = view.members.map((member) => {
      const machine = parts.machines.etcd.find(({ name }) => name === member.machine);
      const sizeBytes = (machine && dataOf(machine))?.state.space.fileBytes ?? 0;
      return { ...member, sizeBytes, logLines: [...((machine && journalOf(machine))?.lines ?? [])] };
    });
    return { ...view, members };
  },
});

// The sentences and repairs for the troubles of a member of etcd. Each `because` follows the member's name.
import { harmful, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import type { MemberView } from '../../../components/etcd/members-view.ts';
import { defineCauses } from '../diagnosis.ts';

const FORM_NEW_CLUSTER = safe('', 'kubelab fault backup now; kubelab fault apply restore-backup now');
const RECONNECT = safe('Restore its links, or resume its process');

export const memberCauses = defineCauses({
  removed: ({ name }: { name: string }) => ({
    because: 'is not a member of the cluster',
    next: safe(`${addAgain(name)}, then start it again`),
  }),
  noMachine: ({ id, canHaveQuorum }: { id: string; canHaveQuorum: boolean }) => ({
    because: 'was added, but no machine runs it',
    next: canHaveQuorum ? safe('', `etcdctl member remove ${id}`) : FORM_NEW_CLUSTER,
  }),
  machineOff: ({ host }: { host: string }) => ({
    because: `is down, because ${host} is switched off`,
    next: safe('', `kubelab machine ${host} on`),
  }),
  exited({ member, isFull, voters }: { member: MemberView; isFull: boolean; voters: number }) {
    const replace =
      voters === 1
        ? harmful('deletes-data', 'Restore a backup, which loses all later writes')
        : safe(`Replace it: etcdctl member remove ${member.id}, then ${addAgain(member.name)}`);
    return {
      because: `has exited: ${member.failure}`,
      next: isFull ? safe(`Free up disk space on ${member.machine}`) : replace,
    };
  },
  starting: () => ({ because: 'is starting', next: NO_ADVICE }),
  down: ({ member, error, isDaemon }: { member: MemberView; error: string | undefined; isDaemon: boolean }) => ({
    because: error === undefined ? 'is down' : `does not start: ${error}`,
    next: isDaemon
      ? safe('', `kubelab component ${member.name} start`)
      : safe(`Check its static pod: /etc/kubernetes/manifests/etcd.yaml on ${member.machine}`),
  }),
  paused: () => ({ because: 'is paused', next: RECONNECT }),
  cutOff: ({ hosts }: { hosts: readonly string[] }) => ({
    because: `cannot reach ${hosts.join(', ')}`,
    next: RECONNECT,
  }),
  slowDisk: ({ member, syncDelayUs }: { member: MemberView; syncDelayUs: number }) => ({
    because: `${stateOf(member)}, but each write to its disk takes ${syncDelayUs / 1000} ms longer`,
    next: safe(`Repair the disk of ${member.machine}`),
  }),
});

function addAgain(name: string): string {
  return `etcdctl member add ${name} --peer-urls=https://${name}:2380 (on a node, also delete its data folder)`;
}

export function stateOf({ role, term, appliedIndex }: MemberView): string {
  return `is ${role === 'leader' ? 'the' : 'a'} ${role} in term ${term}, and has applied entry ${appliedIndex}`;
}

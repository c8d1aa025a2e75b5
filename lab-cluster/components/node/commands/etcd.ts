// `etcdctl` and `etcdutl` on a node, and in pods that use the node's network.
import { machineRelease } from '../../../api/shared/releases/process-release.ts';
import { etcdVersionOf } from '../../../api/shared/releases/release.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { loadEtcdApi } from '../../etcd-api/load-etcd-api.ts';
import { clusterPkiOf } from '../../kubeadm/pki/cluster-pki.ts';
import { readHostFile } from '../host-reader.ts';
import type { NodeCommand } from './command.ts';

type NodeOfMember = (member: string) => Machine | undefined;

const MEMBER_NODES = 'etcd/nodes';

/** Tells the etcdctl of a machine on which nodes the members run. */
export function setMemberNodes(machine: Machine, nodeOf: NodeOfMember): void {
  machine.disk.set(MEMBER_NODES, nodeOf);
}

export const etcdctl: NodeCommand =
  ({ sim, client }) =>
  (process) => {
    const { runEtcdctl, openCall } = loadEtcdApi();
    const ctx = client ?? { span: sim.startedBy.span, background: true };
    return runEtcdctl(process, {
      version: etcdVersionOf(machineRelease(sim.machine)),
      open: (start, receive) => openCall(sim, ctx, start, receive),
      localMember: () => sim.machine.address,
      authority: () => clusterPkiOf(sim.machine).authority('etcd/ca').certificate,
      localCertificate() {
        const read = readHostFile(sim.machine, '/etc/kubernetes/pki/etcd/server.crt');
        return read.ok ? read.value : '';
      },
      nodeOf: (member) => (sim.machine.disk.get(MEMBER_NODES) as NodeOfMember | undefined)?.(member),
    });
  };

export const etcdutl: NodeCommand =
  ({ sim }) =>
  (process) =>
    loadEtcdApi().runEtcdutl(process, etcdVersionOf(machineRelease(sim.machine)));

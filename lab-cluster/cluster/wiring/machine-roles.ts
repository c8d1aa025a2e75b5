// Lets a node run the control plane, or no longer, when kubeadm has changed its files.
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { stampResourceVersion } from '../../components/apiserver/storage/storage.ts';
import { dataOf, newestData } from '../../components/etcd/data.ts';
import { restoreMember, wipeMember } from '../../components/etcd/restore.ts';
import { stateFrom } from '../../components/etcd/saved-data.ts';
import type { Surroundings } from '../../components/kubeadm/installed/surroundings.ts';
import { hostReader } from '../../components/node/host-reader.ts';
import { STATIC_POD_PATH } from '../../components/node/pod-volumes.ts';
import { shareFiles } from '../presets/shared-files.ts';
import type { NetworkSources } from './cluster-network.ts';
import { memberAddress } from './control-plane-programs.ts';
import { machineFactsOf } from '../../components/node/node-size.ts';
import { forgetDataFolders, NO_DATA } from './etcd-folder.ts';
import { JOINS_ETCD, type Machines, memberName } from './machines.ts';

export function surroundingsFor(sources: NetworkSources, machine: Machine): Surroundings {
  const { machines } = sources;
  const { cpus, memoryBytes } = machineFactsOf(machine);
  const others = (): readonly Machine[] =>
    machines.controlPlanes.filter((other) => other !== machine && isControlPlane(machines, other));
  return {
    cpus,
    memoryBytes,
    member: memberName(machine),
    otherControlPlanes: others,
    otherMembers: () =>
      others()
        .filter((other) => machines.etcd.includes(other))
        .map(memberAddress),
    updateRole: () => (isControlPlane(machines, machine) ? promote : demote)(sources, machine),
    whyNoControlPlane(which) {
      const [other] = others();
      if (which === 'further') {
        const isPossible = machines.isBare || machines.loadBalancer !== undefined;
        return isPossible
          ? undefined
          : 'kubelab simulates a further control-plane node only with the presets bare, stacked and external';
      }
      if (other === undefined || machines.controlPlanes.includes(machine)) return undefined;
      return `kubelab does not simulate a second cluster, and ${other.name} runs a control plane already. Use kubeadm join here, or start a cluster with the preset bare`;
    },
  };
}

/**
 * Whether the machine's files are those of a control plane. An administrator may have moved the manifests away for a
 * while.
 */
function isControlPlane({ nodes }: Machines, machine: Machine): boolean {
  if (!nodes.includes(machine)) return true;
  const files = hostReader(machine);
  const hasManifest = files
    .list(STATIC_POD_PATH)
    .some((name) => name === 'kube-apiserver.yaml' || name === 'etcd.yaml');
  return hasManifest || files.list('/etc/kubernetes').includes('controller-manager.conf');
}

/** False while the machines are bare, and after the last control-plane node was reset. */
export function hasControlPlane(machines: Machines): boolean {
  return machines.controlPlanes.some((machine) => isControlPlane(machines, machine));
}

export function hasJoined(machine: Machine): boolean {
  return hostReader(machine).list('/etc/kubernetes').includes('kubelet.conf');
}

/**
 * Gives the machine an etcd without keys, as a new cluster. So observers and saves have a store also while no control
 * plane exists.
 * Simplified: the revision never goes back.
 */
export function emptyEtcd({ etcd }: Machines, machine: Machine, nowUs: Micros): void {
  const old = newestData(etcd);
  const state = stateFrom({ ...NO_DATA, revision: (old?.state.store.revision ?? 0) + 1 }, stampResourceVersion, nowUs);
  const name = memberName(machine);
  restoreMember(machine, state, { name, initialCluster: [name], generation: (old?.roster.generation ?? -1) + 1 });
}

function promote({ kernel, machines }: NetworkSources, machine: Machine): void {
  if (machines.controlPlanes.includes(machine)) return;
  const isFirst = !hasControlPlane(machines);
  const { controlPlane: earlier, controlPlanes, etcd } = machines;
  machines.setControlPlanes([...controlPlanes, machine]);
  shareFiles(machines);
  if (!isFirst) return void machine.disk.set(JOINS_ETCD, true);
  if (etcd.includes(machine)) emptyEtcd(machines, machine, kernel.nowUs);
  wipeMember(earlier);
  machines.setControlPlanes([machine]);
}

/** The list keeps its last machine, whose disk has what a cluster saves. */
function demote({ kernel, machines }: NetworkSources, machine: Machine): void {
  const { controlPlanes, etcd } = machines;
  if (!controlPlanes.includes(machine)) return;
  forgetDataFolders(machine);
  machine.disk.delete(JOINS_ETCD);
  if (controlPlanes.length === 1) {
    if (etcd.includes(machine) && dataOf(machine) !== undefined) emptyEtcd(machines, machine, kernel.nowUs);
    return;
  }
  shareFiles(machines);
  wipeMember(machine);
  machines.setControlPlanes(controlPlanes.filter((other) => other !== machine));
}

// Explains the commands and paths that tutorials expect and the computer lacks. Many tutorials assume a shell on the
// control plane.
import type { Service } from '../../api/core/service/types.ts';
import { isInRange } from '../../base/sim/address.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { arpAnswers } from '../../components/network/arp.ts';
import { LOCAL_RANGE } from '../../components/network/router.ts';
import { baseCommands } from '../../components/node/images/base-commands.ts';
import { loadPrograms } from '../../unix/load-programs.ts';
import type { GapNotes } from '../../unix/system/gap-notes.ts';
import { type ComputerLink, isUsersCluster, machinesOf } from './computer-link.ts';

const NODE_COMMANDS =
  `aa-status apparmor_parser apparmor_status apt-cache apt-mark containerd cri-dockerd crio ctr dockerd dpkg halt journalctl kubeadm
kubelet lsmod mkswap modprobe nerdctl nsenter poweroff reboot rmmod service shutdown swapoff swapon systemctl`.split(
    /\s/,
  );
const NODE_PATH =
  /^\/(?:etc\/(?:apparmor\.d|apt|cni|containerd|crictl\.yaml|crio|default\/kubelet|fstab|kubernetes|modules-load\.d|os-release|sysctl\.(?:conf|d)|systemd)|opt\/cni|(?:usr\/)?lib\/systemd|(?:var\/)?run\/(?:containerd|flannel)|var\/lib\/(?:containerd|etcd|kubelet)|var\/log\/(?:containers|kubernetes|pods|syslog))(?=\/|$)/;

export function computerGapNotes(link: ComputerLink): GapNotes {
  return {
    onRejection: loadPrograms().noteOnRejection,
    onCommand(name) {
      if (NODE_COMMANDS.includes(name))
        return `${name} runs on the nodes, and this is your computer. ${loginAdvice(link)}`;
      if (name === 'vagrant') return `vagrant is not simulated, and the nodes already run. ${loginAdvice(link)}`;
      const isUsual = name.length > 2 && (baseCommands.debian.has(name) || baseCommands.busybox.has(name));
      const note = loadPrograms().noteOnProgram(name, 'computer');
      return (
        note ??
        (isUsual
          ? `${name} is not simulated. Use another tool, or skip this step.`
          : loadPrograms().noteOnUnlistedProgram(name))
      );
    },
    onPath(path) {
      const [folder] = NODE_PATH.exec(path) ?? [];
      return folder && `${folder} is on the nodes, and this is your computer. ${loginAdvice(link)}`;
    },
  };
}

/** Tutorials give MetalLB the addresses of their own network. */
export function noteOnAddress(link: ComputerLink, address: string): string | undefined {
  if (machinesOf(link)?.nodes.some((node) => arpAnswers(node).has(address)) !== true || isInRange(address, LOCAL_RANGE))
    return undefined;
  const origin = connectingNode(link);
  const other = isUsersCluster(link)
    ? '\nkubelab: with the preset cka, this terminal connects from the control plane, as in many courses.'
    : '';
  const advice = origin === undefined ? `${loginAdvice(link)}${other}` : `This terminal connects from ${origin.name}.`;
  return `MetalLB's address ${address} is outside the machines' network ${LOCAL_RANGE}, so only nodes and pods reach it. ${advice}`;
}

/** Docker Desktop opens node ports and the ports of load balancers on localhost. */
export function noteOnLocalPort(link: ComputerLink, port: number): string | undefined {
  const [node] = machinesOf(link)?.nodes ?? [];
  if (node === undefined || !isUsersCluster(link)) return undefined;
  for (const { metadata, spec } of link.cluster.parts.store.listAt<Service>('services')) {
    const nodePort = spec.ports?.find(
      (each) => each.nodePort === port || (spec.type === 'LoadBalancer' && each.port === port),
    )?.nodePort;
    if (nodePort !== undefined)
      return `unlike Docker Desktop, this cluster does not open this port on localhost. For the Service ${metadata.name}, use ${node.address}:${nodePort}.`;
  }
  return undefined;
}

/** The node on which the terminal's connections start. Undefined if they come from outside the cluster. */
export function connectingNode(link: ComputerLink): Machine | undefined {
  const machines = machinesOf(link);
  return machines?.preset.connectsFromControlPlane === true ? machines.controlPlane : undefined;
}

export function loginAdvice(link: ComputerLink): string {
  const machines = machinesOf(link);
  const [first] = machines?.nodes ?? [];
  if (machines === undefined || first === undefined) return 'Log in first: ssh NODE';
  if (machines.nodes.includes(machines.controlPlane)) return `Log in first: ssh ${machines.controlPlane.name}`;
  return `Log in first: ssh ${first.name}. To reach the control plane, start a cluster with the preset kubeadm.`;
}

// Explains the commands and paths that tutorials expect and the computer lacks. Many tutorials assume a shell on the
// control plane.
import { isInRange } from '../../base/sim/address.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Visit } from '../../cluster/inputs/visits.ts';
import { publishedPort } from '../../cluster/observe/outside-ports.ts';
import { arpAnswers } from '../../components/network/arp.ts';
import { LOCAL_RANGE } from '../../components/network/router.ts';
import { baseCommands } from '../../components/node/images/base-commands.ts';
import { loadPrograms } from '../../unix/load-programs.ts';
import type { Process } from '../../unix/program.ts';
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

/** A pipe or a file would swallow a note that comes only once. */
export function showsErrors(process: Process | undefined): boolean {
  const errors = process?.descriptors.get(2);
  return errors?.isTerminal === true || errors?.isScriptOutput === true;
}

/**
 * The Service that Docker Desktop would open on this port of localhost. Many courses rely on that. Lessons and exams
 * teach what holds on every cluster, so they have no such ports.
 */
export function dockerDesktopPort(link: ComputerLink, port: number): Visit | undefined {
  return machinesOf(link) === undefined || !isUsersCluster(link) ? undefined : publishedPort(link.cluster.parts, port);
}

export function noteOnOpenPort(port: number, { service, to }: Visit): string {
  return `localhost:${port} leads to the Service ${nameIn(service)}, as on Docker Desktop. On most other clusters, you would use an address such as ${to.address}:${to.port}, or kubectl port-forward.`;
}

export function noteOnClosedPort({ service, to }: Visit): string {
  return `unlike Docker Desktop, this cluster does not open this port on localhost. For the Service ${nameIn(service)}, use ${to.address}:${to.port}.`;
}

function nameIn(key: string): string {
  return key.slice(key.indexOf('/') + 1);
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

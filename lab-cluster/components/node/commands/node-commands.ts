// The commands of a node that Kubernetes' components and its container runtime bring. They read the machine's real
// state.
import type { Bytes, Program, System } from '../../../unix/program.ts';
import type { CommandHost, NodeCommand } from './command.ts';
import type { RuntimeProduct } from '../runtime/products/product.ts';
import { appArmorParser } from './apparmor-parser.ts';
import { ctr } from './ctr.ts';
import { dockerLike } from './docker.ts';
import { etcdctl, etcdutl } from './etcd.ts';
import { kubeadm, packageTools } from './kubeadm.ts';
import { kubelet } from './kubelet.ts';
import { loadSystemTools } from './load-system-tools.ts';
import { remoteLogin } from './remote-login.ts';

const systemTool =
  (name: Exclude<keyof ReturnType<typeof loadSystemTools>, 'configzPage'>): NodeCommand =>
  (host) =>
    loadSystemTools()[name](host);

/** Every node has these. */
const SYSTEM_COMMANDS: Readonly<Record<Bytes, NodeCommand>> = {
  crictl: systemTool('crictl'),
  halt: systemTool('power'),
  journalctl: systemTool('journalctl'),
  lsmod: systemTool('lsmod'),
  mkswap: systemTool('mkswap'),
  modprobe: systemTool('modprobe'),
  nsenter: systemTool('nsenter'),
  poweroff: systemTool('power'),
  reboot: systemTool('power'),
  rmmod: systemTool('modprobe'),
  scp: remoteLogin,
  service: systemTool('service'),
  shutdown: systemTool('power'),
  ssh: remoteLogin,
  swapoff: systemTool('swapoff'),
  swapon: systemTool('swapon'),
  systemctl: systemTool('systemctl'),
  whereis: systemTool('whereis'),
};

const NODE_COMMANDS: Readonly<Record<Bytes, NodeCommand>> = {
  ...SYSTEM_COMMANDS,
  'aa-status': systemTool('aaStatus'),
  apparmor_status: systemTool('aaStatus'),
  containerd: systemTool('runtimeProgram'),
  crio: systemTool('runtimeProgram'),
  dockerd: systemTool('runtimeProgram'),
  apparmor_parser: appArmorParser,
  etcdctl,
  etcdutl,
  kubeadm,
  ...packageTools,
  kubelet,
  ctr,
  docker: dockerLike(true),
  nerdctl: dockerLike(false),
  podman: dockerLike(false),
};

/** Those that a node has: each container runtime brings its own. */
export function commandsOf({ clients, securityModule }: RuntimeProduct): readonly Bytes[] {
  return [
    'kubeadm',
    'kubectl',
    ...Object.keys(SYSTEM_COMMANDS),
    ...clients,
    ...(securityModule === 'AppArmor' ? ['aa-status', 'apparmor_parser', 'apparmor_status'] : []),
  ];
}

/** The programs by what their files contain. */
export function nodeCommands(hostOf: (system: System) => CommandHost): ReadonlyMap<Bytes, Program> {
  return new Map(
    Object.entries(NODE_COMMANDS).map(([name, command]) => [
      name,
      (process) => command(hostOf(process.system))(process),
    ]),
  );
}

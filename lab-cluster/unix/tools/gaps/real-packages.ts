// Words the note on a package that kubelab lacks.
import type { Bytes, Process } from '../../program.ts';
import { noteOnProgram } from './real-programs.ts';

const REAL =
  `apache2 apparmor-utils auditd bridge-utils build-base build-essential chrony cron default-jdk docker-ce docker-ce-cli
docker.io ebtables golang golang-go haproxy httpd ipset iptables ipvsadm keepalived lsb-release lvm2 mysql-server nfs-common nfs-kernel-server
nfs-utils nodejs open-iscsi openssh-client openssh-server psmisc py3-pip python3-pip python3-venv snapd sudo sysstat util-linux yum-utils`.split(
    /\s/,
  );
const OF_NODES = 'containerd cri-dockerd cri-tools etcd-client kubeadm kubelet kubernetes-cni'.split(' ');

/** The line that follows the package manager's error. */
export function noteOnPackage({ files }: Process, name: Bytes): Bytes {
  // A real apt needs Docker's repository for it, and so does the apt of a node.
  if (name === 'containerd.io') return '';
  const lacking = `kubelab: the package ${name} is not simulated`;
  if (['/usr/bin', '/usr/local/bin'].some((folder) => files.facts(`${folder}/${name}`).ok))
    return `${lacking}, but its command is already there. Install the other packages without it.\n`;
  if (OF_NODES.includes(name)) return `${lacking} here. Log in to a node with ssh, and install it there.\n`;
  if (isRealPackage(name)) return `${lacking}. Try to continue without it.\n`;
  return `kubelab: most packages are not simulated. If the name ${name} is right, try to continue without it.\n`;
}

/** Distributions have it, so its name is not a typing mistake. */
export function isRealPackage(name: Bytes): boolean {
  return !OF_NODES.includes(name) && (REAL.includes(name) || noteOnProgram(name, 'node') !== undefined);
}

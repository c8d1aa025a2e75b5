// Makes the logins of one command one action, such as those of scp, or of `kind load` on each node.
import type { ActionMark } from '../../api/shared/requests/action-mark.ts';
import type { Process } from '../../unix/program.ts';
import type { ComputerLink } from './computer-link.ts';

export function withNamedLogins(link: ComputerLink, current: () => Process | undefined): ComputerLink {
  const marks = new WeakMap<Process, ActionMark>();
  const login: ComputerLink['login'] = (wanted, receiver) => {
    const process = current();
    if (process === undefined) return link.login(wanted, receiver);
    const mark = marks.get(process) ?? {
      id: `${Math.floor(link.dateMs).toString(36)}.${process.pid}`,
      ...nameOf(process),
    };
    marks.set(process, mark);
    return link.login({ ...wanted, mark }, receiver);
  };
  return Object.create(link, { login: { value: login }, wrapped: { value: link.wrapped ?? link } }) as ComputerLink;
}

/** The phases of `kubeadm init` that start a part of Kubernetes. */
const ADDED_PARTS = new Map([
  ['etcd local', 'etcd'],
  ['control-plane apiserver', 'API server'],
  ['control-plane controller-manager', 'controller manager'],
  ['control-plane scheduler', 'scheduler'],
  ['addon kube-proxy', 'kube-proxy'],
  ['addon coredns', 'CoreDNS'],
]);

function nameOf(process: Process): Pick<ActionMark, 'command' | 'subject'> {
  const [, phase = ''] = /\bkubeadm init phase (\S+ \S+)/.exec(process.argv.join(' ')) ?? [];
  const subject = ADDED_PARTS.get(phase);
  return subject === undefined ? { command: commandOf(process) } : { command: 'add', subject };
}

function commandOf({ argv: [path = '', word = ''] }: Process): string {
  const program = path.replace(/.*\//, '');
  return (program === 'minikube' || program === 'kind') && /^[a-z]+$/.test(word) ? `${program} ${word}` : program;
}

// `running`: a process of the cluster runs.
import { defineCheck } from '../check.ts';

export const running = defineCheck({
  key: 'running',
  read: (reader) => reader.requiredText('running') ?? '',
  test(process, { cluster }, words) {
    // `etcd` stands for any of its members, and `kube-scheduler` for its instance on any control-plane node.
    const isMeant = (name: string): boolean =>
      [name, name.replace(/(?<=^etcd)-\d+$|\/control-plane(?:-\d+)?$/, '')].includes(process);
    const holds = cluster.parts.kernel.processes().some(({ name, up }) => up && isMeant(name));
    const [actual, wanted] = holds ? ['running', 'stopped'] : ['not running', words.wanted ?? 'running'];
    const [program, node = cluster.parts.machines.controlPlane.name] = process.split('/');
    const suspect =
      program === 'kubelet' || program === 'containerd' ? `nodes/${node}` : `pods/kube-system/${program}-${node}`;
    return {
      holds,
      text: `${process} ${holds ? 'runs' : 'does not run'}.`,
      miss: { about: process, wanted, actual, suspect },
    };
  },
});

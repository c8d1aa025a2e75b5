// Explains a command that fails because the nodes of a tutorial have other names.
import type { Task } from '../../base/sim/sim.ts';
import { listed } from '../../base/text/phrases.ts';
import type { Process } from '../../unix/program.ts';
import type { Machines } from '../wiring/machines.ts';

/** The nodes of popular courses, also in `node/NAME` and `USER@NAME:PATH`. */
const COURSE_NODE = /^(?:(?:no|nodes?)\/|\w+@)?(controlplane|node0\d|kube-control-plane|kube-worker-\d)(?::|$)/;

export function* namingNodes(process: Process, machines: Machines | undefined, command: Task<number>): Task<number> {
  const code = yield* command;
  const [name] = code === 0 ? [] : process.argv.flatMap((word) => COURSE_NODE.exec(word)?.[1] ?? []);
  if (name === undefined || machines === undefined || machines.nodes.some((node) => node.name === name)) return code;
  const names = listed(machines.nodes.map((node) => node.name));
  const needsPreset = name.endsWith('plane') && !machines.nodes.includes(machines.controlPlane);
  const advice = needsPreset ? ' To reach the control plane, start a cluster with the preset kubeadm.' : '';
  yield* process.complain(`kubelab: some courses have a node named ${name}, but this cluster has ${names}.${advice}\n`);
  return code;
}

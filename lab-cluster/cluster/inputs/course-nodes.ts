// Explains a command that fails because the nodes of a tutorial have other names.
import type { Task } from '../../base/sim/sim.ts';
import { listed } from '../../base/text/phrases.ts';
import type { Process } from '../../unix/program.ts';
import type { Machines } from '../wiring/machines.ts';

/** The nodes of popular courses, also in `node/NAME` and `USER@NAME:PATH`. */
const COURSE_NODE = /^(?:(?:no|nodes?)\/|\w+@)?(controlplane|node0\d|kube-control-plane|kube-worker-\d)(?::|$)/;

/** `mayReplace`: whether the user can choose another cluster. */
export function* namingNodes(
  process: Process,
  machines: Machines | undefined,
  command: Task<number>,
  mayReplace?: () => boolean,
): Task<number> {
  const code = yield* command;
  const [name] = code === 0 ? [] : process.argv.flatMap((word) => COURSE_NODE.exec(word)?.[1] ?? []);
  if (name === undefined || machines === undefined || machines.nodes.some((node) => node.name === name)) return code;
  const names = listed(machines.nodes.map((node) => node.name));
  const needsPreset = name.endsWith('plane') && !machines.nodes.includes(machines.controlPlane);
  const usual = needsPreset ? ' To reach the control plane, start a cluster with the preset kubeadm.' : '';
  const advice = !name.startsWith('kube-') && mayReplace?.() === true ? presetAdvice(machines) : usual;
  yield* process.complain(`kubelab: some courses have a node named ${name}, but this cluster has ${names}.${advice}\n`);
  return code;
}

function presetAdvice({ preset }: Machines): string {
  if (preset.names !== undefined) return ' To add a node, run: kubelab worker add';
  return ' For those courses, start a cluster with the preset cka (“Create Cluster from a Preset”, or --preset cka).';
}

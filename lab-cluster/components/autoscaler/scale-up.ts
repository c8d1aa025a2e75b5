// Decides how many machines the group needs for pods that fit on no node. Pure.
// Models cluster-autoscaler/core/scaleup/orchestrator and estimator/binpacking_estimator.go.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { GroupFacts } from '../cloud/cloud-api.ts';
import { templateOf } from './node-template.ts';
import { type ClaimsOf, Simulation } from './simulation.ts';

export interface GroupLimits {
  readonly minimum: number;
  readonly maximum: number;
}

export interface ScaleUpInput {
  readonly nodes: readonly KubeNode[];
  readonly pods: readonly Pod[];
  /** Those that the scheduler found no node for. */
  readonly pending: readonly Pod[];
  readonly group: GroupFacts;
  readonly limits: GroupLimits;
  readonly claimsOf: ClaimsOf;
}

export interface ScaleUp {
  readonly machines: number;
  /** The pods that need the new machines. */
  readonly triggers: readonly Pod[];
  /** The other pods, and why a new machine would not help them: `1 Insufficient cpu`. */
  readonly refused: readonly { readonly pod: Pod; readonly why: string }[];
}

const FULL = '1 max node group size reached';

export function planScaleUp({ nodes, pods, pending, group, limits, claimsOf }: ScaleUpInput): ScaleUp {
  const example = nodes.find(({ metadata }) => group.machines.includes(metadata.name));
  if (example === undefined || pending.length === 0) return { machines: 0, triggers: [], refused: [] };
  const simulation = new Simulation(nodes, pods, claimsOf);
  let number = Math.max(
    0,
    ...[...group.machines, ...group.starting].map((name) => Number(name.slice(name.lastIndexOf('-') + 1))),
  );
  const addMachine = (name: string): string => {
    const { node, daemons } = templateOf(example, pods, name);
    simulation.addNode(node);
    for (const daemon of daemons) simulation.place(daemon);
    return name;
  };
  // Machines that are on their way will take some of the pods.
  const known = new Set(nodes.map(({ metadata }) => metadata.name));
  for (const name of [...group.starting, ...group.machines]) if (!known.has(name)) addMachine(name);
  const left = pending.filter((pod) => !simulation.place(pod));
  let size = group.machines.length + group.starting.length;
  let machines = 0;
  const triggers: Pod[] = [];
  const refused: { pod: Pod; why: string }[] = [];
  for (const pod of left) {
    if (machines > 0 && simulation.place(pod)) {
      triggers.push(pod);
      continue;
    }
    const why = reasonAgainst(pod, templateOf(example, pods, `node-${number + 1}`).node, claimsOf);
    if (why !== '' || size >= limits.maximum) {
      refused.push({ pod, why: why === '' ? FULL : why });
      continue;
    }
    const name = addMachine(`node-${++number}`);
    if (simulation.place(pod)) {
      machines++;
      size++;
      triggers.push(pod);
    } else {
      simulation.removeNode(name);
      refused.push({ pod, why: reasonsOf(simulation, pod) });
    }
  }
  return { machines, triggers, refused };
}

/** Why the pod does not fit on an empty machine. Empty if it does. */
function reasonAgainst(pod: Pod, node: KubeNode, claimsOf: ClaimsOf): string {
  return reasonsOf(new Simulation([node], [], claimsOf), pod);
}

function reasonsOf(simulation: Simulation, pod: Pod): string {
  const { chosen, reasons } = simulation.judge(pod);
  return chosen === '' ? [...reasons.keys()].map((reason) => `1 ${reason}`).join(', ') : '';
}

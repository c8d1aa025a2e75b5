// Right after a reload, kubelets excuse a container that exits because something is not back yet. That ends with the
// first input that could be the real reason for an exit.
import { endExcuses, SETTLING_US } from '../../components/node/kubelet/resumed-containers.ts';
import type { Cluster, Input } from '../cluster-types.ts';

export function endExcusesAt(input: Input, { options: { resume }, parts, nowUs }: Cluster): void {
  if (resume === undefined || nowUs >= resume.timeUs + SETTLING_US || onlyLooks(input)) return;
  for (const node of parts.machines.nodes) endExcuses(node, nowUs);
}

function onlyLooks(input: Input): boolean {
  if (input.type === 'api' || input.type === 'open') return input.request.method === 'GET';
  return ['close', 'clock', 'action-part', 'action-end'].includes(input.type);
}

// Finds the active faults at the end of a history that was saved without them, and that does not replay exactly.
import type { Micros } from '../../../base/sim/sim.ts';
import type { ClusterOptions, Input, LoggedInput } from '../../cluster-types.ts';
import { createCluster } from '../../create-cluster.ts';
import { planOrder } from '../../faults/order.ts';
import { type SavedFault, savedFaults } from '../../faults/saved-faults.ts';
import { millisOf } from '../../faults/parameters.ts';
import { repeatInputs, runToBoot } from '../repeat-inputs.ts';
import { oneLine } from '../session-format.ts';

/** After a login, systemctl can stop a process. */
const BREAKING: readonly Input['type'][] = ['fault', 'kill', 'machine', 'login'];

export function mayHaveFaults(inputs: readonly LoggedInput[]): boolean {
  return inputs.some(({ input }) => BREAKING.includes(input.type));
}

/** It runs the inputs at their times, because a fault can also end by itself or by a command. Undefined if they do not run. */
export function* faultsOfInputs(
  options: ClusterOptions,
  inputs: readonly LoggedInput[],
  endUs: Micros,
): Generator<void, readonly SavedFault[] | undefined> {
  try {
    return mayHaveFaults(inputs) ? yield* repeatFaults(options, inputs, endUs) : [];
  } catch {
    return undefined;
  }
}

function* repeatFaults(options: ClusterOptions, inputs: readonly LoggedInput[], endUs: Micros): Generator<void, readonly SavedFault[]> {
  const cluster = createCluster(options);
  const { faults } = cluster;
  // The faults whose process has another generated name here, by their recorded number. Undefined once they are over.
  const skipped = new Map<number, SavedFault | undefined>();
  const translate = ({ input, atUs }: LoggedInput): Input | undefined => {
    if (input.type === 'fault' && typeof planOrder(faults.world, input.order, faults.active) === 'string') {
      const { fault, target = '', parameters } = input.order;
      // The kubelet restarts the process of a pod.
      const isOver = fault === 'kill' || fault === 'restart' || atUs + millisOf(parameters?.['for']) * 1000 <= endUs;
      const id = (faults.records.at(-1)?.id ?? 0) + skipped.size + 1;
      skipped.set(id, isOver ? undefined : { ...input.order, title: oneLine(`${fault} ${target}`.trim()) });
    }
    if (input.type !== 'repair') return input;
    const { id } = input;
    for (const each of skipped.keys()) if (id === 'all' || id === each) skipped.set(each, undefined);
    if (id === 'all') return input;
    return skipped.has(id) ? undefined : { type: 'repair', id: id - [...skipped.keys()].filter((each) => each < id).length };
  };
  yield* runToBoot(cluster);
  yield* repeatInputs(cluster, inputs, endUs, translate);
  return [...savedFaults(cluster), ...[...skipped.values()].filter((fault) => fault !== undefined)];
}

// The method `fault` for callers outside the editor, which reach the cluster through the port of its API server.
import { answerFaults } from '../../cluster/faults/requests.ts';
import { portOwner } from '../../cluster/wiring/control-plane-programs.ts';
import { faultParams } from './fault.ts';
import { defineMethod } from './method.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { Planned } from '../../cluster/faults/order.ts';

export const setFault = defineMethod({
  name: 'setFault',
  params: faultParams,
  run: (lab, request) =>
    answerFaults(lab.cluster.faults, request, (input, planned) => {
      if (planned !== undefined && closesPortForGood(lab.cluster, planned))
        throw new Error(
          "this fault closes the API server's port, so this command could not repair it. Give it a duration, such as --for 60s",
        );
      lab.applyFault(input);
    }),
});

export function closesPortForGood({ parts }: Cluster, { values, plan }: Planned): boolean {
  return values['for'] === '' && plan.ends?.includes(portOwner(parts.machines)) === true;
}

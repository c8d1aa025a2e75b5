// Rejects nodes on which another pod already uses one of the pod's host ports.
// Models pkg/scheduler/framework/plugins/nodeports.
import { collide, type HostPort, hostPortsOf } from '../../../api/core/pod/host-ports.ts';
import { definePlugin, SKIP } from '../framework.ts';
import { podsOf } from '../node-info.ts';

const refusal = { reasons: ["node(s) didn't have free ports for the requested pod ports"], resolvable: true };

export const nodePorts = definePlugin<readonly HostPort[]>({
  name: 'NodePorts',
  retriedAfter: ['node-added', 'node-changed', 'pod-removed'],
  mayHelp(waiting, { change, pod }) {
    if (change !== 'pod-removed' || pod?.before === undefined) return change !== 'node-changed';
    const freed = hostPortsOf(pod.before);
    return freed.length > 0 && hostPortsOf(waiting).some((port) => freed.some((used) => collide(port, used)));
  },
  beforeFilter: ({ pod }) => (pod.hostPorts.length === 0 ? SKIP : { state: pod.hostPorts }),
  filter: (wanted, node) =>
    wanted.some((port) => node.hostPorts.some((used) => collide(port, used))) ? refusal : undefined,
  explain: (wanted, node) =>
    [...podsOf(node)].flatMap(({ pod, hostPorts }) => {
      const taken = wanted.filter((port) => hostPorts.some((used) => collide(port, used)));
      return taken.map(({ port }) => ({ type: 'host-port', port, blocker: pod }));
    }),
});

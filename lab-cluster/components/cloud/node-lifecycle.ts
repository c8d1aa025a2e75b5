// Deletes the Nodes of machines that the provider no longer has. Models
// staging/src/k8s.io/cloud-provider/controllers/nodelifecycle.
// Simplified: a machine that is only switched off gives its Node no taint.
import { nodes } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Client } from '../client/client.ts';
import { createEventRecorder } from '../client/event-recorder.ts';
import type { Informer } from '../client/informer-types.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { CloudAnswer } from './cloud-api.ts';

export function deleteLostNodes(sim: Sim, client: Client, informer: Informer<KubeNode>, cloud: string): void {
  const recorder = createEventRecorder(sim, client, { component: 'cloud-node-lifecycle-controller' });
  const check = function* (node: KubeNode, ctx: Context): Task<void> {
    const { name } = node.metadata;
    const found = yield* sim.net.call<CloudAnswer>(cloud, { do: 'find-machine', name }, ctx);
    if (!found.ok || !found.value.ok || found.value.exists !== false) return;
    recorder.event(
      ctx,
      node,
      'Normal',
      'DeletingNode',
      `Deleting node ${name} because it does not exist in the cloud provider`,
    );
    yield* client.delete(ctx, nodes, undefined, name);
  };
  const look = (node: KubeNode, ctx: Context): void => {
    if (!isReady(node)) sim.spawn(check(node, ctx));
  };
  informer.handle({
    add: look,
    update: (node, previous, ctx) => {
      if (isReady(previous)) look(node, ctx);
    },
  });
}

function isReady({ status }: KubeNode): boolean {
  // A new node has no conditions yet.
  return status.conditions?.find(({ type }) => type === 'Ready')?.status !== 'Unknown';
}

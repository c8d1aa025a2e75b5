// Writes on each node how long its kubelet can cache Secrets and ConfigMaps. The time grows with the size of the
// cluster.
// Models pkg/controller/ttl/ttl_controller.go.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { cacheTimeSet } from './decisions.ts';

interface Memory {
  /** The index of the current entry in `steps`. It changes only when the cluster's size leaves that entry's range. */
  step: number;
}

const annotation = 'node.alpha.kubernetes.io/ttl';

/** The ranges overlap, so that a single node more or less does not change the time repeatedly. */
const steps: readonly { readonly minNodes: number; readonly maxNodes: number; readonly seconds: number }[] = [
  { minNodes: 0, maxNodes: 100, seconds: 0 },
  { minNodes: 90, maxNodes: 500, seconds: 15 },
  { minNodes: 450, maxNodes: 1000, seconds: 30 },
  { minNodes: 900, maxNodes: 2000, seconds: 60 },
  { minNodes: 1800, maxNodes: Number.POSITIVE_INFINITY, seconds: 300 },
];

export const ttlController = defineController<Memory>({
  name: 'ttl-controller',
  watches: [watchWith(nodes, nodeHandlers)],
  role: {
    plain: 'It writes on every node how long its kubelet can cache Secrets and ConfigMaps.',
    port: 'Writes on every ship how long its copy of the tide table is valid.',
    office: 'Says how long a printed price list is valid.',
  },
  memory: () => ({ step: 0 }),
  *reconcile(tools, ctx, name) {
    const node = tools.informer(nodes).get(name);
    if (node === undefined) return done(objectGone({ kind: 'node', key: name }));
    const wanted = wantedText(tools);
    if (node.metadata.annotations?.[annotation] === wanted) return done(nothingToDo);
    const report = cacheTimeSet({ node: name, nodes: tools.informer(nodes).size, seconds: wanted });
    const patched = yield* tools.client.patch(
      ctx,
      nodes,
      undefined,
      name,
      { metadata: { annotations: { [annotation]: wanted } } },
      'strategic',
    );
    if (patched.ok || patched.status.reason === 'NotFound') return done(report);
    return retry(patched.status, attempted(report));
  },
});

function nodeHandlers(tools: Tools<Memory>) {
  const see = (node: KubeNode, ctx: Context): void => {
    if (node.metadata.annotations?.[annotation] !== wantedText(tools)) tools.queue.add(node.metadata.name, ctx);
  };
  return {
    add(node: KubeNode, ctx: Context): void {
      sizeChanged(tools);
      see(node, ctx);
    },
    // A node with an old value gets the new one at its next update.
    update: (node: KubeNode, _: KubeNode, ctx: Context): void => see(node, ctx),
    delete: (): void => sizeChanged(tools),
  };
}

function sizeChanged({ memory, informer }: Tools<Memory>): void {
  const count = informer(nodes).size;
  while (count > (steps[memory.step]?.maxNodes ?? count)) memory.step += 1;
  while (count < (steps[memory.step]?.minNodes ?? count)) memory.step -= 1;
}

function wantedText({ memory }: Tools<Memory>): string {
  return String(steps[memory.step]?.seconds ?? 0);
}

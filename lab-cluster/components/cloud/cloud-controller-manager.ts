// cloud-controller-manager: the only component that uses both the Kubernetes API and the cloud provider's API.
// Models staging/src/k8s.io/cloud-provider/app. Simplified: there is no cloud node controller, because kubelets report
// their machine's location themselves. There is no route controller, because routes between nodes need no provider.
import { nodes } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { services } from '../../api/core/service/kind.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { Transport } from '../client/client.ts';
import { componentUser } from '../client/component-user.ts';
import { createEventRecorder } from '../client/event-recorder.ts';
import { createInformerFactory } from '../client/informer-factory.ts';
import { createNetTransport } from '../client/net-transport.ts';
import { startReconcileLoop } from '../client/reconcile-loop.ts';
import { createClient } from '../client/rest-client.ts';
import { createWorkQueue } from '../client/work-queue.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { cloudAddress, type LoadBalancer } from './cloud-api.ts';
import { deleteLostNodes } from './node-lifecycle.ts';
import {
  isExcluded,
  reconcileService,
  reportChange,
  wantsLoadBalancer,
  type ServiceTools,
} from './service-controller.ts';

export interface CloudControllerManagerOptions {
  /** Defaults to the API server's address on the simulated network. */
  readonly transport?: Transport;
  /** Network address of the provider's API. */
  readonly cloud?: string;
}

/** A provider's API is slow and limits its callers. */
const retryDelays = { firstMs: 5_000, maxMs: 300_000 };

export function startCloudControllerManager(sim: Sim, options: CloudControllerManagerOptions = {}): void {
  const transport = options.transport ?? createNetTransport(sim);
  const lane = sim.child('service-controller');
  const user = componentUser('service-controller');
  const client = createClient(lane, transport, {
    name: 'service-controller',
    user,
    userAgent: userAgentOf(releaseOf(sim), 'cloud-controller-manager'),
    qps: 20,
    burst: 30,
  });
  const informers = createInformerFactory(
    sim,
    createClient(sim, transport, { name: 'cloud-controller-manager', user }),
  );
  const queue = createWorkQueue(lane, retryDelays);
  const tools: ServiceTools = {
    sim: lane,
    client,
    recorder: createEventRecorder(lane, client, { component: 'service-controller' }),
    services: informers.informer(services),
    nodes: informers.informer(nodes),
    cloud: options.cloud ?? cloudAddress,
    ensured: new Map<string, LoadBalancer>(),
  };
  const enqueue = (
    service: { readonly metadata: { readonly name: string; readonly namespace?: string } },
    ctx: Context,
  ): void => queue.add(keyOf(service), ctx);
  tools.services.handle({
    add: enqueue,
    update(service, previous, ctx) {
      reportChange(tools, ctx, service, previous);
      enqueue(service, ctx);
    },
    delete: enqueue,
  });
  tools.nodes.handle({
    add: (_, ctx) => enqueueBalanced(tools, enqueue, ctx),
    update: (node, previous, ctx) => {
      if (isRelevantChange(node, previous)) enqueueBalanced(tools, enqueue, ctx);
    },
    delete: (_, ctx) => enqueueBalanced(tools, enqueue, ctx),
  });
  const lifecycle = sim.child('cloud-node-lifecycle-controller');
  const identity = { name: 'cloud-node-lifecycle-controller', user: componentUser('node-controller') };
  deleteLostNodes(lifecycle, createClient(lifecycle, transport, identity), tools.nodes, tools.cloud);
  informers.startAll();
  sim.spawn(
    startWhenSynced(informers.waitForSync(), () =>
      startReconcileLoop(lane, {
        queue,
        workers: 1,
        nameOf: (key) => `services/${key}`,
        reconcile: (ctx, key) => reconcileService(tools, ctx, key),
      }),
    ),
  );
}

function* startWhenSynced(synced: Task<void>, start: () => void): Task<void> {
  yield* synced;
  start();
}

type Enqueue = (
  service: { readonly metadata: { readonly name: string; readonly namespace?: string } },
  ctx: Context,
) => void;

/** Queues all Services with a load balancer, because a changed node can be a backend of each. */
function enqueueBalanced({ services: known }: ServiceTools, enqueue: Enqueue, ctx: Context): void {
  for (const service of known.list()) if (wantsLoadBalancer(service)) enqueue(service, ctx);
}

function isRelevantChange(node: KubeNode, previous: KubeNode): boolean {
  const { labels, deletionTimestamp } = node.metadata;
  const sharesFacts = labels === previous.metadata.labels && node.status.addresses === previous.status.addresses;
  if (sharesFacts && deletionTimestamp === previous.metadata.deletionTimestamp)
    return isExcluded(node) !== isExcluded(previous);
  const facts = (one: KubeNode): string => {
    const address = one.status.addresses?.find((entry) => entry.type === 'InternalIP')?.address ?? '';
    return `${address} ${one.metadata.deletionTimestamp ?? ''} ${Object.keys(one.metadata.labels ?? {}).join()} ${isExcluded(one)}`;
  };
  return facts(node) !== facts(previous);
}

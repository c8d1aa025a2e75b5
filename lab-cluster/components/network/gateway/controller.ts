// The controller of the Gateway API: watches classes, Gateways and routes, writes their status, and runs and configures
// the proxies.
// Simplified: several replicas elect no leader. All of them write, and they write the same.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { type KubeObject, keyOf } from '../../../api/shared/object/object.ts';
import type { InformerOptions } from '../../client/informer.ts';
import { createInformerFactory, type InformerFactory } from '../../client/informer-factory.ts';
import type { Informer } from '../../client/informer-types.ts';
import { done, type Outcome, startReconcileLoop } from '../../client/reconcile-loop.ts';
import { createWorkQueue, type WorkQueue } from '../../client/work-queue.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { ClusterNetwork } from '../walk-types.ts';
import { deliver } from './delivery.ts';
import { gatewayClasses, gateways, httpRoutes, type Known, referenceGrants } from './kinds.ts';
import { makePlan, type Plan } from './plan.ts';
import { MANAGED_BY } from './proxy-objects.ts';
import { missingSteps, type Steps, type Writer } from './steps.ts';
import { routesSent } from './decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { outcomeOf } from '../../../base/sim/decision.ts';

export interface ControllerOptions extends Omit<Writer, 'known'> {
  readonly network: () => ClusterNetwork;
  /** The controller's own pod: `namespace/name`, and its address. */
  readonly pod: { readonly key: string; readonly address: string };
  readonly fail: (ctx: Context) => void;
}

interface ProxyPod {
  readonly key: string;
  readonly address: string;
  readonly isReady: boolean;
  readonly table: string;
}

/** One pass covers all changes of this time. */
const GATHER_US = 5000;
/**
 * A proxy that starts gets this many quick attempts. Later ones are slow, and do not keep the cluster from being idle.
 */
const QUICK_ATTEMPTS = 12;

export class GatewayController {
  readonly #sim: Sim;
  readonly #options: ControllerOptions;
  readonly #informers: InformerFactory;
  readonly #known: Known;
  readonly #queue: WorkQueue;
  #steps: Steps = new Map();
  /** What each proxy has received, by pod. */
  #deliveries = new Map<string, { table: string; attempts: number }>();
  /** The cause of the pass that is due. Nothing is due before the informers have listed everything. */
  #due: Context | undefined;

  constructor(sim: Sim, options: ControllerOptions) {
    const { client, product } = options;
    this.#sim = sim;
    this.#options = options;
    this.#due = sim.startedBy;
    this.#queue = createWorkQueue(sim, { firstMs: 100, maxMs: 60_000 });
    this.#informers = createInformerFactory(sim, client);
    const slices = this.#watch(endpointSlices);
    slices.addIndex('service', ({ metadata }) => [
      `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
    ]);
    this.#known = {
      classes: this.#watch(gatewayClasses),
      gateways: this.#watch(gateways),
      routes: this.#watch(httpRoutes),
      grants: this.#watch(referenceGrants),
      namespaces: this.#watch(namespaces),
      secrets: this.#watch(secrets),
      services: this.#watch(services),
      deployments:
        product.proxies.are === 'created'
          ? this.#watch(deployments, { labelSelector: `${MANAGED_BY}=${product.name}` })
          : undefined,
      parameters: product.parameters && this.#watch(product.parameters.kind),
      slicesOf: (service) => slices.byIndex('service', service),
    };
  }

  *run(): Task<void> {
    this.#informers.startAll();
    yield* this.#informers.waitForSync();
    this.#options.log('INFO', `serving the GatewayClasses of ${this.#options.product.controllerName}`);
    startReconcileLoop(this.#sim, {
      queue: this.#queue,
      workers: 2,
      nameOf: (key) => key,
      reconcile: (ctx, key) => this.#reconcile(ctx, key),
    });
    this.#pass();
  }

  #watch<T extends KubeObject>(kind: Kind<T>, options?: InformerOptions): Informer<T> {
    const informer = this.#informers.informer(kind, options);
    const changed = (ctx: Context): void => this.#schedulePass(ctx);
    informer.handle({
      add: (_, ctx) => changed(ctx),
      update: (_, __, ctx) => changed(ctx),
      delete: (_, ctx) => changed(ctx),
    });
    return informer;
  }

  #schedulePass(ctx: Context): void {
    if (this.#due === undefined) this.#sim.clock.after(GATHER_US, ctx.background, () => this.#pass());
    if (this.#due === undefined || this.#due.background) this.#due = ctx;
  }

  /** Queues only the objects that need a write, so that the trace has no step without an effect. */
  #pass(): void {
    const ctx = this.#due ?? this.#sim.startedBy;
    const { product, log, fail } = this.#options;
    this.#due = undefined;
    let plan: Plan;
    try {
      plan = makePlan(this.#known, product, this.#sim.clock.timestamp);
    } catch (error) {
      // Users can install any CRDs with these names, so no schema guarantees the fields.
      if (!(error instanceof TypeError)) throw error;
      log('ERROR', 'an object does not have the fields of the Gateway API; install its standard CRDs');
      return fail(ctx);
    }
    this.#steps = missingSteps({ ...this.#options, known: this.#known }, plan);
    const before = this.#deliveries;
    this.#deliveries = new Map();
    for (const pod of this.#proxyPods(plan)) {
      const sent = before.get(pod.key) ?? { table: '', attempts: 0 };
      this.#deliveries.set(pod.key, sent);
      // A proxy that is not ready may have restarted, and then it has lost its table.
      if (pod.isReady && sent.table === pod.table) sent.attempts = 0;
      else this.#steps.set(`pods/${pod.key}`, (by) => this.#configure(by, pod, sent));
    }
    for (const key of this.#steps.keys()) this.#queue.add(key, ctx);
  }

  #proxyPods({ proxies, sharedTable }: Plan): readonly ProxyPod[] {
    if (sharedTable !== undefined) return [{ ...this.#options.pod, isReady: true, table: JSON.stringify(sharedTable) }];
    return proxies.flatMap(({ service, table }) => {
      const text = JSON.stringify(table);
      const endpoints = this.#known.slicesOf(keyOf(service)).flatMap((slice) => slice.endpoints ?? []);
      return endpoints.flatMap(({ addresses: [address = ''], conditions, targetRef }) => {
        const key = `${service.metadata.namespace}/${targetRef?.name ?? address}`;
        return conditions?.terminating === true
          ? []
          : [{ key, address, isReady: conditions?.ready === true, table: text }];
      });
    });
  }

  *#reconcile(ctx: Context, key: string): Task<Outcome> {
    const step = this.#steps.get(key);
    if (step === undefined) return done(nothingToDo);
    const outcome = yield* step(ctx);
    // A pass during the write did not know its result, so its step could repeat the write.
    if (outcomeOf(outcome.report) === 'acted' && this.#steps.get(key) !== step && this.#steps.delete(key))
      this.#schedulePass(ctx);
    return outcome;
  }

  *#configure(
    ctx: Context,
    { key, address, isReady, table }: ProxyPod,
    sent: { table: string; attempts: number },
  ): Task<Outcome> {
    const isNews = sent.table !== table;
    sent.table = '';
    const isTaken = yield* deliver(this.#sim, this.#options.network(), address, table);
    if (isTaken) sent.table = table;
    if (!isTaken || !isReady) {
      const isQuick = sent.attempts++ < QUICK_ATTEMPTS && !isTaken;
      this.#queue.addAfter(`pods/${key}`, isQuick ? 250 : 5000, ctx, isQuick ? 'foreground' : 'background');
    }
    return done(routesSent({ key, isTaken, isNews }));
  }
}

// kube-controller-manager: one process that runs all registered controllers with shared informers.
// Models cmd/kube-controller-manager/app/controllermanager.go.
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import { tokenKey } from '../../api/core/service-account/token.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import { type Authority, createAuthority } from '../../base/x509/authority.ts';
import type { Transport } from '../client/client.ts';
import { componentUser } from '../client/component-user.ts';
import { createEventRecorder } from '../client/event-recorder.ts';
import { serveHealth } from '../../api/core/component-status/health-port.ts';
import { createInformerFactory, type InformerFactory } from '../client/informer-factory.ts';
import { createNetTransport } from '../client/net-transport.ts';
import { startReconcileLoop } from '../client/reconcile-loop.ts';
import { type Contest, waitForLeadership } from '../client/leader-election.ts';
import { createClient } from '../client/rest-client.ts';
import { createWorkQueue } from '../client/work-queue.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { CustomResources } from './custom-resources.ts';
import type { Controller, PodRanges, Tools } from './define-controller.ts';
import { controllers } from './registry.ts';

export interface ControllerManagerOptions {
  /** The default is the API server's address on the simulated network. */
  readonly transport?: Transport;
  /** The controllers to run. The default is all registered ones. */
  readonly controllers?: readonly Controller[] | undefined;
  /** Replaces the usual range from which nodes get theirs. */
  readonly podRanges?: PodRanges | undefined;
  /** The seed for the key that signs certificates. Upstream has --cluster-signing-key-file. */
  readonly signerSeed?: number;
  /** The keys for certificates and tokens follow from it, and not from a seed. */
  readonly keySecret?: string;
  /** The default is `none`. */
  readonly contest?: Contest;
  /** The PEM certificate of the authority for the API server, if it is a different one. Upstream has --root-ca-file. */
  readonly rootCertificate?: string;
}

/** The objects that all controllers of a process share. */
interface Shared {
  readonly transport: Transport;
  readonly informers: InformerFactory;
  readonly custom: CustomResources;
  readonly keySecret: string | undefined;
  readonly podRanges: PodRanges | undefined;
  rootCertificate(): string;
  authority(): Authority;
}

const MANAGER = 'kube-controller-manager';
const clientLimits = { qps: 20, burst: 30 };
const workersDefault = 5;

export function startControllerManager(sim: Sim, options: ControllerManagerOptions = {}): void {
  const transport = options.transport ?? createNetTransport(sim);
  serveHealth(sim, MANAGER);
  sim.spawn(
    (function* (): Task<void> {
      yield* leadership(sim, transport, options.contest ?? 'none');
      startControllers(sim, transport, options);
    })(),
  );
}

/** Only one manager runs controllers. The others wait until it no longer renews its Lease. */
function leadership(sim: Sim, transport: Transport, contest: Contest): Task<void> {
  const identity = {
    name: MANAGER,
    user: managerUser,
    userAgent: userAgentOf(releaseOf(sim), MANAGER, 'leader-election'),
  };
  const client = createClient(sim, transport, identity);
  const recorder = createEventRecorder(sim, client, { component: MANAGER });
  return waitForLeadership(sim, { name: MANAGER, client, recorder, releases: false, contest });
}

function startControllers(sim: Sim, transport: Transport, options: ControllerManagerOptions): void {
  const sharedClient = createClient(sim, transport, {
    name: MANAGER,
    user: managerUser,
    userAgent: userAgentOf(releaseOf(sim), MANAGER, 'shared-informers'),
  });
  const informers = createInformerFactory(sim, sharedClient);
  const { keySecret, podRanges } = options;
  let made: Authority | undefined;
  const authority = (): Authority => (made ??= createAuthority(keySecret ?? options.signerSeed ?? 0));
  const rootCertificate = (): string => options.rootCertificate ?? authority().certificate;
  const custom = new CustomResources(sim, sharedClient, informers);
  const shared: Shared = { transport, informers, custom, keySecret, podRanges, rootCertificate, authority };
  const started = (options.controllers ?? controllers)
    .filter(({ needs }) => needs === undefined || releaseOf(sim).has(needs))
    .map((controller) => prepare(sim, shared, controller));
  informers.startAll();
  sim.spawn(startWhenSynced(informers, started));
}

const managerUser: UserInfo = { name: 'system:kube-controller-manager', groups: ['system:authenticated'] };

/** Connects a controller to the informers. Returns a function that starts its workers. */
function prepare(sim: Sim, shared: Shared, controller: Controller): () => void {
  const { transport, informers, custom, keySecret, rootCertificate, authority } = shared;
  const lane = sim.child(controller.name);
  const account = controller.serviceAccount ?? controller.name;
  // Each controller has its own identity and role, as with --use-service-account-credentials.
  const user = controller.asManager === true ? managerUser : componentUser(account);
  const client = createClient(lane, transport, {
    name: controller.name,
    user,
    userAgent: userAgentOf(releaseOf(sim), MANAGER, user.name),
    ...(controller.clientLimits ?? clientLimits),
  });
  const bare: Tools = {
    sim: lane,
    client,
    recorder: createEventRecorder(lane, client, { component: controller.eventSource ?? controller.name }),
    queue: createWorkQueue(lane, controller.retryDelays),
    rootCertificate,
    authority,
    tokenKey: () => tokenKey(lane, keySecret),
    custom,
    podRanges: shared.podRanges,
    memory: undefined,
    informer: (kind) => informers.informer(kind),
  };
  const tools: Tools<unknown> = { ...bare, memory: controller.memory?.(bare) };
  for (const watch of controller.watches) watch.attach(tools);
  const main = controller.watches[0]?.kind;
  return () => {
    startReconcileLoop(lane, {
      queue: tools.queue,
      workers: controller.workers ?? workersDefault,
      nameOf: (key) => controller.nameOf?.(key, tools) ?? nameOfKey(main, key),
      objectOf: (key) => (main && !controller.nameOf ? tools.informer(main).get(key) : undefined),
      reconcile: (ctx, key) => controller.reconcile(tools, ctx, key),
    });
    controller.started?.(tools);
  };
}

function* startWhenSynced(informers: InformerFactory, starts: readonly (() => void)[]): Task<void> {
  yield* informers.waitForSync();
  for (const start of starts) start();
}

function nameOfKey(kind: Kind<KubeObject> | undefined, key: string): string {
  return kind === undefined ? key : `${kind.plural}/${key}`;
}

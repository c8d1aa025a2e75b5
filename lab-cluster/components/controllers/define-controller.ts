// Defines what a controller consists of: the kinds it watches, and a function that brings one object closer to the
// desired state. To add one: write `my-controller.ts` with a `defineController({…})` and add a line to registry.ts. A
// pass gets a key (`namespace/name`) and returns a typed decision (decisions.ts), for the trace. Small examples:
// node-ipam.ts (patches), root-ca.ts (creates and updates); cluster-loops.slow.test.ts shows tests in a whole cluster.
// Its permissions are those of its service account, in components/apiserver/authz/bootstrap-controller-roles.ts.
import type { Feature } from '../../api/shared/releases/release.ts';
import type { Kind } from '../../api/kind.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Client } from '../client/client.ts';
import type { EventRecorder } from '../client/event-recorder.ts';
import type { Informer, InformerHandlers } from '../client/informer-types.ts';
import type { Outcome } from '../client/reconcile-loop.ts';
import type { RetryDelays, WorkQueue } from '../client/work-queue.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import type { Authority } from '../../base/x509/authority.ts';
import type { CustomResources } from './custom-resources.ts';

/** --cluster-cidr and --node-cidr-mask-size. */
export interface PodRanges {
  readonly cidr: string;
  readonly nodeBits: number;
}

/** What a controller can use. It reads from informers and writes through the client. */
export interface Tools<Memory = undefined> {
  readonly sim: Sim;
  readonly client: Client;
  readonly recorder: EventRecorder;
  /** The queue of keys for `reconcile`. */
  readonly queue: WorkQueue;
  /**
   * The PEM certificate with which clients verify the API server. Simplified: connections inside the lab do not use
   * TLS.
   */
  rootCertificate(): string;
  /** The certificate authority for approved requests. It is created at its first use. */
  authority(): Authority;
  readonly podRanges?: PodRanges | undefined;
  /** The key that signs the tokens of service accounts. */
  tokenKey(): string;
  /** The custom kinds of the cluster, and their objects. */
  readonly custom: CustomResources;
  /** The result of `memory`. */
  readonly memory: Memory;
  /** The process's local copy of one kind. Only kinds in `watches`, or requested in `memory`, are kept. */
  informer<T extends KubeObject>(kind: Kind<T>): Informer<T>;
}

export interface ControllerSpec<Memory> {
  /** The name in the trace and of the service account: `replicaset-controller`. */
  readonly name: string;
  /** It runs only in a kube-controller-manager whose release has this feature. */
  readonly needs?: Feature;
  /** The service account, if its name differs. */
  readonly serviceAccount?: string;
  /** Uses the identity of kube-controller-manager. The controller that creates tokens cannot wait for its own token. */
  readonly asManager?: boolean;
  /** The source of its events, if it differs from `name`. */
  readonly eventSource?: string;
  /** Keys are names of the first kind. Create watches with `watch`, `watchFor` or `watchWith`. */
  readonly watches: readonly Watch<Memory>[];
  /** The number of keys reconciled at the same time. The default is 5. */
  readonly workers?: number;
  /** Requests per second and in a burst. The defaults are 20 and 30. */
  readonly clientLimits?: { readonly qps: number; readonly burst: number };
  /** The waits after failed passes. They grow from 5 ms to 1,000 s by default. */
  readonly retryDelays?: RetryDelays;
  /** State between passes. A restart loses it, so it must only save work. Add indexes here. */
  memory?(tools: Tools): Memory;
  /**
   * Its purpose in plain words, and with a port and an office as metaphor. Those of Kubernetes' own controllers are in
   * explain/view-model/roles.ts.
   */
  readonly role?: { readonly plain: string; readonly port: string; readonly office: string };
  /** Called once when all informers are synced, for example to start timers. */
  started?(tools: Tools<Memory>): void;
  /** The name of a key in the trace, if keys are not those of the first kind. */
  nameOf?(key: string, tools: Tools<Memory>): string;
  /**
   * One pass: read the current state, compare, and write the difference. It must not depend on which change triggered
   * it.
   */
  reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome>;
}

/** A controller of any memory type. */
export interface Controller extends ControllerSpec<unknown> {}

/** Does not register the controller. Add the result to `registry.ts` in one line. */
export function defineController<Memory = undefined>(spec: ControllerSpec<Memory>): Controller {
  return spec as unknown as Controller;
}

/** Adds keys to the queue when objects of a kind change. */
export interface Watch<Memory> {
  readonly kind: Kind;
  attach(tools: Tools<Memory>): void;
}

/** Reconciles each changed object of `kind`. */
export function watch<T extends KubeObject>(kind: Kind<T>): Watch<unknown> {
  return watchFor(kind, (object) => [keyOf(object)]);
}

/** Reconciles the keys that `keys` returns for a changed object, for both its old and its new version. */
export function watchFor<T extends KubeObject, Memory>(
  kind: Kind<T>,
  keys: (object: T, tools: Tools<Memory>) => readonly string[],
): Watch<Memory> {
  return watchWith(kind, (tools: Tools<Memory>): InformerHandlers<T> => {
    const enqueue = (object: T, ctx: Context): void => {
      for (const key of keys(object, tools)) tools.queue.add(key, ctx);
    };
    return {
      add: enqueue,
      update(object, previous, ctx) {
        enqueue(previous, ctx);
        enqueue(object, ctx);
      },
      delete: enqueue,
    };
  });
}

/** For controllers that need their own informer handlers. */
export function watchWith<T extends KubeObject, Memory>(
  kind: Kind<T>,
  handlers: (tools: Tools<Memory>) => InformerHandlers<T>,
): Watch<Memory> {
  return { kind: kind, attach: (tools) => tools.informer(kind).handle(handlers(tools)) };
}

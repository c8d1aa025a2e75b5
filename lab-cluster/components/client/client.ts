// The typed client with which every component calls the API server. It sends requests through a Transport.
import type { Scale } from '../../api/autoscaling/scale/types.ts';
import type { Kind } from '../../api/kind.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { Draft, KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse, ObjectList, WatchEvent } from '../../api/shared/requests/request.ts';
import type { CallResult, Context, NetFault, Stream, Task } from '../../base/sim/sim.ts';

/** Sends requests to an API server, either over the simulated network or, in tests, directly to a handler. */
export interface Transport {
  send(request: ApiRequest, ctx: Context): Task<CallResult<ApiResponse>>;
  /** Opens a watch. `opened` gets the first response. If its code is not 200, `closed` follows. */
  watch(request: ApiRequest, ctx: Context, handlers: WatchHandlers): Stream;
}

export interface WatchHandlers {
  opened(response: ApiResponse, ctx: Context): void;
  event(event: WatchEvent, ctx: Context): void;
  /** `cause` is the step that ended the server's process, if that closed the watch. */
  closed(fault?: NetFault, cause?: Context): void;
}

export interface ListOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly resourceVersion?: string;
}

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground';
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
}

export interface ApplyOptions {
  readonly fieldManager: string;
  readonly subresource?: string;
}

/** The fields of an object that a client applies, with the names that identify it. */
export interface AppliedObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly namespace?: string; readonly name: string };
}

export type PatchType = 'json' | 'merge' | 'strategic';

/**
 * Every call is a request span caused by `ctx`. Network failures are returned as a Status with reason
 * `ServiceUnavailable` and code 0, so callers handle only one kind of failure.
 */
export interface Client {
  create<T extends KubeObject>(ctx: Context, kind: Kind<T>, object: Draft<T>): Task<Result<T>>;
  get<T extends KubeObject>(ctx: Context, kind: Kind<T>, namespace: string | undefined, name: string): Task<Result<T>>;
  list<T extends KubeObject>(ctx: Context, kind: Kind<T>, options?: ListOptions): Task<Result<ObjectList<T>>>;
  /** PUT: fails with Conflict when resourceVersion is stale. */
  update<T extends KubeObject>(ctx: Context, kind: Kind<T>, object: T): Task<Result<T>>;
  updateStatus<T extends KubeObject>(ctx: Context, kind: Kind<T>, object: T): Task<Result<T>>;
  /** PUT to another subresource, for example `namespaces/finalize`. */
  updateSubresource<T extends KubeObject>(ctx: Context, kind: Kind<T>, object: T, subresource: string): Task<Result<T>>;
  /** The number of pods of a workload, whatever its kind. */
  getScale(ctx: Context, kind: Kind, namespace: string | undefined, name: string): Task<Result<Scale>>;
  updateScale(ctx: Context, kind: Kind, scale: Scale): Task<Result<Scale>>;
  patch<T extends KubeObject>(
    ctx: Context,
    kind: Kind<T>,
    namespace: string | undefined,
    name: string,
    patch: unknown,
    type: PatchType,
    subresource?: string,
  ): Task<Result<T>>;
  /**
   * Server-side apply with force: the client takes over all fields of the object, also those that other managers own.
   */
  apply<T extends KubeObject>(
    ctx: Context,
    kind: Kind<T>,
    object: AppliedObject,
    options: ApplyOptions,
  ): Task<Result<T>>;
  delete(
    ctx: Context,
    kind: Kind,
    namespace: string | undefined,
    name: string,
    options?: DeleteOptions,
  ): Task<Result<KubeObject>>;
  /** POST to a subresource, for example `pods/binding`, `serviceaccounts/token` or `pods/eviction`. */
  post(
    ctx: Context,
    kind: Kind,
    namespace: string,
    name: string,
    subresource: string,
    body: unknown,
  ): Task<Result<KubeObject>>;
  deleteCollection(ctx: Context, kind: Kind, namespace: string, options?: DeleteOptions): Task<Result<KubeObject>>;
  readonly transport: Transport;
  /** Field manager, user agent and trace name: `replicaset-controller`. */
  readonly name: string;
}

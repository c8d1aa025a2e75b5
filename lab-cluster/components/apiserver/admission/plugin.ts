// Defines admission plugins. They run between authorisation and storage, and can complete an object or reject it.
import type { Kind } from '../../../api/kind.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Feature, Release } from '../../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Context, Now, Rng, Task } from '../../../base/sim/sim.ts';
import type { Authorizers } from '../authz/authorize.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import type { PodSecuritySettings } from './pod-security/configuration.ts';
import type { ServeDetail } from '../serve-detail.ts';

/** `T` is the type of the objects, for plugins that handle only one kind. */
export interface AdmissionRequest<T extends KubeObject = KubeObject> {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  readonly kind: Kind;
  readonly namespace: string | undefined;
  readonly name: string;
  /**
   * The name in the request, as policies see it. Empty if the server generates the name, or if the request deletes a
   * collection.
   */
  readonly requestName: string;
  readonly subresource: string | undefined;
  readonly user: UserInfo;
  /**
   * The object to store, the body of a subresource, or on DELETE the object to delete. Mutating plugins may write into
   * it only on CREATE. On UPDATE it may share parts with `oldObject`.
   */
  readonly object: T;
  /** The stored object; undefined on CREATE. */
  readonly oldObject: T | undefined;
  readonly dryRun: boolean;
  /** `CreateOptions`, `UpdateOptions` or `DeleteOptions`, as policies see them. */
  options(): Readonly<Record<string, unknown>>;
  /** Sends a warning to the client, even if the request is rejected. The client gets equal warnings only once. */
  warn(text: string): void;
  /** Adds an annotation to the audit log, for example `pod-security.kubernetes.io/enforce-policy`. */
  annotate(key: string, value: string): void;
  /** Takes what the plugin decided, for the trace. */
  readonly detail: Pick<ServeDetail, 'noteAct' | 'objection'>;
}

export interface AdmissionEnv extends Now {
  readonly cache: WatchCache;
  readonly release: Release;
  /** For plugins that check whether the user has further permissions. */
  readonly authorizers: Authorizers;
  readonly rng: Rng;
  readonly podSecurity: PodSecuritySettings;
  /** Returns the policies and bindings that the server reads from files. */
  readonly staticPolicies: (() => readonly KubeObject[]) | undefined;
  readonly plugins: EnabledPlugins;
  /** The cause of requests that the server sends to itself. */
  readonly ctx: Context;
  /** Sends a request to this server itself, like upstream's loopback client. */
  readonly ask: Loopback;
}

/** Sends one request from the server to itself. */
export type Loopback = (request: ApiRequest, ctx: Context) => Task<ApiResponse>;

/**
 * `T` is the type of the objects that the plugin handles. Its functions are methods so that any plugin is an
 * `AdmissionPlugin`.
 */
export interface AdmissionPlugin<T extends KubeObject = KubeObject> {
  readonly name: string;
  /** What the lab leaves out compared to Kubernetes, in a sentence for learners. Undefined if nothing. */
  readonly simplified?: string;
  /** Only releases with this feature run it. */
  readonly needs?: Feature;
  /** The plugin sees only requests for these resources. Undefined: for all. */
  readonly plurals?: readonly string[];
  /** Whether the plugin applies to this request. */
  handles(request: AdmissionRequest, env: AdmissionEnv): boolean;
  /**
   * False while a controller still creates an object that the plugin needs. The server then asks again a few times,
   * shortly after.
   */
  ready?(request: AdmissionRequest<T>, env: AdmissionEnv): boolean;
  /** Creates what `ready` waits for. */
  prepare?(request: AdmissionRequest<T>, env: AdmissionEnv): Task<void>;
  /** Completes the object. A returned Status rejects the request. */
  mutate?(request: AdmissionRequest<T>, env: AdmissionEnv): Status | undefined;
  /** Checks the object as it will be stored. A returned Status rejects the request. */
  validate?(request: AdmissionRequest<T>, env: AdmissionEnv): Status | undefined;
  /**
   * Runs after `validate` of all plugins. Unlike `validate`, it may write objects and wait. Returns undefined if there
   * is nothing to do.
   */
  reserve?(request: AdmissionRequest<T>, env: AdmissionEnv): Task<Status | undefined> | undefined;
}

export type Phase = 'mutate' | 'validate';

/** A plugin in one phase. `bit` stands for it in sets of plugins. */
export interface PluginCall {
  readonly handles: AdmissionPlugin['handles'];
  readonly run: NonNullable<AdmissionPlugin[Phase]>;
  readonly bit: number;
}

/** The plugins that see the requests for one kind, by what they do. */
export type KindPlugins = Readonly<
  Record<Phase, readonly PluginCall[]> & Record<'ready' | 'reserve', readonly AdmissionPlugin[]>
>;

export interface EnabledPlugins {
  has(plugin: AdmissionPlugin): boolean;
  of(kind: Kind): KindPlugins;
  /** `called` has the bits of the plugins. */
  namesOf(called: number): string;
}

/** Whether the request creates an object of this kind, not a subresource of it. */
export function creates<T extends KubeObject>(
  request: AdmissionRequest,
  kind: Kind<T>,
): request is AdmissionRequest<T> {
  return request.operation === 'CREATE' && writes(request, kind);
}

/** Whether the request is for an object of this kind, not for a subresource of it. */
export function writes<T extends KubeObject>(request: AdmissionRequest, kind: Kind<T>): request is AdmissionRequest<T> {
  return request.subresource === undefined && isAbout(request, kind);
}

/**
 * Also for subresources that send the whole object, like `status` and `resize`. Other subresources have objects of
 * other types.
 */
export function isAbout<T extends KubeObject>(
  request: AdmissionRequest,
  kind: Kind<T>,
): request is AdmissionRequest<T> {
  return request.kind.resource === kind.resource;
}

// The state of one write of one object: what the client wants, and what the steps have made of it so far.
import type { Kind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../api/shared/object/object.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import { writeOptions } from '../admission/admit.ts';
import type { AdmissionEnv, AdmissionRequest } from '../admission/plugin.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import type { WriteQuery } from '../rest/options.ts';
import type { Server } from '../server-state.ts';
import type { Stored } from '../storage/storage.ts';
import { type Claim, NOTHING_TAKEN } from './storage-hooks.ts';

/** What a client wants an object to be. */
export interface Wanted {
  /** Private to the write, unless it is the stored object itself. */
  readonly object: KubeObject;
  /**
   * The owners of the fields, if the request decides them, as an apply does. Otherwise the client owns the fields that
   * it changes.
   */
  readonly owners?: readonly ManagedFieldsEntry[];
  /** The object is the stored Lease with a later time and its owner, and shares its other parts. */
  readonly isRenewal?: true;
  readonly part?: WantedPart;
}

/** The body of a subresource with a kind of its own, such as a Scale. Webhooks get it instead of the object. */
export interface WantedPart {
  readonly kind: Kind;
  readonly sent: KubeObject;
  readonly owners: readonly ManagedFieldsEntry[] | undefined;
  readonly present: KubeObject;
  /** The object for a part that webhooks have changed. */
  readonly toWhole: (part: KubeObject) => Result<KubeObject>;
}

/** The data that stays the same when a request tries its write again. */
export interface WriteRequest {
  readonly call: ResourceCall;
  readonly server: Server;
  readonly env: AdmissionEnv;
  readonly query: WriteQuery;
  /** Converts the object to what admission checks instead, for example its scale. */
  readonly shownAs: ((object: KubeObject) => KubeObject) | undefined;
}

/** Begins with what an operation wants, and each step changes it. Admission plugins get it as their request. */
export interface Write extends WriteRequest, AdmissionRequest {
  /** At first what the client wants, and finally what is stored. */
  object: KubeObject;
  /** Empty until a name is generated. */
  name: string;
  requestName: string;
  /** The kind as which the object is stored. `kind` is the version that the client uses. */
  readonly storedKind: Kind;
  /** Mutating webhooks may replace it. */
  wanted: Wanted;
  /**
   * The object without values that its storage allocates, which have no owner. Undefined if the storage allocates none.
   */
  unassigned: KubeObject | undefined;
  /** What the storage has allocated for the object, such as node ports. */
  claim: Claim;
  /** True if the client sent a new object with a version, which only stored objects have. */
  isVersioned: boolean;
  /** True if the first generated name was taken, and the object is stored under another one. */
  isRenamed: boolean;
  /** True if the object has passed mutating webhooks, and the plugins before them. */
  isMutated: boolean;
  /** The result of storing the object. */
  stored: Stored | undefined;
}

/** The write of an existing object. */
export type Change = Write & { readonly oldObject: KubeObject };

/** Lists every field, because creating an object by spreading others is many times slower. */
export function newWrite<Old extends KubeObject | undefined>(
  { call, server, env, query, shownAs }: WriteRequest,
  wanted: Wanted,
  oldObject: Old,
): Write & { readonly oldObject: Old } {
  const { kind, subresource, namespace } = call.route;
  const { object } = wanted;
  const name = (oldObject ?? object).metadata.name ?? '';
  const operation = oldObject === undefined ? 'CREATE' : 'UPDATE';
  return {
    operation,
    kind,
    namespace: kind.namespaced ? (object.metadata.namespace ?? namespace) : undefined,
    name,
    requestName: name,
    subresource,
    user: call.user,
    object,
    oldObject,
    dryRun: query.dryRun,
    options: () => writeOptions(operation, call.request.query),
    warn: (text) => warn(call, text),
    annotate: (key, value) => call.detail.annotate(key, value),
    detail: call.detail,
    call,
    server,
    env,
    query,
    shownAs,
    storedKind: storedKindOf(kind),
    wanted,
    unassigned: undefined,
    claim: NOTHING_TAKEN,
    isVersioned: false,
    isRenamed: false,
    isMutated: false,
    stored: undefined,
  };
}

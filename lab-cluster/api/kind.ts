// Defines what a kind of object consists of: names, schema, defaults, validation, columns. Each kind is in
// <group>/<kind>/kind.ts.
import type { Feature, Release } from './shared/releases/release.ts';
import type {
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from './apiextensions/custom-resource-definition/types.ts';
import type { FieldError } from './shared/errors/field-errors.ts';
import type { KubeObject } from './shared/object/object.ts';
import type { Editable, WithoutDefaults } from './shared/object/writable.ts';
import type { UserInfo } from './shared/requests/request.ts';

export type ResourceVerb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection';

/**
 * A table column of `kubectl get`. Columns with priority 0 are always printed, those with priority 1 only with
 * `-o wide`.
 */
export interface Column<T extends KubeObject> {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  readonly format?: string;
  readonly description: string;
  readonly priority: number;
  /**
   * `dateUs` is the current date in microseconds since 1970, for ages. Must also print incomplete objects like
   * upstream. `listed` has all objects of the table.
   */
  cell(object: T, dateUs: number, release: Release, listed?: readonly T[]): string | number | boolean | null;
  /** Absent if all releases have the column. */
  isIn?(release: Release): boolean;
}

type NameRule = 'dns1123-subdomain' | 'dns1123-label' | 'dns1035-label' | 'long-name' | 'path-segment' | 'ip-address';

/** A condition of a whole row, for programs that read tables. */
export interface RowCondition {
  readonly type: 'Completed';
  readonly status: 'True';
  readonly reason: string;
  readonly message: string;
}

/** The stored version of a kind, with the conversion in both directions. */
export interface StoredAs<T extends KubeObject> {
  readonly kind: Kind;
  /** Receives a private copy, and can reuse its parts in the result. */
  toStored(object: T, release?: Release): KubeObject;
  /** Must not change its argument, because other readers share it. */
  fromStored(stored: KubeObject): T;
}

/** What a CustomResourceDefinition says about the kind of one of its versions. */
export interface CustomKind {
  readonly spec: CustomResourceDefinitionSpec;
  readonly version: CustomResourceDefinitionVersion;
  readonly schema: JSONSchemaProps;
  readonly listKind: string;
  /** Whether this is the served version that clients prefer. */
  readonly isPreferred: boolean;
}

/** How the server treats one kind. The functions are methods so that any Kind<T> is a Kind. */
export interface KindDefinition<T extends KubeObject> {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /**
   * One sentence for learners: what equals Kubernetes, then after a semicolon what differs. The editor shows only the
   * second part. Absent if nothing differs.
   */
  readonly simplified?: string;
  /** Only releases with this feature serve the kind. */
  readonly needs?: Feature;
  /** Set if the kind was made from a CustomResourceDefinition. */
  readonly custom?: CustomKind;
  /** For kinds that a client defines to use a custom resource, whose definition only the server knows. */
  readonly isCustom?: true;
  /** Each has its file in apiserver/subresources/. */
  readonly subresources: readonly string[];
  /** The verbs that clients can use. The default is all verbs for stored objects. */
  readonly verbs?: readonly ResourceVerb[];
  /** Not stored in etcd. A file in apiserver/computed/ answers each request. */
  readonly computed?: boolean;
  /** Strategy AllowCreateOnUpdate: a PUT creates the object if it does not exist. */
  readonly createOnUpdate?: boolean;
  /** Strategy AllowUnconditionalUpdate: a PUT without resourceVersion overwrites any version. The default is true. */
  readonly unconditionalUpdate?: boolean;
  /** An annotation that must be a number, because upstream's internal type has a field for it. */
  readonly numericAnnotation?: string;
  /** Sets default values for absent fields (pkg/apis/…/defaults.go). Receives a private copy and can change it. */
  setDefaults?(object: WithoutDefaults<T>, release: Release): void;
  /** For reads: the stored object, or a copy with the defaults that an older release did not set. */
  withNewDefaults?(stored: T, release: Release): T;
  /** Only the spec has defaults, so a write that keeps the spec needs none. */
  readonly defaultsOnlySpec?: true;
  /**
   * For checks without a server: sets placeholders for the values that allocators and admission plugins assign before
   * validation. Can change its argument, which has no defaults yet.
   */
  assignForCheck?(object: T): void;
  /**
   * Storage BeginCreate and BeginUpdate, as far as they need no allocator. Keeps values that were assigned before, and
   * sets fields that no client owns. If it returns errors, the request ends before all other validation. Can change
   * `next`, its private copy.
   */
  beginWrite?(next: T, previous: T | undefined, release: Release): readonly FieldError[];
  /**
   * Strategy PrepareForCreate: removes fields that a client cannot set at creation, like the status, and sets the
   * generation. Can change its argument. `requester` is the user who sent the request, if there is one.
   */
  prepareForCreate?(object: Editable<T>, release: Release, requester?: UserInfo): void;
  /**
   * Strategy PrepareForUpdate: restores fields that a client cannot update, and increases the generation. Can change
   * `next`.
   */
  prepareForUpdate?(next: Editable<T>, previous: T, release: Release): void;
  /**
   * Strategy PrepareForUpdate of the status subresource: keeps only changes of the status, and of the metadata that a
   * status update can set. `now` is the current time as a timestamp.
   */
  prepareForStatusUpdate?(next: Editable<T>, previous: T, now: string, release: Release): void;
  /**
   * Returns all errors beyond those of the schema and metadata, in upstream's order and words (pkg/apis/…/validation).
   */
  validate?(object: T, release: Release): readonly FieldError[];
  validateUpdate?(next: T, previous: T, release: Release): readonly FieldError[];
  /** Validates updates of the status subresource. The default is `validateUpdate`. */
  validateStatusUpdate?(next: T, previous: T, release: Release): readonly FieldError[];
  /** Rules for metadata.name; the default is a DNS-1123 subdomain. */
  readonly nameRule?: NameRule | ((name: string, release: Release) => NameRule);
  /** The kind's strategy generates a random name for objects without one. */
  readonly namesItself?: boolean;
  /**
   * False if upstream's validation of this kind skips metadata. Metadata is then checked last, and only if there are no
   * other errors.
   */
  readonly checksMetadata?: boolean;
  /**
   * Set if the server stores the kind in another version. `columns` and `selectableFields` then receive the stored
   * object.
   */
  readonly storedAs?: StoredAs<T>;
  /** How other subresources can change the object, with their validation. */
  readonly subresourceRules?: Readonly<Record<string, SubresourceRules<T>>>;
  /** Warnings about accepted objects (WarningsOnCreate; with `previous`, WarningsOnUpdate). */
  warnings?(object: T, previous: T | undefined, release: Release): readonly string[];
  /** Warnings about updates of the status subresource. */
  statusWarnings?(object: T, release: Release): readonly string[];
  /** What the validation of this object has let pass. The client gets it even if another rule rejects the object. */
  validationWarnings?(object: T, release: Release): readonly string[];
  /** Warnings about a new object as the client sent it, before `prepareForCreate`. */
  arrivalWarnings?(object: T, release: Release): readonly string[];
  /**
   * For deprecated kinds, for example `deprecated in v1.33+; use …`. The server adds it as a warning to every response.
   */
  readonly deprecated?: string;
  /** A column without a name has cells but no heading. */
  readonly columns: readonly Column<T>[];
  rowConditions?(object: T): readonly RowCondition[];
  /** The order of rows. The default is by name. */
  rowOrder?(left: T, right: T): number;
  /** Values that field selectors can match beyond metadata.name and metadata.namespace, for example spec.nodeName. */
  selectableFields?(object: T): Readonly<Record<string, string>>;
  /**
   * A selectable field by which watches and pages are indexed, because many clients each select one value. Models
   * IndexerFuncs.
   */
  readonly index?: { readonly field: string; value(object: T): string };
  /** The server deletes objects after this time. Absent if they never expire. */
  readonly ttlSeconds?: number;
  /** Whether a completed delete returns the object instead of a Status. Models ReturnDeletedObject. */
  readonly showsDeleted?: boolean;
  /**
   * For namespaces: a delete first marks the object. The server removes it when its contents are gone and `isHeld`
   * returns false.
   * Models pkg/registry/core/namespace/storage.
   */
  readonly emptiedFirst?: { mark(object: T): T; isHeld(object: T): boolean };
  /**
   * For definitions: the first delete only makes this change, whatever its options. Later ones are as usual. `now` is a
   * timestamp.
   */
  markedFirst?(object: T, now: string): T;
  /** The grace period in seconds after which a deleted pod is removed. Absent if objects are removed at once. */
  deletionGraceSeconds?(object: T, asked: number | undefined): number;
  /**
   * What happens to dependents if the request does not say. Unsupported: there are never dependents, whatever the
   * request says.
   */
  readonly defaultPropagation?: 'Background' | 'Orphan' | 'Unsupported';
  /** The warning when a delete uses the default propagation. */
  readonly propagationWarning?: string;
}

/** The strategy of a subresource that changes the object itself. */
export interface SubresourceRules<T extends KubeObject = KubeObject> {
  /**
   * Restores the fields that the subresource cannot change. Can change `next`. `now` is the current time as a
   * timestamp.
   */
  prepare(next: Editable<T>, previous: T, now: string, release: Release): void;
  validate(next: T, previous: T, release: Release): readonly FieldError[];
}

/**
 * A kind with the values derived from its definition. It is also a typed argument for clients:
 * `client.get(ctx, pods, …)`.
 */
export interface Kind<T extends KubeObject = KubeObject> extends KindDefinition<T> {
  /** For example `v1` or `apps/v1`. */
  readonly apiVersion: string;
  /** For example `/api/v1` or `/apis/apps/v1`. */
  readonly basePath: string;
  /** For example `deployments.apps`. In the core group just the plural. */
  readonly resource: string;
  /**
   * The first part of an object's name in traces, as in `pods/default/web`. For custom kinds it has the group, because
   * plurals repeat.
   */
  readonly collection: string;
}

/** Does not register the kind. Add the result to `registry.ts` in one line. */
export function defineKind<T extends KubeObject>(definition: KindDefinition<T>): Kind<T> {
  const { group, version, plural } = definition;
  const derived = {
    apiVersion: group === '' ? version : `${group}/${version}`,
    basePath: group === '' ? `/api/${version}` : `/apis/${group}/${version}`,
    resource: group === '' ? plural : `${plural}.${group}`,
    collection: definition.custom === undefined && definition.isCustom !== true ? plural : `${plural}.${group}`,
  };
  return Object.freeze(Object.assign(emptyDefinition(), definition, derived));
}

/**
 * Each request reads many fields of its kind. V8 does that faster if all kinds have the same fields in the same order.
 */
function emptyDefinition(): object {
  return {
    group: undefined,
    version: undefined,
    kind: undefined,
    plural: undefined,
    singular: undefined,
    shortNames: undefined,
    categories: undefined,
    namespaced: undefined,
    simplified: undefined,
    needs: undefined,
    custom: undefined,
    isCustom: undefined,
    subresources: undefined,
    verbs: undefined,
    computed: undefined,
    createOnUpdate: undefined,
    unconditionalUpdate: undefined,
    numericAnnotation: undefined,
    setDefaults: undefined,
    withNewDefaults: undefined,
    defaultsOnlySpec: undefined,
    assignForCheck: undefined,
    beginWrite: undefined,
    prepareForCreate: undefined,
    prepareForUpdate: undefined,
    prepareForStatusUpdate: undefined,
    validate: undefined,
    validateUpdate: undefined,
    validateStatusUpdate: undefined,
    nameRule: undefined,
    namesItself: undefined,
    checksMetadata: undefined,
    storedAs: undefined,
    subresourceRules: undefined,
    warnings: undefined,
    statusWarnings: undefined,
    validationWarnings: undefined,
    arrivalWarnings: undefined,
    deprecated: undefined,
    columns: undefined,
    rowConditions: undefined,
    rowOrder: undefined,
    selectableFields: undefined,
    index: undefined,
    ttlSeconds: undefined,
    showsDeleted: undefined,
    emptiedFirst: undefined,
    markedFirst: undefined,
    deletionGraceSeconds: undefined,
    defaultPropagation: undefined,
    propagationWarning: undefined,
  } satisfies Record<keyof KindDefinition<KubeObject>, undefined>;
}

export function columnsOf<T extends KubeObject>({ columns }: Kind<T>, release: Release): readonly Column<T>[] {
  return columns.filter((column) => column.isIn?.(release) ?? true);
}

/** The URL path of a collection, an object or a subresource. */
export function pathOf(kind: Kind, namespace: string | undefined, name?: string, subresource?: string): string {
  const scope = kind.namespaced && namespace !== undefined ? `/namespaces/${namespace}` : '';
  return `${kind.basePath}${scope}/${kind.plural}${name === undefined ? '' : `/${name}`}${subresource === undefined ? '' : `/${subresource}`}`;
}

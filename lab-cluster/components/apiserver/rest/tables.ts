// Converts objects and lists to other representations: the Table that `kubectl get` prints, or only the metadata.
// Models apiserver/pkg/endpoints/handlers/response.go and pkg/printers.
import { perRelease } from '../../../api/shared/releases/per-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { fieldOfColumn } from '../../../api/shared/schema/column-fields.ts';
import { columnsOf, type Kind, type RowCondition } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ObjectList } from '../../../api/shared/requests/request.ts';
import { badRequest } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { asServed, internalTypeName } from '../../../api/stored-version.ts';
import type { Now } from '../../../base/sim/sim.ts';
import {
  chooseServedForm,
  type Conversion,
  headerOf,
  type MediaType,
  notAcceptable,
  notAcceptableBecause,
  notAcceptableStream,
  PROTOBUF,
  unroutable,
} from '../encoding/negotiation.ts';
import { isInProtobuf } from '../protobuf/encode-protobuf.ts';
import { prose } from '../openapi/prose.ts';
import { queryText } from './options.ts';

export type Representation =
  { readonly as: 'object' } | AsTable | { readonly as: 'metadata'; readonly version: string };

interface AsTable {
  readonly as: 'table';
  readonly version: string;
  readonly includeObject: string;
}

const PLAIN: Representation = { as: 'object' };
const INCLUDED = ['', 'None', 'Metadata', 'Object'];

/** The form of the answer. Some conversions only work for one object, others only for lists. */
export interface Expected {
  readonly kind: Kind;
  readonly shape: 'object' | 'list' | 'stream';
}

/** The first representation in `Accept` that the server supports. */
export function negotiate(request: ApiRequest, expected?: Expected): Result<Representation> {
  return negotiateAmong(request, allowsConversion, expected);
}

function negotiateAmong(
  request: ApiRequest,
  allows: typeof allowsConversion,
  expected?: Expected,
): Result<Representation> {
  const accept = headerOf(request, 'accept');
  if (accept === '') return { ok: true, value: PLAIN };
  const refused =
    expected?.kind.custom !== undefined
      ? undefined
      : unroutable(accept, expected?.shape === 'list' || expected?.shape === 'stream');
  if (refused !== undefined) return { ok: false, status: refused };
  const form = chooseServedForm(accept, allows);
  if (form === undefined) return { ok: false, status: notAcceptable() };
  if (expected?.shape === 'stream' && !isStreamable(form.mediaType, expected.kind))
    return { ok: false, status: notAcceptableStream() };
  return form.convert === undefined ? { ok: true, value: PLAIN } : representationOf(form.convert, request, expected);
}

/** For kinds that are never listed, such as reviews. They have no table. */
export function negotiateWithoutTable(request: ApiRequest): Result<Representation> {
  return negotiateAmong(request, (convert) => convert?.kind !== 'Table' && allowsConversion(convert));
}

/** YAML cannot be streamed. */
function isStreamable(mediaType: MediaType, kind: Kind): boolean {
  return (
    mediaType === 'application/json' || (mediaType === PROTOBUF && (kind.custom !== undefined || isInProtobuf(kind)))
  );
}

/** Whether the events of an accepted watch are sent as protobuf. */
export function wantsProtobuf(request: ApiRequest): boolean {
  const accept = headerOf(request, 'accept');
  return accept !== '' && chooseServedForm(accept, allowsConversion)?.mediaType === PROTOBUF;
}

/** Models RequestScope.AllowsMediaTypeTransform. */
function allowsConversion(convert: Conversion | undefined): boolean {
  if (convert === undefined) return true;
  if (convert.group !== 'meta.k8s.io' || (convert.version !== 'v1' && convert.version !== 'v1beta1')) return false;
  return ['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList'].includes(convert.kind);
}

function representationOf(
  { kind, version }: Conversion,
  request: ApiRequest,
  expected: Expected | undefined,
): Result<Representation> {
  if (kind === 'Table') {
    const includeObject = queryText(request.query, 'includeObject');
    if (INCLUDED.includes(includeObject)) return { ok: true, value: { as: 'table', version, includeObject } };
    const why = `includeObject: Invalid value: ${JSON.stringify(includeObject)}: must be 'Metadata', 'Object', 'None', or empty`;
    return { ok: false, status: badRequest(`Unable to convert to Table as requested: ${why}`) };
  }
  if (expected?.shape === 'list' && kind === 'PartialObjectMetadata') {
    const why = `you requested PartialObjectMetadata, but the requested object is a list (*${internalTypeName(expected.kind)}List)`;
    return { ok: false, status: notAcceptableBecause(why) };
  }
  if (expected?.shape === 'object' && kind === 'PartialObjectMetadataList') {
    const why = `you requested PartialObjectMetadataList, but the requested object is not a list (*${internalTypeName(expected.kind)})`;
    return { ok: false, status: notAcceptableBecause(why) };
  }
  return { ok: true, value: { as: 'metadata', version } };
}

/** Converts one object to a representation. */
export function representObject(
  kind: Kind,
  object: KubeObject,
  form: Representation,
  now: Now,
  release: Release,
): KubeObject {
  if (form.as === 'object') return asServed(kind, object);
  if (form.as === 'metadata') return metadataOf(object, form.version);
  const metadata = { resourceVersion: object.metadata.resourceVersion };
  return tableOf(kind, [object], metadata, form, now, release) as unknown as KubeObject;
}

/** Converts a bookmark, which is an object with only a version. A table prints it like any other object. */
export function representBookmark(
  kind: Kind,
  bookmark: KubeObject,
  form: Representation,
  now: Now,
  release: Release,
): KubeObject {
  const served = { ...bookmark, apiVersion: kind.apiVersion };
  if (form.as !== 'table') return form.as === 'object' ? served : metadataOf(served, form.version);
  const { cells } = rowOf(
    kind,
    { ...(kind.custom === undefined ? NOTHING : {}), ...bookmark, metadata: { ...bookmark.metadata, name: '' } },
    form,
    now.calendar.dateUs(now.nowUs),
    release,
  );
  const { resourceVersion } = bookmark.metadata;
  return tableWith(
    kind,
    [{ cells, object: includedObject(kind, served, form) }],
    { resourceVersion },
    form,
    release,
  ) as unknown as KubeObject;
}

/** The empty values that Go has in every object, as far as columns read them. */
const POD_TEMPLATE = { spec: { containers: [] } };
const NAMED = { kind: '', name: '' };
const NOTHING = {
  spec: {
    ...{
      template: POD_TEMPLATE,
      jobTemplate: { spec: { template: POD_TEMPLATE } },
      scaleTargetRef: NAMED,
      maxReplicas: 0,
    },
    ...{ schedule: '', type: '', attacher: '', nodeName: '', controller: '' },
  },
  status: {
    ...{ phase: '', replicas: 0, disruptionsAllowed: 0, attached: false },
    ...{ desiredNumberScheduled: 0, currentNumberScheduled: 0, numberReady: 0 },
  },
  ...{ template: POD_TEMPLATE, roleRef: NAMED, involvedObject: {}, revision: 0, addressType: '' },
};

export function representList(
  kind: Kind,
  list: Pick<ObjectList, 'metadata' | 'items'>,
  form: Representation,
  now: Now,
  release: Release,
): ObjectList {
  if (form.as === 'object') return listOf(kind, list);
  if (form.as === 'table') return tableOf(kind, list.items, list.metadata, form, now, release) as unknown as ObjectList;
  const items = list.items.map((object) => metadataOf(object, form.version));
  return {
    kind: 'PartialObjectMetadataList',
    apiVersion: `meta.k8s.io/${form.version}`,
    metadata: list.metadata,
    items,
  };
}

function listOf(kind: Kind, { metadata, items }: Pick<ObjectList, 'metadata' | 'items'>): ObjectList {
  const { apiVersion, custom } = kind;
  // A list of custom objects has no Go type that would omit an empty token.
  if (custom !== undefined)
    return { apiVersion, items, kind: custom.listKind, metadata: { continue: '', ...metadata } };
  const served = kind.storedAs === undefined ? items : items.map((object) => asServed(kind, object));
  return { kind: `${kind.kind}List`, apiVersion, metadata, items: served };
}

function metadataOf(object: KubeObject, version: string): KubeObject {
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata: object.metadata };
}

function tableOf(
  kind: Kind,
  objects: readonly KubeObject[],
  metadata: object,
  form: AsTable,
  now: Now,
  release: Release,
): object {
  const dateUs = now.calendar.dateUs(now.nowUs);
  const inOrder = kind.rowOrder === undefined ? objects : [...objects].sort(kind.rowOrder);
  return tableWith(
    kind,
    inOrder.map((object) => rowOf(kind, object, form, dateUs, release, objects)),
    metadata,
    form,
    release,
  );
}

function tableWith(kind: Kind, rows: readonly Row[], metadata: object, form: AsTable, release: Release): object {
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${form.version}`,
    metadata,
    columnDefinitions: definitionsOf(kind, release),
    rows,
  };
}

interface Row {
  readonly cells: readonly (string | number | boolean | null)[];
  readonly conditions?: readonly RowCondition[];
  readonly object: KubeObject | null;
}

function rowOf(
  kind: Kind,
  object: KubeObject,
  form: AsTable,
  dateUs: number,
  release: Release,
  listed?: readonly KubeObject[],
): Row {
  const cells = columnsOf(kind, release).map((column) => column.cell(object, dateUs, release, listed));
  const conditions = kind.rowConditions?.(object) ?? [];
  return { cells, ...(conditions.length === 0 ? {} : { conditions }), object: includedObject(kind, object, form) };
}

function includedObject(kind: Kind, object: KubeObject, form: AsTable): KubeObject | null {
  if (form.includeObject === 'None') return null;
  return form.includeObject === 'Object' ? asServed(kind, object) : metadataOf(object, form.version);
}

const definitions = perRelease(() => new WeakMap<Kind, readonly object[]>());

/** Uses upstream's description if the column shows a field. The definitions are cached, because they never change. */
function definitionsOf(kind: Kind, release: Release): readonly object[] {
  let known = definitions(release).get(kind);
  if (known === undefined) {
    const headed = columnsOf(kind, release).filter(({ name }) => name !== '');
    known = headed.map(({ name, type, format, description, priority }) => {
      const field = kind.custom === undefined || description === '' ? fieldOfColumn(kind.resource, name) : undefined;
      const words = field === undefined ? '' : prose(field);
      return { name, type, format: format ?? '', description: words === '' ? description : words, priority };
    });
    definitions(release).set(kind, known);
  }
  return known;
}

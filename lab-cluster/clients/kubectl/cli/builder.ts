// Finds the objects that a command line names: TYPE NAME, TYPE/NAME, selectors and files.
// Models cli-runtime/pkg/resource/builder.go.
import { objectText } from '../../../api/shared/go/json-text.ts';
import { pathSegment } from '../../../api/shared/names/names.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ObjectList } from '../../../api/shared/requests/request.ts';
import { parseLabelSelector } from '../../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../../../api/shared/selectors/selector.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { kustomized } from '../kustomize/kustomized.ts';
import { apiVersionOf, collectionPath, hasGoType, objectPath } from '../resources.ts';
import { isMap, type JsonMap, sortedJson, stringAt } from '../values.ts';
import { type Context, statusOf } from './context.ts';
import { type ApiResource, resolveResource, resolveResources, resourceOfKind } from './discovery.ts';
import { caught, fail, KubectlError, statusError } from './errors.ts';
import type { Flags } from './flags.ts';
import { type ManifestFile, objectsOfFile, readManifestFiles } from './manifest-files.ts';

export const fileFlags = {
  filename: { type: 'strings', short: 'f', help: 'A file or folder with the objects, or - for standard input.' },
  kustomize: { type: 'string', short: 'k', help: 'A folder with a kustomization.yaml.' },
  recursive: { type: 'boolean', short: 'R', help: 'Also read the folders inside the folder of -f.' },
} as const satisfies Flags;

export const selectorFlag = {
  selector: { type: 'string', short: 'l', help: 'Select objects by label, such as -l app=web,tier!=db.' },
} as const satisfies Flags;

export const fieldSelectorFlag = {
  'field-selector': { type: 'string', help: 'Select objects by field, such as --field-selector status.phase=Running.' },
} as const satisfies Flags;

export const allNamespacesFlag = {
  'all-namespaces': { type: 'boolean', short: 'A', help: 'Use the objects of all namespaces.' },
} as const satisfies Flags;

/** The names are those of the flags, so that a command can pass `{ ...flags, args }`. */
export interface Selection {
  readonly args?: readonly string[];
  readonly filename?: readonly string[];
  readonly kustomize?: string;
  readonly recursive?: boolean;
  readonly selector?: string;
  readonly 'field-selector'?: string;
  readonly all?: boolean;
  readonly 'all-namespaces'?: boolean;
  /** A type without names means all its objects, as in `kubectl get pods`. */
  readonly listsByDefault?: boolean;
  /** The command works with Go's types, which custom kinds lack. */
  readonly isTyped?: boolean;
  /** Manifests that the command has read or generated itself, in addition to `filename`. */
  readonly files?: readonly ManifestFile[];
}

/** One object, or a collection if it has no name. The server has not been asked for it yet. */
export interface Query {
  readonly resource: ApiResource;
  /** Undefined for cluster-scoped resources, and for all namespaces. */
  readonly namespace: string | undefined;
  readonly name: string | undefined;
  /** The object as a file has it, with its namespace filled in. */
  readonly manifest?: JsonMap;
  readonly source?: string;
}

export interface Target extends Query {
  readonly name: string;
  /** The object as the server has it. */
  readonly object: KubeObject;
}

export interface Plan {
  /** In the order of the command line. An error stands for a manifest that cannot be used. */
  readonly queries: readonly (Query | KubectlError)[];
  /** The user named exactly one object, so it is printed without a List around it. */
  readonly isSingle: boolean;
}

export interface Found {
  readonly targets: readonly Target[];
  /** Pass them to `failIfAny` after the targets have been handled. */
  readonly errors: KubectlError[];
  readonly isSingle: boolean;
}

const NO_RESOURCES = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

/** Reads the selected objects from the server. Fails at once if the command line is wrong. */
export function* findObjects(ctx: Context, selection: Selection): Task<Found> {
  const { queries, isSingle } = yield* planQueries(ctx, selection);
  const targets: Target[] = [];
  const errors: KubectlError[] = [];
  for (const query of queries) {
    try {
      if (query instanceof KubectlError) throw query;
      const body = yield* fetchQuery(ctx, query, requestOf(query, selection));
      for (const object of itemsOf(query, body)) {
        if (selection.isTyped === true && !hasGoType(object))
          fail(
            `no kind "${object.kind}" is registered for version "${object.apiVersion}" in scheme "pkg/scheme/scheme.go:28"`,
          );
        targets.push({ ...query, namespace: object.metadata.namespace, name: object.metadata.name, object });
      }
    } catch (error) {
      errors.push(caught(error));
    }
  }
  return { targets, errors, isSingle };
}

/** Resolves types and reads files, without asking the server for objects. */
export function* planQueries(ctx: Context, selection: Selection): Task<Plan> {
  const { args = [], filename = [] } = selection;
  if (filename.length === 0 && !selection.kustomize && selection.files === undefined)
    return yield* planArguments(ctx, selection);
  const files = [...(yield* selectedFiles(ctx, selection)), ...(selection.files ?? [])];
  if (args.length > 0)
    fail('when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well');
  const queries: (Query | KubectlError)[] = [];
  for (const file of files)
    for (const object of objectsOfFile(file))
      queries.push(object instanceof KubectlError ? object : yield* manifestQuery(ctx, object, file.source));
  const { selector = '' } = selection;
  const parsed = parseLabelSelector(selector);
  if (!parsed.ok) return fail(`the provided selector "${selector}" is not valid: ${parsed.problem}`);
  const selected = queries.filter(
    (query) =>
      query instanceof KubectlError ||
      matchesRequirements(parsed.value, (query.manifest as Partial<KubeObject>).metadata?.labels),
  );
  return {
    queries: selected,
    isSingle: queries.length === 1 && (filename.length === 0 || files[0]?.source === filename[0]),
  };
}

/** The texts that `-f` or `-k` names. */
export function* selectedFiles(ctx: Context, selection: Selection): Task<readonly ManifestFile[]> {
  const { filename = [], kustomize = '' } = selection;
  if (kustomize === '') return filename.length > 0 ? yield* readManifestFiles(ctx, filename, selection) : [];
  if (filename.length > 0) fail('only one of -f or -k can be specified');
  if (selection.recursive === true) fail("the -k flag can't be used with -f or -R");
  return [{ source: kustomize, text: yield* kustomized(ctx, kustomize) }];
}

/** The path of the object or collection. */
export function pathOf({ resource, namespace, name }: Pick<Query, 'resource' | 'namespace' | 'name'>): string {
  return name === undefined ? collectionPath(resource, namespace) : objectPath(resource, namespace, name);
}

export function requestOf(query: Query, { selector, 'field-selector': fields }: Selection): ApiRequest {
  if (query.name === '') fail('resource name may not be empty');
  const problems = pathSegment(query.name ?? 'list');
  if (problems.length > 0) fail(`invalid resource name ${JSON.stringify(query.name)}: [${problems.join(' ')}]`);
  const selectors = { ...(selector ? { labelSelector: selector } : {}), ...(fields ? { fieldSelector: fields } : {}) };
  return { method: 'GET', path: pathOf(query), query: query.name === undefined ? selectors : {} };
}

/** Sends the request of a query, and words a refusal like kubectl. */
export function* fetchQuery(
  ctx: Context,
  { resource, namespace, name }: Query,
  request: ApiRequest,
): Task<KubeObject | ObjectList> {
  const response = yield* ctx.send(request);
  if (response.code < 400) return decoded(response.body, name);
  const status = statusOf(response);
  if (name === undefined && (status.code === 400 || status.code === 404)) {
    const what = `"${resource.group}/${resource.version}, Resource=${resource.plural}"`;
    const [labels, fields] = ['labelSelector', 'fieldSelector'].map((key) =>
      JSON.stringify(request.query?.[key] ?? ''),
    );
    const isSelected = labels !== '""' || fields !== '""';
    throw statusError(
      status,
      isSelected
        ? `Unable to find ${what} that match label selector ${labels}, field selector ${fields}: `
        : `Unable to list ${what}: `,
    );
  }
  if (status.code === 404 && namespace !== undefined && namespace !== 'default') {
    const parent = yield* ctx.send({ method: 'GET', path: `/api/v1/namespaces/${encodeURIComponent(namespace)}` });
    if (parent.code === 404) throw statusError(statusOf(parent));
  }
  throw statusError(status);
}

/** An aggregated server can answer anything. Go's decoder would fail, or leave the missing parts empty. */
function decoded(body: unknown, name: string | undefined): KubeObject | ObjectList {
  if (!isPlainObject(body)) return fail('the server sent a response that is no Kubernetes object');
  const { kind, items } = body;
  const isList = name === undefined && kind !== 'Table';
  const whole = hasMetadata(body) ? body : { ...body, metadata: {} };
  return (isList
    ? { ...whole, items: Array.isArray(items) ? items.filter(hasMetadata) : [] }
    : whole) as unknown as KubeObject;
}

function hasMetadata(item: unknown): boolean {
  return isPlainObject(item) && isPlainObject(item['metadata']);
}

/** The objects of a response, each with its kind. */
export function itemsOf({ resource, name }: Query, body: KubeObject | ObjectList): readonly KubeObject[] {
  if (name !== undefined) return [asSent(body as KubeObject)];
  return (body as ObjectList).items.map((item) =>
    asSent({ ...item, apiVersion: apiVersionOf(resource), kind: resource.kind }),
  );
}

/** The object as it arrives over HTTP, where some empty lists are null and no field is undefined. */
export function asSent<T extends object>(object: T): T {
  return JSON.parse(objectText(object)) as T;
}

function* planArguments(ctx: Context, selection: Selection): Task<Plan> {
  const { args = [], selector = '', 'field-selector': fields = '' } = selection;
  const [types, ...names] = args;
  const isSelected = selector !== '' || fields !== '' || selection.all === true;
  if (types === undefined)
    return fail(isSelected ? 'at least one resource must be specified to use a selector' : NO_RESOURCES);
  const pairs: (readonly [ApiResource, string | undefined])[] = [];
  if (args.some((arg) => arg.includes('/'))) {
    if (!args.every((arg) => arg.includes('/')))
      fail(
        "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
      );
    const named = args.map(splitTypeAndName);
    if (isSelected) fail('selectors and the all flag cannot be used when passing resource/name arguments');
    for (const [type, name] of named) pairs.push([yield* resolveResource(ctx, type), name]);
  } else {
    if (names.length > 0 && isSelected) fail('name cannot be provided when a selector is specified');
    if (selection.all === true && selector !== '') fail("setting 'all' parameter but found a non empty selector. ");
    const expanded: ApiResource[] = [];
    for (const type of new Set(types.split(','))) expanded.push(...(yield* resolveResources(ctx, type)));
    if (names.length > 0 && expanded.length > 1 && !types.includes(',')) fail('you must specify only one resource');
    for (const resource of new Set(expanded))
      for (const name of names.length > 0 ? names : [undefined]) pairs.push([resource, name]);
  }
  const queries: Query[] = [];
  for (const [resource, name] of pairs) {
    const isEverywhere = selection['all-namespaces'] === true;
    if (name === undefined && !isSelected && selection.listsByDefault !== true)
      fail('resource(s) were provided, but no name was specified');
    if (name !== undefined && isEverywhere && resource.namespaced)
      fail('a resource cannot be retrieved by name across all namespaces');
    queries.push({ resource, name, namespace: resource.namespaced && !isEverywhere ? ctx.namespace : undefined });
  }
  return { queries, isSingle: queries.length === 1 && queries[0]?.name !== undefined };
}

function splitTypeAndName(arg: string): readonly [string, string] {
  const [type = '', name = '', ...more] = arg.split('/');
  if (more.length > 0) fail('arguments in resource/name form may not have more than one slash');
  if (type === '' || name === '' || type.includes(','))
    fail('arguments in resource/name form must have a single resource and name');
  return [type, name];
}

function* manifestQuery(ctx: Context, object: JsonMap, source: string): Task<Query | KubectlError> {
  const [apiVersion = '', kind = ''] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')];
  const [name = '', written = ''] = [stringAt(object['metadata'], 'name'), stringAt(object['metadata'], 'namespace')];
  if (kind === '')
    return new KubectlError(`unable to decode "${source}": Object 'Kind' is missing in '${sortedJson(object)}'`);
  const resource = yield* resourceOfKind(ctx, apiVersion, kind);
  if (resource === undefined)
    return new KubectlError(
      `resource mapping not found for name: "${name}" namespace: "${written}" from "${source}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    );
  if (resource.namespaced && written !== '' && ctx.isNamespaceGiven && written !== ctx.namespace)
    return new KubectlError(
      `the namespace from the provided object "${written}" does not match the namespace "${ctx.namespace}". You must pass '--namespace=${written}' to perform this operation.`,
    );
  const namespace = resource.namespaced ? written || ctx.namespace : undefined;
  const { namespace: _, ...metadata } = isMap(object['metadata']) ? object['metadata'] : {};
  return {
    resource,
    namespace,
    name,
    source,
    manifest: { ...object, metadata: namespace === undefined ? metadata : { ...metadata, namespace } },
  };
}

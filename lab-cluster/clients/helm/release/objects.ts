// Turns the manifest of a release into objects, and decides which objects of the cluster belong to the release.
// Models Build of pkg/kube, and pkg/action/validate.go.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { flattenLists } from '../../kubectl/apply.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import { readObjects } from '../../kubectl/read-objects.ts';
import { apiVersionOf, objectPath, type Resource } from '../../kubectl/resources.ts';
import { isMap, type JsonMap, sortedJson, stringAt, valueAt } from '../../kubectl/values.ts';
import { type ObjectAddress, prefixed, type ReleaseClient } from './release-client.ts';
import type { Release } from './release-types.ts';

export interface ReleaseObject extends ObjectAddress {
  readonly manifest: JsonMap;
}

type Owner = Pick<Release, 'name' | 'namespace'>;

const MANAGED_BY = 'app.kubernetes.io/managed-by';

/** Fails with the problems of all documents. `validates` only chooses the words for a missing kind. */
export function* buildObjects(
  client: ReleaseClient,
  manifest = '',
  { validates = true } = {},
): Task<readonly ReleaseObject[]> {
  const { objects, errors } = readObjects(manifest, '');
  if (errors.length > 0) fail(errors.join().replace(/^error: /, ''));
  const built: (ReleaseObject | string)[] = [];
  for (const object of flattenLists(objects))
    built.push(buildObject(isMap(object) ? object : {}, yield* client.resources(), client.namespace, { validates }));
  const problems = [...new Set(built.filter((one) => typeof one === 'string'))];
  if (problems.length > 0) fail(problems.length === 1 ? problems.join() : `[${problems.join(', ')}]`);
  return built.filter((one) => typeof one !== 'string');
}

function buildObject(
  object: JsonMap,
  resources: readonly Resource[],
  defaultNamespace: string,
  { validates }: { readonly validates: boolean },
): ReleaseObject | string {
  const [apiVersion = '', kind = ''] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')];
  const unset = [...(apiVersion === '' ? ['apiVersion not set'] : []), ...(kind === '' ? ['kind not set'] : [])];
  if (validates && unset.length > 0)
    return `error validating "": error validating data: ${unset.length === 1 ? unset.join() : `[${unset.join(', ')}]`}`;
  if (kind === '')
    return `unable to decode "": Object 'Kind' is missing in '${sortedJson({ ...object, data: undefined, stringData: undefined })}'`;
  const { namespace: written, ...metadata } = isMap(object['metadata']) ? object['metadata'] : {};
  const wrong = metadataProblem({ ...metadata, namespace: written });
  if (wrong !== undefined) return `unable to decode "": json: cannot unmarshal ${wrong}`;
  const [name, own] = [stringAt(metadata, 'name') ?? '', typeof written === 'string' ? written : ''];
  const resource = resources.find((one) => one.kind === kind && apiVersionOf(one) === apiVersion);
  if (resource === undefined)
    return `resource mapping not found for name: "${name}" namespace: "${own}" from "": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`;
  const namespace = resource.namespaced ? own || defaultNamespace : undefined;
  return {
    resource,
    namespace,
    name,
    manifest: { ...object, metadata: { ...metadata, ...(namespace !== undefined && { namespace }) } },
  };
}

/** A template that forgets `quote` makes a number of a label. The client refuses that before the server sees it. */
function metadataProblem(metadata: JsonMap): string | undefined {
  const problem = (value: unknown, field: string, type: string): string => {
    const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    return `${found} into Go struct field ObjectMeta.metadata.${field} of type ${type}`;
  };
  const isWrong = (value: unknown): boolean => value !== undefined && value !== null && typeof value !== 'string';
  for (const field of ['annotations', 'labels']) {
    const map = metadata[field] ?? {};
    if (!isMap(map)) return problem(map, field, 'map[string]string');
    const wrong = Object.values(map).find(isWrong);
    if (wrong !== undefined) return problem(wrong, field, 'string');
  }
  const field = ['generateName', 'name', 'namespace'].find((name) => isWrong(metadata[name]));
  return field && problem(metadata[field], field, 'string');
}

/** The same for each version of a kind. */
export function keyOf({ resource, namespace = '', name }: ObjectAddress): string {
  return `${resource.group}/${resource.kind}/${namespace}/${name}`;
}

export function pathOf({ resource, namespace, name }: ObjectAddress): string {
  return name === '' ? fail('resource name may not be empty') : objectPath(resource, namespace, name);
}

/** Undefined if the cluster has no such object. */
export function* liveObject(client: ReleaseClient, address: ObjectAddress): Task<KubeObject | undefined> {
  return yield* client.find(pathOf(address));
}

/** The object has the annotation that keeps it when the release drops it. */
export function isKept(object: unknown): boolean {
  return (
    stringAt(valueAt(object, ['metadata', 'annotations']), 'helm.sh/resource-policy')
      ?.trim()
      .toLowerCase() === 'keep'
  );
}

export function withOwner<T extends Pick<ReleaseObject, 'manifest'>>(object: T, owner: Owner): T {
  const metadata = object.manifest['metadata'] as Readonly<Record<string, JsonMap | undefined>>;
  const texts = (map: JsonMap | undefined): JsonMap =>
    Object.fromEntries(Object.entries(map ?? {}).map(([key, text]) => [key, text ?? '']));
  const labels = { ...texts(metadata['labels']), [MANAGED_BY]: 'Helm' };
  const annotations = { ...texts(metadata['annotations']), ...annotationsOf(owner) };
  return { ...object, manifest: { ...object.manifest, metadata: { ...metadata, labels, annotations } } };
}

/**
 * Returns those of the objects that exist already. Fails if one of them belongs to another release or to none, unless
 * `takesOwnership`.
 */
export function* adoptable(
  client: ReleaseClient,
  objects: readonly ReleaseObject[],
  owner: Owner,
  { takesOwnership = false },
): Task<readonly ReleaseObject[]> {
  const existing: ReleaseObject[] = [];
  for (const object of objects) {
    if (object.name === '' && stringAt(object.manifest['metadata'], 'generateName')) continue;
    const live = yield* prefixed(
      `could not get information about the resource ${described(object)}`,
      liveObject(client, object),
    );
    if (live === undefined) continue;
    const problem = takesOwnership ? undefined : objectProblem(object, live, owner);
    if (problem !== undefined) fail(problem);
    existing.push(object);
  }
  return existing;
}

/** Why helm refuses an object before it sends any. `live` is the object that the release would adopt. */
export function objectProblem(object: ReleaseObject, live: KubeObject | undefined, owner: Owner): string | undefined {
  const built = buildObject(object.manifest, [object.resource], owner.namespace, { validates: true });
  if (typeof built === 'string') return built;
  const problems = live === undefined ? [] : ownershipProblems(live, owner);
  if (problems.length === 0) return undefined;
  return `${described(object)} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`;
}

function described({ resource, name, namespace = '' }: ObjectAddress): string {
  return `${resource.kind} "${name}" in namespace "${namespace}"`;
}

function annotationsOf({ name, namespace }: Owner): Readonly<Record<string, string>> {
  return { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace };
}

function ownershipProblems({ metadata }: KubeObject, owner: Owner): readonly string[] {
  const check = (what: string, key: string, wanted: string, found: string | undefined): readonly string[] => {
    if (found === wanted) return [];
    const rule =
      found === undefined
        ? `missing key "${key}": must be set to "${wanted}"`
        : `key "${key}" must equal "${wanted}": current value is "${found}"`;
    return [`${what} validation error: ${rule}`];
  };
  return [
    ...check('label', MANAGED_BY, 'Helm', metadata.labels?.[MANAGED_BY]),
    ...Object.entries(annotationsOf(owner)).flatMap(([key, wanted]) =>
      check('annotation', key, wanted, metadata.annotations?.[key]),
    ),
  ];
}

// Applies and deletes the objects of manifests like `kubectl apply -f` and `kubectl delete -f`: in order, and
// continuing after errors.
// Models staging/src/k8s.io/kubectl/pkg/cmd/apply.
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import { neededDefinitions, untilEstablished } from './apply-definitions.ts';
import { applyObject, type ApplyTarget, withoutVersion } from './apply-object.ts';
import { isFailure, type KubeApi } from './kube-api.ts';
import { objectName, refusal, warning } from './kubectl-words.ts';
import {
  collectionName,
  collectionPath,
  objectPath,
  type ObjectRef,
  type Resource,
  type RestMapper,
} from './resources.ts';
import { isMap, stringAt } from './values.ts';

const fieldManager = 'kubectl-client-side-apply';

export interface ApplyOptions {
  /** Name of the file in messages. */
  readonly source: string;
  /** Namespace of namespaced objects whose manifest names none. */
  readonly namespace: string;
  /** Like `--dry-run=server`: the server returns the result but stores nothing. */
  readonly dryRun?: boolean;
  /** False is like `--validate=false`: the server drops unknown fields. */
  readonly validates?: boolean;
}

/** The result for one object. `lines` are printed unchanged. */
export interface Outcome {
  readonly ok: boolean;
  readonly lines: readonly string[];
  readonly ref?: ObjectRef;
  readonly change: 'created' | 'configured' | 'unchanged' | 'deleted' | 'failed';
  /** The object before the change, if it existed. */
  readonly before?: KubeObject;
  /** The object that the server returned. */
  readonly after?: KubeObject;
  /** The error that the server returned. */
  readonly status?: Status;
}

/** Replaces each list (`List`, `PodList`, …) by its items. */
export function flattenLists(manifests: readonly unknown[]): readonly unknown[] {
  return manifests.flatMap((manifest) => {
    if (!isMap(manifest) || !stringAt(manifest, 'kind')?.endsWith('List')) return [manifest];
    const { items } = manifest;
    if (Array.isArray(items)) return flattenLists(items);
    // A List without items has no objects.
    return manifest['kind'] === 'List' && (items === undefined || items === null) ? [] : [manifest];
  });
}

/**
 * Returns one outcome for each object. Unlike in the real kubectl, a CustomResourceDefinition goes first if other
 * manifests use its kind, because the server rejects those objects until it knows the kind.
 */
export async function applyManifests(
  api: KubeApi,
  mapper: RestMapper,
  manifests: readonly unknown[],
  options: ApplyOptions,
): Promise<readonly Outcome[]> {
  const [definitions, others] = splitDefinitions(manifests);
  const apply = (target: ApplyTarget): Promise<Outcome> => applyOne(api, target, options);
  const first = await forEachTarget(mapper, definitions, options, apply);
  const stored = first.flatMap(({ after }) => after ?? []) as CustomResourceDefinition[];
  if (options.dryRun !== true) await untilEstablished(api, stored);
  const outcomes = [...first, ...(await forEachTarget(mapper, others, options, apply))];
  return outcomes.length > 0 ? outcomes : [failed(['error: no objects passed to apply'])];
}

/** The order in which `applyManifests` returns their outcomes. */
export function inApplyOrder(manifests: readonly unknown[]): readonly unknown[] {
  return splitDefinitions(manifests).flat();
}

/** Like `kubectl create -f`, for one object. */
export async function createManifest(
  api: KubeApi,
  mapper: RestMapper,
  manifest: unknown,
  options: ApplyOptions,
): Promise<Outcome> {
  const target = await resolveTarget(mapper, manifest, options);
  if (typeof target === 'string') return failed([target]);
  const response = await api.request({
    method: 'POST',
    path: collectionPath(target.resource, target.namespace),
    query: { ...writeQuery(options), fieldManager: 'kubectl-create' },
    headers: { ...headersOf(api), 'content-type': 'application/json' },
    body: JSON.stringify(withoutVersion(target.manifest)),
  });
  if (isFailure(response))
    return failed([refusal(response.body, 'creating', options.source)], refOf(target), response.body);
  const after = response.body as KubeObject;
  const { name } = after.metadata;
  const lines = [`${objectName(target.resource, name)} ${changeText('created', options)}`];
  return { ok: true, lines, ref: refOf({ ...target, name }), change: 'created', after };
}

/** Deletes the objects of the manifests in order, and the definitions of their kinds last. */
export async function deleteManifests(
  api: KubeApi,
  mapper: RestMapper,
  manifests: readonly unknown[],
  options: ApplyOptions,
): Promise<readonly Outcome[]> {
  const [definitions, others] = splitDefinitions(manifests);
  return forEachTarget(mapper, [...others, ...definitions], options, (target) => deleteOne(api, target, options));
}

/** Separates the CustomResourceDefinitions that other manifests need from the rest. */
function splitDefinitions(
  manifests: readonly unknown[],
): readonly [definitions: readonly unknown[], others: readonly unknown[]] {
  const all = flattenLists(manifests);
  const needed = neededDefinitions(all);
  return [[...needed], all.filter((manifest) => !needed.has(manifest))];
}

/**
 * Acts on one object after another. A manifest that kubectl rejects by itself gets a failed outcome, and the next one
 * still runs.
 */
async function forEachTarget(
  mapper: RestMapper,
  manifests: readonly unknown[],
  options: ApplyOptions,
  act: (target: ApplyTarget) => Promise<Outcome>,
): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  mapper.forgetCustom();
  for (const manifest of manifests) {
    const target = await resolveTarget(mapper, manifest, options);
    if (typeof target === 'string') outcomes.push(failed([target]));
    else if (target.name === '') outcomes.push(failed([missingName(target, options)]));
    else outcomes.push(await act(target));
  }
  return outcomes;
}

function missingName({ manifest, resource: { kind } }: ApplyTarget, { source }: ApplyOptions): string {
  const generated = stringAt(manifest['metadata'], 'generateName');
  if (generated) return `error: from ${generated}: cannot use generate name with apply`;
  return `error: error when retrieving current configuration of: ${kind} from ${JSON.stringify(source)}: resource name may not be empty`;
}

function failed(lines: readonly string[], ref?: ObjectRef, status?: Status): Outcome {
  return { ok: false, lines, change: 'failed', ...(ref && { ref }), ...(status && { status }) };
}

function headersOf({ release = BASE_RELEASE }: KubeApi): Readonly<Record<string, string>> {
  return { 'user-agent': userAgentOf(release, 'kubectl') };
}

/** The query parameters of a write. */
function writeQuery({ dryRun, validates = true }: ApplyOptions): Readonly<Record<string, string>> {
  return { fieldManager, fieldValidation: validates ? 'Strict' : 'Ignore', ...(dryRun === true && { dryRun: 'All' }) };
}

/** The text that kubectl prints after an object's name. */
function changeText(change: string, { dryRun }: ApplyOptions): string {
  return dryRun === true ? `${change} (server dry run)` : change;
}

/** Finds the resource, namespace and name for a manifest. Returns kubectl's error text if that fails. */
async function resolveTarget(
  mapper: RestMapper,
  manifest: unknown,
  options: ApplyOptions,
): Promise<ApplyTarget | string> {
  const [apiVersion, kind] = [stringAt(manifest, 'apiVersion'), stringAt(manifest, 'kind')];
  return targetOf(manifest, apiVersion && kind ? await mapper.find(apiVersion, kind) : undefined, options);
}

/** Like `resolveTarget`, for a caller that has already looked up the resource of the manifest's kind. */
export function targetOf(
  manifest: unknown,
  resource: Resource | undefined,
  options: ApplyOptions,
): ApplyTarget | string {
  const file = JSON.stringify(options.source);
  if (!isMap(manifest)) return `error: error parsing ${file}: a manifest must be a map of fields`;
  const apiVersion = stringAt(manifest, 'apiVersion');
  const kind = stringAt(manifest, 'kind');
  if (!kind) return `error: error validating ${file}: error validating data: kind not set`;
  if (!apiVersion) return `error: error validating ${file}: error validating data: apiVersion not set`;
  const metadata = isMap(manifest['metadata']) ? manifest['metadata'] : {};
  const name = stringAt(metadata, 'name') ?? '';
  const ownNamespace = stringAt(metadata, 'namespace');
  if (resource === undefined) {
    return (
      `error: resource mapping not found for name: ${JSON.stringify(name)} namespace: ${JSON.stringify(ownNamespace ?? '')} from ${file}: ` +
      `no matches for kind ${JSON.stringify(kind)} in version ${JSON.stringify(apiVersion)}\nensure CRDs are installed first`
    );
  }
  const namespace = resource.namespaced ? (ownNamespace ?? options.namespace) : undefined;
  return {
    resource,
    namespace,
    name,
    manifest: namespace === undefined ? manifest : { ...manifest, metadata: { ...metadata, namespace } },
  };
}

function refOf(target: ApplyTarget): ObjectRef {
  const { namespace, name } = target;
  return { plural: collectionName(target.resource), name, ...(namespace !== undefined && { namespace }) };
}

/**
 * `applyObject` decides what to send: it reads the live object, and then creates or patches it. It yields each request,
 * or a line to print. This function sends the requests, and gives it the responses.
 */
async function applyOne(api: KubeApi, target: ApplyTarget, options: ApplyOptions): Promise<Outcome> {
  const lines: string[] = [];
  const steps = applyObject(target, writeQuery(options));
  let step = steps.next();
  while (step.done !== true) {
    if (typeof step.value === 'string') {
      lines.push(step.value);
      step = steps.next();
      continue;
    }
    const response = await api.request({ ...step.value, headers: { ...headersOf(api), ...step.value.headers } });
    lines.push(...(response.warnings ?? []).map(warning));
    step = steps.next(response);
  }
  const applied = step.value;
  if (applied.change === 'failed')
    return failed([...lines, refusal(applied.status, applied.doing, options.source)], refOf(target), applied.status);
  lines.push(`${objectName(target.resource, target.name)} ${changeText(applied.change, options)}`);
  return { ok: true, lines, ref: refOf(target), ...applied };
}

async function deleteOne(api: KubeApi, target: ApplyTarget, options: ApplyOptions): Promise<Outcome> {
  const { resource, namespace, name } = target;
  const response = await api.request({
    method: 'DELETE',
    path: objectPath(resource, namespace, name),
    headers: { ...headersOf(api), 'content-type': 'application/json' },
    body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' },
  });
  if (isFailure(response))
    return failed([refusal(response.body, 'deleting', options.source)], refOf(target), response.body);
  const where = namespace === undefined ? '' : ` from ${namespace} namespace`;
  const line = `${qualifiedKind(resource)} ${JSON.stringify(name)} deleted${where}`;
  return { ok: true, lines: [line], ref: refOf(target), change: 'deleted' };
}

function qualifiedKind(resource: Resource): string {
  const kind = resource.kind.toLowerCase();
  return resource.group === '' ? kind : `${kind}.${resource.group}`;
}

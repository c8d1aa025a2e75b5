// Creates, changes and deletes the objects of a release: with server-side apply, or with the patches of Helm 3.
// Models pkg/kube/client.go.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Outcome } from '../../kubectl/apply.ts';
import { withoutVersion } from '../../kubectl/apply-object.ts';
import { statusOf } from '../../kubectl/cli/context.ts';
import { fail, statusError } from '../../kubectl/cli/errors.ts';
import { mergePatchBetween, threeWayMergePatch } from '../../kubectl/json-merge-patch.ts';
import { objectName } from '../../kubectl/kubectl-words.ts';
import { apiVersionOf, collectionName, collectionPath, hasGoType } from '../../kubectl/resources.ts';
import { threeWayPatch } from '../../kubectl/three-way-patch.ts';
import { isEqual, type JsonMap, sortedJson, typeText } from '../../kubectl/values.ts';
import { handedOverFields } from '../../kubectl/write/field-managers.ts';
import { isKept, keyOf, liveObject, pathOf, type ReleaseObject } from './objects.ts';
import { type ObjectAddress, prefixed, problemOf, type ReleaseClient } from './release-client.ts';

export interface WriteOptions {
  readonly isServerSide: boolean;
  readonly forcesConflicts?: boolean | undefined;
  readonly replaces?: boolean | undefined;
  /** The fields that helm set with patches become those of its server-side apply. */
  readonly movesToServerSide?: boolean;
  /** A patch of a custom resource also compares with the live object. */
  readonly mergesCustomKinds?: boolean | undefined;
  /** The server returns the results but stores nothing. */
  readonly isDryRun?: boolean;
}

const fieldManager = 'helm';

/** Goes on after a failure, and fails with all of them. */
export function* createObjects(
  client: ReleaseClient,
  objects: readonly ReleaseObject[],
  options: WriteOptions,
): Task<void> {
  const problems: string[] = [];
  for (const object of objects) {
    const problem = yield* problemOf(createObject(client, object, options));
    if (problem !== undefined) problems.push(problem);
  }
  if (problems.length > 0) fail(problems.join('\n'));
}

/** Leads from the objects of one revision to those of the next. `created` gets the new objects, also if this fails. */
export function* updateObjects(
  client: ReleaseClient,
  {
    from,
    to,
    created = [],
  }: {
    readonly from: readonly ReleaseObject[];
    readonly to: readonly ReleaseObject[];
    readonly created?: ReleaseObject[];
  },
  options: WriteOptions,
): Task<void> {
  if (options.forcesConflicts && !options.isServerSide)
    fail('invalid client update option(s): forceConflicts enabled when serverSideApply disabled');
  if (options.replaces && options.isServerSide)
    fail('invalid operation: cannot use server-side apply and force replace together');
  const dropped = new Map(from.map((object) => [keyOf(object), object]));
  const earlier = new Map(dropped);
  const problems: string[] = [];
  for (const object of to) {
    dropped.delete(keyOf(object));
    const live = yield* prefixed('could not get information about the resource', liveObject(client, object));
    if (live === undefined) created.push(object);
    const write = live
      ? updateObject(client, object, earlier.get(keyOf(object)) ?? object, live, options)
      : createObject(client, object, options);
    const problem = yield* problemOf(write);
    // A dry run goes on, so that a diff shows every object.
    if (problem !== undefined && live === undefined && !options.isDryRun) fail(`failed to create resource: ${problem}`);
    if (problem !== undefined) problems.push(problem);
  }
  if (problems.length > 0) fail(problems.join(' && '));
  for (const object of dropped.values()) {
    const live = yield* liveObject(client, object);
    if (live === undefined || isKept(live)) continue;
    if (options.isDryRun) client.outcomes.push({ ...outcomeOf(object, 'deleted'), before: live });
    else yield* prefixed(`failed to delete resource ${object.name}`, deleteObject(client, object));
  }
}

/** An object that is gone already is no failure. */
export function* deleteObject(
  client: ReleaseClient,
  object: ObjectAddress,
  propagationPolicy = 'Background',
): Task<void> {
  const path = pathOf(object);
  // The cluster view would show the deletion of a missing object as a rejected write.
  if ((yield* client.send({ method: 'GET', path })).code === 404) return;
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy };
  const response = yield* client.send({
    method: 'DELETE',
    path,
    headers: { 'content-type': 'application/json' },
    body,
  });
  if (response.code >= 400 && response.code !== 404) throw refusal(client, object, statusOf(response));
  client.outcomes.push(outcomeOf(object, 'deleted'));
}

function* createObject(client: ReleaseClient, object: ReleaseObject, options: WriteOptions): Task<void> {
  if (options.isServerSide) return yield* applyOnServer(client, object, undefined, options);
  const path = collectionPath(object.resource, object.namespace);
  yield* write(client, object, undefined, {
    method: 'POST',
    path,
    ...bodyOf(withoutVersion(object.manifest), 'json', options),
  });
}

function* updateObject(
  client: ReleaseClient,
  object: ReleaseObject,
  earlier: ReleaseObject,
  live: KubeObject,
  options: WriteOptions,
): Task<void> {
  const { resource, manifest, name } = object;
  const path = pathOf(object);
  if (options.isServerSide) {
    const patch = options.movesToServerSide ? handedOverFields(live, fieldManager) : undefined;
    if (patch !== undefined)
      yield* client.request({ method: 'PATCH', path, ...bodyOf(patch, 'json-patch+json', options) });
    return yield* applyOnServer(client, object, live, options);
  }
  if (options.replaces) {
    const metadata = { resourceVersion: live.metadata.resourceVersion, ...(manifest['metadata'] as JsonMap) };
    const request = {
      method: 'PUT',
      path,
      ...bodyOf({ ...manifest, metadata }, 'json', options, { fieldValidation: 'Strict' }),
    } as const;
    return yield* prefixed('failed to replace object', write(client, object, live, request));
  }
  const { type, patch } = patchOf(object, earlier.manifest, live, options);
  if (Object.keys(patch).length === 0)
    return void client.outcomes.push({ ...outcomeOf(object, 'unchanged'), before: live, after: live });
  const request = { method: 'PATCH', path, ...bodyOf(patch, type, options) } as const;
  yield* prefixed(`cannot patch "${name}" with kind ${resource.kind}`, write(client, object, live, request));
}

/** The patch of Helm 3. */
export function patchOf(
  { resource, manifest }: ReleaseObject,
  earlier: JsonMap,
  live: KubeObject,
  options: Pick<WriteOptions, 'mergesCustomKinds'>,
): { readonly type: string; readonly patch: JsonMap } {
  const states = [earlier, manifest, live as unknown as JsonMap] as const;
  const isStrategic = hasGoType({ apiVersion: apiVersionOf(resource), kind: resource.kind });
  const mergePatch = (): JsonMap =>
    options.mergesCustomKinds ? threeWayMergePatch(...states) : mergePatchBetween(earlier, manifest);
  const patch = isStrategic ? threeWayPatch(resource.kind, ...states) : mergePatch();
  return { type: `${isStrategic ? 'strategic-' : ''}merge-patch+json`, patch };
}

function* applyOnServer(
  client: ReleaseClient,
  object: ReleaseObject,
  live: KubeObject | undefined,
  options: WriteOptions,
): Task<void> {
  const { resource, namespace = '', name } = object;
  const query = { fieldValidation: 'Strict', force: String(options.forcesConflicts ?? false) };
  function* apply(): Task<void> {
    yield* write(client, object, live, {
      method: 'PATCH',
      path: pathOf(object),
      ...bodyOf(object.manifest, 'apply-patch+yaml', options, query),
    });
  }
  const problem = yield* problemOf(apply());
  if (problem === undefined) return;
  const what = problem.startsWith('Apply failed with ')
    ? 'conflict occurred while applying'
    : 'server-side apply failed for';
  fail(
    `${what} object ${namespace}/${name} ${typeText({ apiVersion: apiVersionOf(resource), kind: resource.kind })}: ${problem}`,
  );
}

/** As text, the body gets the same decoding errors as that of a client outside the simulation. */
function bodyOf(
  value: unknown,
  type: string,
  { isDryRun }: WriteOptions,
  query = {},
): Pick<ApiRequest, 'query' | 'headers' | 'body'> {
  return {
    query: { fieldManager, ...query, ...(isDryRun && { dryRun: 'All' }) },
    headers: { 'content-type': `application/${type}` },
    body: sortedJson(value),
  };
}

function* write(
  client: ReleaseClient,
  object: ReleaseObject,
  before: KubeObject | undefined,
  request: ApiRequest,
): Task<void> {
  const response = yield* client.send(request);
  if (response.code >= 400) throw refusal(client, object, statusOf(response));
  const after = response.body as KubeObject;
  const content = (one: KubeObject): object => ({
    ...one,
    metadata: { ...one.metadata, managedFields: 0, resourceVersion: 0 },
  });
  const change =
    before === undefined ? 'created' : isEqual(content(before), content(after)) ? 'unchanged' : 'configured';
  client.outcomes.push({ ...outcomeOf(object, change), ...(before && { before }), after });
}

function refusal(client: ReleaseClient, object: ObjectAddress, status: NonNullable<Outcome['status']>): Error {
  client.outcomes.push({ ...outcomeOf(object, 'failed'), lines: [status.message ?? ''], status });
  return statusError(status);
}

export function outcomeOf({ resource, namespace, name }: ObjectAddress, change: Outcome['change']): Outcome {
  const ref = { plural: collectionName(resource), name, ...(namespace !== undefined && { namespace }) };
  return { ok: change !== 'failed', lines: [`${objectName(resource, name)} ${change}`], ref, change };
}

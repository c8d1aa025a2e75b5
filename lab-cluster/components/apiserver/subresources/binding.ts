// pods/binding: stores the scheduler's decision in the pod. Models pkg/registry/core/pod/storage BindingREST.
import { errorsIn } from '../../../api/shared/errors/release-wording.ts';
import { badRequest, conflict, notFoundStatus, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import { type FieldError, notSupported, printFieldErrors, required } from '../../../api/shared/errors/field-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bindings } from '../../../api/core/binding/kind.ts';
import { dns1123Subdomain } from '../../../api/shared/names/names.ts';
import type { Condition, KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { follow, validateLabels, validateAnnotations } from '../../../api/shared/validation/common-rules.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { ResourceCall } from '../call.ts';
import { parseWriteQuery } from '../rest/options.ts';
import { brokenPrecondition, otherUid } from '../rest/preconditions.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Attempt } from '../storage/storage.ts';
import { noteStorage } from '../write/store.ts';
import { admitPosted } from '../webhooks/other-requests.ts';
import { readPosted } from './posted.ts';
import { defineSubresource } from './subresource.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { fieldWritten, serveEnd } from '../decisions.ts';

export const binding = defineSubresource({
  name: 'binding',
  bodyKind: { group: '', version: 'v1', kind: 'Binding' },
  create: bind,
});

type Binding = KubeObject & { readonly target?: { readonly kind?: string; readonly name?: string } };

/** `original` is the request as the client sent it, which admission sees. */
export function* bind(call: ResourceCall, server: Server, original: ResourceCall = call): Task<Answer> {
  const query = parseWriteQuery(call.request.query, 'CreateOptions');
  if (!query.ok) return refusal(call, query.status);
  const sent = readPosted(call, bindings, query.value);
  if (!sent.ok) return refusal(call, sent.status);
  const binding = sent.value;
  const { kind, namespace, name = '' } = call.route;
  const posted = { kind: bindings, object: binding, query: query.value };
  const problem =
    (yield* admitPosted(original, server, posted, 'mutate')) ??
    checkBinding(call, binding) ??
    (yield* admitPosted(original, server, posted, 'validate'));
  if (problem !== undefined) return refusal(call, problem);
  // The binding has passed all checks, so the pod is written without the steps of other writes. Models
  // setPodNodeAndMetadata.
  const attempt = (existing: KubeObject): Attempt => {
    const pod = existing as Pod;
    const status = otherPod(kind, pod, binding) ?? objection(kind, pod);
    if (status !== undefined) return { type: 'fail', status };
    const object = bound(pod, binding, server.sim.clock.timestamp, server.release);
    server.siblings.shareConditions(object, pod);
    return { type: 'write', object };
  };
  const written = yield* server.storage.update(call.ctx, kind, namespace, name, attempt, query.value);
  noteStorage(call, registryKey(kind, namespace, name), written);
  if (!written.ok)
    return refusal(call, written.status.reason === 'NotFound' ? notFoundStatus(kind, name) : written.status);
  const { revision } = written.value;
  const body: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 };
  return {
    response: { code: 201, body },
    end: serveEnd(
      call,
      fieldWritten({ field: 'spec.nodeName', value: binding.target?.name ?? '', kind: 'Pod', name, revision }),
      201,
      revision,
    ),
  };
}

/** Models ValidatePodBinding. */
function checkBinding({ route, release }: ResourceCall, { metadata, target = {} }: Binding): Status | undefined {
  if (metadata.name !== route.name) return badRequest('name in URL does not match name in Binding object');
  const errors: FieldError[] = [];
  if ((target.kind ?? '') !== '' && target.kind !== 'Node')
    errors.push(notSupported('target.kind', target.kind, ['Node', '<empty>']));
  if ((target.name ?? '') === '') errors.push(required('target.name'));
  if (release.has('BindingValidation')) {
    if (target.name) follow(errors, 'target.name', target.name, dns1123Subdomain);
    validateLabels(errors, 'metadata.labels', metadata.labels);
    validateAnnotations(errors, 'metadata.annotations', metadata.annotations);
  }
  // Upstream does not convert these errors to a 422.
  return errors.length === 0 ? undefined : plainFailure(printFieldErrors(errorsIn(release, bindings.resource, errors)));
}

function otherPod(kind: Kind, { metadata }: Pod, binding: Binding): Status | undefined {
  const { uid = '', resourceVersion = '' }: Partial<ObjectMeta> = binding.metadata;
  if (uid !== '' && uid !== metadata.uid) return otherUid(kind, metadata, uid);
  if (resourceVersion === '' || resourceVersion === metadata.resourceVersion) return undefined;
  const versions = `ResourceVersion in precondition: ${resourceVersion}, ResourceVersion in object meta: ${metadata.resourceVersion}`;
  return brokenPrecondition(kind, metadata, versions);
}

function objection(kind: Kind, { metadata: { name, deletionTimestamp }, spec }: Pod): Status | undefined {
  const why = ((): string | undefined => {
    if (deletionTimestamp !== undefined) return `pod ${name} is being deleted, cannot be assigned to a host`;
    if (spec.nodeName) return `pod ${name} is already assigned to node ${JSON.stringify(spec.nodeName)}`;
    return (spec.schedulingGates?.length ?? 0) > 0 ? `pod ${name} has non-empty .spec.schedulingGates` : undefined;
  })();
  return why === undefined ? undefined : conflict({ ...kind, resource: 'pods/binding' }, name, why);
}

function bound(
  pod: Pod,
  { metadata: { annotations = {}, labels }, target }: Binding,
  now: string,
  release: Release,
): KubeObject {
  const scheduled: Condition = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: now };
  const conditions = pod.status.conditions ?? [];
  const at = conditions.findIndex((condition) => condition.type === 'PodScheduled');
  const next = at < 0 ? conditions.concat(scheduled) : conditions.with(at, scheduled);
  const noted =
    Object.keys(annotations).length === 0
      ? pod.metadata
      : { ...pod.metadata, annotations: { ...pod.metadata.annotations, ...annotations } };
  const spec = withField(pod.spec, 'nodeName', target?.name ?? '');
  const hasLabels = labels !== undefined && release.has('PodTopologyLabelsAdmission');
  const metadata = hasLabels ? withField(noted, 'labels', Object.assign({}, noted.labels, labels)) : noted;
  const status = withField(pod.status, 'conditions', next);
  if (status.nominatedNodeName !== undefined && release.has('ClearingNominatedNodeNameAfterBinding'))
    Reflect.deleteProperty(status, 'nominatedNodeName');
  return { ...pod, metadata, spec, status } as KubeObject;
}

/**
 * Copies field by field, because V8 gives each spread copy with a new field its own hidden class, for thousands of
 * pods.
 */
function withField<T extends object, Key extends keyof T>(object: T, key: Key, value: T[Key]): T {
  const copy = {} as T;
  for (const field in object) copy[field] = object[field];
  copy[key] = value;
  return copy;
}

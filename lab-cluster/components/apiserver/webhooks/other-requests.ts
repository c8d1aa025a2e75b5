// Calls the admission webhooks for requests that do not pass the steps of a write: deletions, connections, and bodies
// that are posted but not stored.
import type { Kind } from '../../../api/kind.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { admissionOf, admitSubresource } from '../admission/admit.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import type { ResourceCall } from '../call.ts';
import { ownersOfCreated, writerOf } from '../fields/write-owners.ts';
import type { WriteQuery } from '../rest/options.ts';
import type { Server } from '../server-state.ts';
import { unlistedKind } from '../subresources/posted.ts';
import { mutateByWebhooks } from './mutating.ts';
import type { Subject } from './subject.ts';
import { validateByWebhooks } from './validating.ts';
import { hasMutatingPolicies } from './mutating-policies.ts';

/** Whether the rules of a webhook or a mutating policy name this operation on the resource of the request. */
export function hasWebhooks(
  { route }: ResourceCall,
  server: Server,
  operation: AdmissionRequest['operation'],
): boolean {
  const asked = { kind: route.kind, subresource: route.subresource, operation };
  return server.webhooks.names(asked) || hasMutatingPolicies(server, asked);
}

/** Calls the mutating webhooks, and then the validating ones with the changed object. */
export function* passWebhooks(subject: Subject): Task<Result<KubeObject>> {
  const mutated = yield* mutateByWebhooks(subject);
  if (!mutated.ok) return mutated;
  const refused = yield* validateByWebhooks({ ...subject, request: { ...subject.request, object: mutated.value } });
  return refused === undefined ? mutated : { ok: false, status: refused };
}

/** `options` has the fields of PodExecOptions or a similar kind. Returns them as the webhooks have left them. */
export function* passConnection<Options extends object>(
  call: ResourceCall,
  server: Server,
  kind: string,
  options: Options,
): Task<Result<Options>> {
  const { namespace, name = '' } = call.route;
  const object = { kind, apiVersion: 'v1', ...options } as unknown as KubeObject;
  const named = { ...object, metadata: { name, namespace } } as KubeObject;
  const request = admissionOf(call, {
    operation: 'CONNECT',
    name,
    requestName: name,
    object: named,
    oldObject: undefined,
    dryRun: false,
  });
  const passed = yield* passWebhooks({
    call,
    server,
    request: { ...request, object },
    bodyKind: unlistedKind('', kind),
  });
  return passed as Result<Options>;
}

type Phase = 'mutate' | 'validate';

/** A body that is posted and not stored, such as an Eviction or a TokenReview. */
export interface PostedBody {
  readonly kind: Kind;
  /** Private. Mutating webhooks replace its fields. */
  readonly object: KubeObject;
  readonly query: WriteQuery;
}

/** One phase of admission: the plugins, and then the webhooks. */
export function admitPosted(
  call: ResourceCall,
  server: Server,
  body: PostedBody,
  phase: Phase,
): Task<Status | undefined> {
  const refused = admitSubresource(call, server, body.object, body.query.dryRun, phase);
  return refused === undefined && hasWebhooks(call, server, 'CREATE')
    ? passPosted(call, server, body, phase)
    : finished(refused);
}

export function* passPosted(
  call: ResourceCall,
  server: Server,
  body: PostedBody,
  phase: Phase,
): Task<Status | undefined> {
  const { kind, object, query } = body;
  const name = call.route.name ?? object.metadata.name ?? '';
  const writer = { ...writerOf(call, query, server.sim.clock.timestamp), apiVersion: kind.apiVersion };
  const { managedFields = ownersOfCreated(kind, object, writer), ...rest } = object.metadata;
  const owned =
    (managedFields?.length ?? 0) === 0 ? object : ({ ...object, metadata: { ...rest, managedFields } } as KubeObject);
  const request = admissionOf(call, {
    operation: 'CREATE',
    name,
    requestName: name,
    object: owned,
    oldObject: undefined,
    dryRun: query.dryRun,
  });
  const subject = { call, server, request, bodyKind: kind };
  if (phase === 'validate') return yield* validateByWebhooks(subject);
  const mutated = yield* mutateByWebhooks(subject);
  if (!mutated.ok) return mutated.status;
  if (mutated.value === owned) return undefined;
  for (const field of Object.keys(object)) Reflect.deleteProperty(object, field);
  Object.assign(object, mutated.value);
  return undefined;
}

// Handles PUT of an object or a subresource: reads what the client wants and stores it. The steps in between are in
// write/steps.ts.
import type { Result } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { noteRequestObject, noteSentObject } from '../audit/audit.ts';
import { decodeObject } from '../encoding/decode.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import { hasWebhooks } from '../webhooks/other-requests.ts';
import { changeObject, createObject } from '../write/steps.ts';
import type { Wanted } from '../write/write.ts';
import { created } from './create.ts';
import { matchName, matchNamespace } from './match-url.ts';
import { parseWriteQuery, type WriteQuery } from './options.ts';
import { otherUid } from './preconditions.ts';
import { type Answer, refusal } from './read.ts';
import { renewalOf } from './renewal.ts';
import { dropRepeatedOwners } from './repeated-owners.ts';
import { negotiate, representObject } from './tables.ts';
import { objectWritten, serveEnd } from '../decisions.ts';

export function update(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace, name = '', subresource } = call.route;
  const query = parseWriteQuery(call.request.query, 'UpdateOptions');
  if (!query.ok) return finished(refusal(call, query.status));
  const request =
    subresource === 'status' && !hasWebhooks(call, server, 'UPDATE') ? withoutSpec(call.request) : call.request;
  const stored = storedKindOf(kind);
  const present = server.cache.get(stored, registryKey(stored, namespace, name));
  const renewal = renewalOf(call, query.value, present, server.sim.clock.timestamp);
  if (renewal !== undefined) {
    noteRequestObject(call, kind, renewal.object);
    const renew = (existing: KubeObject): Wanted =>
      existing === present ? renewal : { object: cloneValue(renewal.object) };
    return change(call, server, query.value, (existing) => ({ ok: true, value: renew(existing) }));
  }
  const decoded = decodeObject(kind, request, query.value.fieldValidation, call.release);
  for (const text of (decoded.ok ? decoded.value : decoded).warnings ?? []) warn(call, text);
  if (!decoded.ok) return finished(refusal(call, decoded.status));
  const { object } = decoded.value;
  if (request === call.request) noteRequestObject(call, kind, object);
  else noteSentObject(call);
  const elsewhere = matchNamespace(kind, object, namespace) ?? matchName(object, name);
  if (elsewhere !== undefined) return finished(refusal(call, elsewhere));
  const { uid = '' }: { readonly uid?: string } = object.metadata;
  if (present === undefined && subresource === undefined && stored.createOnUpdate === true) {
    // The request expects a uid, but the object does not exist.
    if (uid !== '') return finished(refusal(call, otherUid(stored, { namespace, name, uid: '' }, uid)));
    dropRepeatedOwners(call, object, 'as sent');
    return createInstead(call, server, object, query.value);
  }
  dropRepeatedOwners(call, object, 'as sent');
  let isFirst = true;
  const replace = (existing: KubeObject): Result<Wanted> => {
    if (uid !== '' && uid !== existing.metadata.uid)
      return { ok: false, status: otherUid(stored, existing.metadata, uid, query.value.dryRun) };
    // The steps of a write change the object, so each further attempt needs a copy.
    const copy = isFirst ? object : cloneValue(object);
    isFirst = false;
    return { ok: true, value: { object: copy } };
  };
  return change(call, server, query.value, replace);
}

/** Creates the object of a PUT to a free name, for kinds that allow it. */
function* createInstead(call: ResourceCall, server: Server, object: KubeObject, query: WriteQuery): Task<Answer> {
  const form = negotiate(call.request);
  if (!form.ok) return refusal(call, form.status);
  const written = yield* createObject(call, server, query, { object });
  return written.ok ? created(call, server, written.value, query, form.value) : refusal(call, written.status);
}

/**
 * The status endpoint accepts only status and metadata. For requests from inside the lab, the rest need not be decoded.
 */
function withoutSpec(request: ApiRequest): ApiRequest {
  const { body } = request;
  if (!isPlainObject(body)) return request;
  const { apiVersion, kind, metadata, status } = body;
  return { ...request, body: { apiVersion, kind, metadata, status } };
}

/** Stores the object that `want` returns for the present object, and answers with the result. */
export function* change(
  call: ResourceCall,
  server: Server,
  query: WriteQuery,
  want: (existing: KubeObject) => Result<Wanted>,
): Task<Answer> {
  const form = negotiate(call.request);
  if (!form.ok) return refusal(call, form.status);
  const written = yield* changeObject(call, server, query, want);
  if (!written.ok) return refusal(call, written.status);
  const { object, revision, changed, deleted } = written.value;
  const body = representObject(call.route.kind, object, form.value, server.sim.clock, server.release);
  const result = query.dryRun ? 'dryRun' : !changed ? 'unchanged' : deleted ? 'released' : 'changed';
  return { response: { code: 200, body }, end: serveEnd(call, objectWritten(result), 200, revision) };
}

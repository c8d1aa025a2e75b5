// Answers a review: decodes its body like that of a create, validates it, and computes its status. Nothing is stored.
import { invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import type { FieldError } from '../../../api/shared/errors/field-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { noteRequestObject } from '../audit/audit.ts';
import { decodeObject } from '../encoding/decode.ts';
import { ownersOfCreated, writerOf } from '../fields/write-owners.ts';
import type { Operation } from '../operation.ts';
import { parseWriteQuery } from '../rest/options.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import { matchNamespace } from '../rest/match-url.ts';
import { type Answer, refusal } from '../rest/read.ts';
import { negotiateWithoutTable, representObject } from '../rest/tables.ts';
import type { Server } from '../server-state.ts';
import { hasWebhooks, passPosted } from '../webhooks/other-requests.ts';
import { reviewAnswered, serveEnd } from '../decisions.ts';

/** Computes the answer to a decoded review. */
type Reviewer<T extends KubeObject> = (call: ResourceCall, server: Server, review: T) => Result<KubeObject>;

export function reviewOperation<T extends KubeObject>(kind: Kind<T>, answer: Reviewer<T>): Operation {
  return (call, server) => answerReview(kind, call, server, answer);
}

function* answerReview<T extends KubeObject>(
  kind: Kind<T>,
  call: ResourceCall,
  server: Server,
  answer: Reviewer<T>,
): Task<Answer> {
  const { namespace } = call.route;
  const form = negotiateWithoutTable(call.request);
  if (!form.ok) return refusal(call, form.status);
  const query = parseWriteQuery(call.request.query, 'CreateOptions');
  if (!query.ok) return refusal(call, query.status);
  const decoded = decodeObject(kind, call.request, query.value.fieldValidation, call.release);
  if (!decoded.ok) return refusal(call, decoded.status);
  for (const text of decoded.value.warnings) warn(call, text);
  const { object } = decoded.value;
  const review = withMetadata(object) as T;
  noteRequestObject(call, kind, review);
  const elsewhere = matchNamespace(kind, review, namespace);
  if (elsewhere !== undefined) return refusal(call, elsewhere);
  const owners = ownersOfCreated(kind, review, writerOf(call, query.value, server.sim.clock.timestamp));
  // Upstream's handler also records the owners of the fields, although nothing is stored.
  const owned = owners === undefined ? review : { ...review, metadata: { ...review.metadata, managedFields: owners } };
  if (hasWebhooks(call, server, 'CREATE')) {
    const body = { kind, object: owned, query: query.value };
    const refused =
      (yield* passPosted(call, server, body, 'mutate')) ?? (yield* passPosted(call, server, body, 'validate'));
    if (refused !== undefined) return refusal(call, refused);
  }
  const completed = answer(call, server, owned);
  if (!completed.ok) return refusal(call, completed.status);
  return {
    response: { code: 201, body: representObject(kind, completed.value, form.value, server.sim.clock, server.release) },
    end: serveEnd(call, reviewAnswered({ kind: kind.kind }), 201),
  };
}

/** Reviews can come without metadata, but answers always have some. */
function withMetadata(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, ...rest }: KubeObject & { readonly metadata?: KubeObject['metadata'] } = object;
  return { apiVersion, kind, metadata: metadata ?? ({} as KubeObject['metadata']), ...rest };
}

/** Returns an error 422 if there are errors, and otherwise the review with its status. */
export function completeReview(
  call: ResourceCall,
  review: KubeObject,
  errors: readonly FieldError[],
  status: () => object,
): Result<KubeObject> {
  if (errors.length > 0) return { ok: false, status: invalidStatus(call.route.kind, '', errors) };
  const value = { ...review, status: status() };
  return { ok: true, value };
}
